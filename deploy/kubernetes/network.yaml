# Only these connections are permitted. Probes always work, because they come from the pod's own machine.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: greeter
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: greeter}
  policyTypes: [Ingress]
  ingress:
    - from: # other nodes, and client nodes
        - podSelector:
            matchLabels: {app.kubernetes.io/name: greeter}
        - podSelector:
            matchLabels: {greeter/client: "true"}
      ports: [{port: link}]
    - from: # clients: all pods of this namespace
        - podSelector: {}
      ports: [{port: gateway}]
    - from: # metrics
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports: [{port: console}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: etcd}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: greeter}
        - podSelector:
            matchLabels: {greeter/client: "true"}
      ports: [{port: client}]
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: etcd}
      ports: [{port: client}, {port: peer}]
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports: [{port: metrics}]
