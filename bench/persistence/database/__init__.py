"""tenure beside what a Python service would otherwise run on PostgreSQL."""
