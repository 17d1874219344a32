# promtool evaluates the alerts with these values: they fire in the first test, and none does in the second.
rule_files: [../alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'cajun_ready{job="c",instance="a"}', values: '0x40'}
      - {series: 'cajun_leader{job="c",instance="a"}', values: '0x40'}
      - {series: 'cajun_members{job="c",instance="a",cajun_member_state="unreachable"}', values: '1x40'}
      - {series: 'cajun_link_unreachable{job="c",instance="a"}', values: '1x40'}
      - {series: 'cajun_suspensions_total{job="c",instance="a"}', values: '0+1x40'}
      - {series: 'cajun_call_failures_total{job="c",instance="a",rpc_method="k/M",cajun_outcome="not_executed",rpc_status_code="unavailable"}', values: '0+60x40'}
      - {series: 'cajun_admission_refused_total{job="c",instance="a",cajun_bottleneck="commits"}', values: '0+600x40'}
      - {series: 'cajun_admission_refused_total{job="c",instance="a",cajun_bottleneck="loads"}', values: '0x40'}
      - {series: 'cajun_mailbox_oldest_seconds{job="c",instance="a",cajun_kind="k"}', values: '60x40'}
      - {series: 'cajun_panics_total{job="c",instance="a",cajun_kind="k"}', values: '0+1x40'}
      - {series: 'cajun_handlers_abandoned_total{job="c",instance="a",cajun_kind="k"}', values: '0+1x40'}
      - {series: 'cajun_dead_letters_total{job="c",instance="a",cajun_kind="k"}', values: '0+1x40'}
      - {series: 'cajun_work_failing{job="c",instance="a",cajun_kind="k"}', values: '0x29 1x10'} # it fires at once
      - {series: 'cajun_queue_blocked{job="c",instance="a",rpc_method="k/M"}', values: '1x27 0x13'}
      - {series: 'cajun_queue_blocked{job="c",instance="b",rpc_method="k/M"}', values: '0x27 1x13'} # the actor moves
      - {series: 'cajun_processes_stopped{job="c",instance="a",cajun_kind="k"}', values: '2x26 0x14'}
      - {series: 'cajun_processes_stopped{job="c",instance="b",cajun_kind="k"}', values: '0x27 2x13'} # the next owner, a minute later
      - {series: 'cajun_unserved{job="c",instance="a",cajun_kind="k"}', values: '3x24 0x15'}
      - {series: 'cajun_unserved{job="c",instance="b",cajun_kind="k"}', values: '0x26 3x13'} # the next leader
      - {series: 'cajun_background_behind_seconds{job="c",instance="a",cajun_work="sql_copy"}', values: '0+60x40'}
      - {series: 'cajun_background_behind_seconds{job="c",instance="b",cajun_work="sql_copy"}', values: '0+60x40'}
      - {series: 'cajun_background_behind_seconds{job="c",instance="a",cajun_work="expiry"}', values: '0x40'}
      - {series: 'cajun_agenda_delay_seconds{job="c",instance="a",cajun_kind="k"}', values: '120x40'}
      - {series: 'cajun_memory_refusals_total{job="c",instance="a",cajun_kind="k"}', values: '0+1x40'}
      - {series: 'cajun_memory_losses_total{job="c",instance="a",cajun_kind="l"}', values: '0+1x40'}
      - {series: 'cajun_commit_failures_total{job="c",instance="a"}', values: '0+60x40'}
      - {series: 'cajun_store_transaction_age{job="c",instance="a"}', values: '0+5000x40'}
      - {series: 'cajun_store_transaction_age{job="c",instance="b"}', values: '0+5000x40'}
      - {series: 'go_memstats_heap_alloc_bytes{job="e",instance="e"}', values: '80 95 80 95 80 95 80 95x34'}
      - {series: 'go_gc_gomemlimit_bytes{job="e",instance="e"}', values: '100x40'}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{job="e",instance="e"}', values: '90x40'}
      - {series: 'etcd_server_quota_backend_bytes{job="e",instance="e"}', values: '100x40'}
    alert_rule_test:
      - alertname: CajunOverloaded
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: c, instance: a, cajun_bottleneck: commits}
            exp_annotations:
              summary: "Node a is overloaded, and refuses 10 calls per second. The bottleneck: commits."
              runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunoverloaded
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="CajunNodeNotReady"}', value: 1}
          - {labels: '{alertname="CajunNoLeader"}', value: 1}
          - {labels: '{alertname="CajunNodeUnreachable"}', value: 1}
          - {labels: '{alertname="CajunConnectionRefused"}', value: 1}
          - {labels: '{alertname="CajunLeaseLate"}', value: 1}
          - {labels: '{alertname="CajunCallsFail"}', value: 1}
          - {labels: '{alertname="CajunOverloaded"}', value: 1}
          - {labels: '{alertname="CajunActorBlocked"}', value: 1}
          - {labels: '{alertname="CajunHandlerPanics"}', value: 1}
          - {labels: '{alertname="CajunHandlersAbandoned"}', value: 1}
          - {labels: '{alertname="CajunDeadLetters"}', value: 1}
          - {labels: '{alertname="CajunWorkFailing"}', value: 1}
          - {labels: '{alertname="CajunQueueBlocked"}', value: 1}
          - {labels: '{alertname="CajunWorkflowsStopped"}', value: 1}
          - {labels: '{alertname="CajunUnserved"}', value: 1}
          - {labels: '{alertname="CajunBackgroundWorkStalled"}', value: 1}
          - {labels: '{alertname="CajunTimersLate"}', value: 1}
          - {labels: '{alertname="CajunMemoryFull"}', value: 2}
          - {labels: '{alertname="CajunCommitsFail"}', value: 1}
          - {labels: '{alertname="CajunOldTransaction"}', value: 1}
          - {labels: '{alertname="CajunEtcdMemory"}', value: 1}
          - {labels: '{alertname="CajunEtcdSpace"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'cajun_ready{job="c",instance="a"}', values: '1x40'}
      - {series: 'cajun_leader{job="c",instance="a"}', values: '1x40'}
      - {series: 'cajun_members{job="c",instance="a",cajun_member_state="unreachable"}', values: '0x40'}
      - {series: 'cajun_link_unreachable{job="c",instance="a"}', values: '0x40'}
      - {series: 'cajun_suspensions_total{job="c",instance="a"}', values: '0x40'}
      - {series: 'cajun_call_failures_total{job="c",instance="a",rpc_method="k/M",cajun_outcome="not_executed",rpc_status_code="unavailable"}', values: '0x40'}
      - {series: 'cajun_admission_refused_total{job="c",instance="a",cajun_bottleneck="commits"}', values: '0x25 5000x14'} # one short burst
      - {series: 'cajun_mailbox_oldest_seconds{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_panics_total{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_handlers_abandoned_total{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_dead_letters_total{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_work_failing{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_queue_blocked{job="c",instance="a",rpc_method="k/M"}', values: '0x40'}
      - {series: 'cajun_processes_stopped{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_unserved{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_queue_paused{job="c",instance="a",rpc_method="k/M"}', values: '1x40'}
      - {series: 'cajun_agenda_delay_seconds{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_memory_refusals_total{job="c",instance="a",cajun_kind="k"}', values: '0x40'}
      - {series: 'cajun_memory_evictions_total{job="c",instance="a",cajun_kind="k"}', values: '0+1000x40'}
      - {series: 'cajun_commit_failures_total{job="c",instance="a"}', values: '0x40'}
      # Many transactions, but none stays open.
      - {series: 'cajun_store_transaction_age{job="c",instance="a"}', values: '9000x40'}
      # Garbage fills the memory of etcd between two collections, and other programs have a full memory.
      - {series: 'go_memstats_heap_alloc_bytes{job="e",instance="e"}', values: '50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50 95 50'}
      - {series: 'go_gc_gomemlimit_bytes{job="e",instance="e"}', values: '100x40'}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{job="e",instance="e"}', values: '50x40'}
      - {series: 'etcd_server_quota_backend_bytes{job="e",instance="e"}', values: '100x40'}
      - {series: 'go_memstats_heap_alloc_bytes{job="c",instance="a"}', values: '95x40'}
      - {series: 'go_gc_gomemlimit_bytes{job="c",instance="a"}', values: '100x40'}
      - {series: 'cajun_leader{job="c",instance="b"}', values: '0x40'}
      - {series: 'cajun_calls_total{job="c",instance="a",rpc_method="k/M"}', values: '0+60x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 30m
