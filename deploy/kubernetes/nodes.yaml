# The nodes. A Deployment fits them better than a StatefulSet, because a node has neither a disk nor a fixed identity:
# - An update starts a new node before it stops an old one.
# - A node on a lost machine is replaced. A StatefulSet would wait until somebody deletes the pod.
# Nodes find each other in etcd by their IP addresses, so they do not need names or a headless Service.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
  labels: {app.kubernetes.io/name: greeter}
spec:
  replicas: 3
  minReadySeconds: 10 # time for a new node to take its actors, before the next old node stops
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app.kubernetes.io/name: greeter}
  template:
    metadata:
      labels: {app.kubernetes.io/name: greeter}
    spec:
      automountServiceAccountToken: false
      # This time must exceed the sum of preStop, -grace, and 15 s in which the gateway and the node close.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway # a node on a shared machine is better than none
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {app.kubernetes.io/name: greeter}
      tolerations: # replace the nodes of a lost machine after 30 s, and not after the default of 5 minutes
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
      containers:
        - name: node
          image: greeter
          args:
            - -cluster=greeter
            - -name=$(POD_NAME)
            - -host=$(POD_IP)
            - -etcd=https://etcd-0.etcd:2379,https://etcd-1.etcd:2379,https://etcd-2.etcd:2379
            - -tls=/etc/greeter/tls
            - -listen=:7000
            - -gateway=:8443
            - -console=:9090
            - -start=2m
            - -grace=30s
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: API_TOKEN # for clients of the gateway
              valueFrom:
                secretKeyRef: {name: greeter-api, key: token}
            - name: CONSOLE_PASSWORD
              valueFrom:
                secretKeyRef: {name: greeter-console, key: password}
            - name: METRICS_TOKEN # for Prometheus, without rights to data
              valueFrom:
                secretKeyRef: {name: greeter-metrics, key: token, optional: true}
            - {name: GOMEMLIMIT, value: 460MiB} # 90 % of the memory limit
          ports:
            - {name: link, containerPort: 7000}
            - {name: gateway, containerPort: 8443}
            - {name: console, containerPort: 9090}
          startupProbe: # the port opens when the node has joined the cluster, for which it waits up to -start
            httpGet: {path: /livez, port: console, scheme: HTTPS}
            periodSeconds: 1
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /readyz, port: console, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe: # it does not depend on etcd, because a restart would not repair etcd
            httpGet: {path: /livez, port: console, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop: # the gateway serves until all machines know that the Service has one address less
              sleep: {seconds: 10}
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {memory: 512Mi} # no limit of CPU, because a throttled node renews its lease too late
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tls, mountPath: /etc/greeter/tls, readOnly: true} # no subPath, because it would never change
      volumes:
        - name: tls
          secret: {secretName: greeter-tls, defaultMode: 0440}
---
# The gateways, for clients inside of Kubernetes. Each gateway reaches all actors.
apiVersion: v1
kind: Service
metadata:
  name: greeter
  labels: {app.kubernetes.io/name: greeter}
spec:
  selector: {app.kubernetes.io/name: greeter}
  ports:
    - {name: https, port: 443, targetPort: gateway}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: greeter
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # a node that cannot start must not block the drain of its machine
  selector:
    matchLabels: {app.kubernetes.io/name: greeter}
