"""A real container engine and kubelet, confined to namespaces. Start reading at `__main__.py`."""
