"""Stand-ins for a container engine and a kubelet, built from Linux namespaces. They need root."""
