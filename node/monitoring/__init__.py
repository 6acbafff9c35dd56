"""What members record about themselves, and how one member collects that from all of them."""
