"""Cluster singletons: their instances, proxies and leases."""

PREFIX = "/singleton/"
