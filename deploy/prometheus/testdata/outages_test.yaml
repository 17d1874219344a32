# Outages of nodes and of the database. Prometheus marks the series of a target that does not answer as stale.
rule_files: [../alerts.yaml]
evaluation_interval: 15s
tests:
  - name: all nodes of one cluster crash, and those of another one lose their targets, too
    interval: 1m
    input_series:
      - {series: 'up{job="crashed",instance="a"}', values: '1x4 0x60'}
      - {series: 'cajun_ready{job="crashed",instance="a"}', values: '1x4 stale'}
      - {series: 'up{job="removed",instance="a"}', values: '1x4 stale'}
      - {series: 'cajun_ready{job="removed",instance="a"}', values: '1x4 stale'}
      - {series: 'up{job="healthy",instance="a"}', values: '1x64'}
      - {series: 'cajun_ready{job="healthy",instance="a"}', values: '1x64'}
      - {series: 'up{job="another program",instance="a"}', values: '1x4 0x60'}
    promql_expr_test:
      - &down
        expr: count by (alertname, job, severity) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="CajunClusterDown",job="crashed",severity="critical"}', value: 1}
          - {labels: '{alertname="CajunClusterDown",job="removed",severity="critical"}', value: 1}
      - {<<: *down, eval_time: 1h}
  - name: Prometheus has never reached a node
    interval: 1m
    input_series:
      - {series: 'up{job="cajun",instance="a"}', values: '0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{alertname="CajunClusterDown"}', value: 1}]
  - name: one node crashes for good, and a deployment replaces another one
    interval: 1m
    input_series:
      - {series: 'up{job="cajun",instance="crashed"}', values: '1x4 0x20'}
      - {series: 'cajun_ready{job="cajun",instance="crashed"}', values: '1x4 stale'}
      - {series: 'up{job="cajun",instance="old"}', values: '1x4 0 stale'}
      - {series: 'cajun_ready{job="cajun",instance="old"}', values: '1x4 stale'}
      - {series: 'up{job="cajun",instance="new"}', values: '_x4 0 0 1x20'}
      - {series: 'cajun_ready{job="cajun",instance="new"}', values: '_x6 1x20'}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: [{labels: '{alertname="CajunNodeDown",instance="crashed"}', value: 1}]
  - name: a database failover of one minute fires no alert, neither at once nor later
    interval: 15s
    input_series:
      - {series: 'up{job="cajun",instance="a"}', values: '1x80'}
      - {series: 'cajun_ready{job="cajun",instance="a"}', values: '1x19 0x4 1x55'}
      - {series: 'cajun_leader{job="cajun",instance="a"}', values: '1x19 0x4 1x55'}
      - {series: 'cajun_suspensions_total{job="cajun",instance="a"}', values: '0x19 1x60'}
      - {series: 'cajun_commit_failures_total{job="cajun",instance="a"}', values: '0x19 10+10x4 50x55'}
      - {series: 'cajun_background_behind_seconds{job="cajun",instance="a",cajun_work="expiry"}', values: '0x19 15+15x8 0x51'}
      - {series: 'cajun_mailbox_oldest_seconds{job="cajun",instance="a",cajun_kind="k"}', values: '0x19 0+15x4 0x55'}
      - {series: 'cajun_calls_total{job="cajun",instance="a",rpc_method="k/M"}', values: '0+100x19 1900x4 2000+100x55'}
      - series: 'cajun_call_failures_total{job="cajun",instance="a",rpc_method="k/M",cajun_outcome="not_executed",rpc_status_code="unavailable"}'
        values: '0x19 100+100x4 500x55'
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}
