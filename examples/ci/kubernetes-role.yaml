# All rights that Ballotproof needs, and a service account that has them: kubectl apply --namespace tests -f kubernetes-role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ballotproof
rules:
  - { apiGroups: [batch], resources: [jobs], verbs: [create, get, patch, delete] }
  - { apiGroups: [''], resources: [pods], verbs: [create, get, list, delete] }
  - { apiGroups: [''], resources: [pods/exec], verbs: [create, get] }
  # Without this right, the pods of a run are open to the whole cluster.
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [create] }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ballotproof
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ballotproof
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: ballotproof }
subjects:
  - { kind: ServiceAccount, name: ballotproof }
