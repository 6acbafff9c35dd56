apiVersion: v2
name: tenure
description: A tenure actor cluster that finds its members and keeps its leases in the Kubernetes API
type: application
version: 0.15.0
# Sidecars need 1.29, and a preStop sleep needs 1.30.
kubeVersion: ">=1.30.0-0"
