# The minimum permissions for a member that keeps leases in a namespace.
# Lease objects are created and updated, never deleted. `watch` reports a release immediately;
# without it, members poll once a second.
#
#   kubectl apply --namespace my-namespace --filename lease-rbac.yaml
#
# Run the pods with `serviceAccountName: tenure`, and start members with
# `--store kubernetes://my-namespace --cluster-name my-app`.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tenure
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: tenure-leases
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tenure-leases
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: tenure-leases
subjects:
  - kind: ServiceAccount
    name: tenure
