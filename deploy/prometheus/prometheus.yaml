# Settings for a Prometheus that scrapes the cluster of deploy/kubernetes. It needs:
# - to run in the namespace monitoring, which network.yaml permits, with the right to list and watch the pods of the namespace greeter;
# - two files in /etc/prometheus/greeter: token from the Secret greeter-metrics, and ca.crt from the Secret greeter-tls.
#   Do not copy tls.key, because it lets its holder join the cluster.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: cajun
    scheme: https
    authorization: {credentials_file: /etc/prometheus/greeter/token}
    tls_config:
      ca_file: /etc/prometheus/greeter/ca.crt
      server_name: node.greeter.internal # the certificate has no IP addresses
    kubernetes_sd_configs:
      - {role: pod, namespaces: {names: [greeter]}}
    relabel_configs:
      - action: keep
        source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
        regex: greeter;console
      - {action: drop, source_labels: [__meta_kubernetes_pod_phase], regex: Failed|Succeeded}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
  - job_name: etcd
    kubernetes_sd_configs:
      - {role: pod, namespaces: {names: [greeter]}}
    relabel_configs:
      - action: keep
        source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
        regex: etcd;metrics
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
