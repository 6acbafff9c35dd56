apiVersion: v2
name: tenure
description: A tenure actor cluster that finds its members and keeps its leases in the Kubernetes API
type: application
version: 0.15.0
kubeVersion: ">=1.30.0-0"
