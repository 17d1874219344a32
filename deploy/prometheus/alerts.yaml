# Alerts for a Cajun cluster. Each one has a section with the same name in the page of its runbook_url.
# An expression stays true for as long as its window after the fault has ended. So keep each window at half of "for" or less.
groups:
  - name: cajun
    rules:
      - alert: CajunClusterDown
        # A job is a cluster if it had nodes in the last day, or if it has the name from prometheus.yaml.
        expr: |-
          (max by (job) (present_over_time(cajun_ready[1d])) or max by (job) (up{job="cajun"}))
          unless max by (job) (cajun_ready)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} reports metrics."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunclusterdown
      - alert: CajunNodeDown
        expr: up == 0 and on (job) cajun_ready
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.instance }} reports no metrics."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunnodedown
      - alert: CajunNodeNotReady
        expr: cajun_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.instance }} can neither host nor call actors."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunnodenotready
      - alert: CajunNoLeader
        expr: max by (job) (cajun_leader) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has no leader, so no shard moves."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunnoleader
      - alert: CajunNodeUnreachable
        expr: |-
          max by (job) (cajun_members{cajun_member_state="unreachable"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Most nodes cannot reach {{ $value }} nodes, which host no actors now."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunnodeunreachable
      - alert: CajunConnectionRefused
        expr: cajun_link_unreachable > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.instance }} cannot connect to {{ $value }} other nodes."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunconnectionrefused
      - alert: CajunLeaseLate
        expr: increase(cajun_suspensions_total[15m]) > 2
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.instance }} could not renew its lease in time, again and again."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunleaselate
      - alert: CajunCallsFail
        expr: |-
          sum by (job, rpc_method) (rate(cajun_call_failures_total{cajun_outcome!="answered", rpc_status_code=~"unavailable|deadline_exceeded|resource_exhausted|internal|data_loss"}[2m]))
          / (
            sum by (job, rpc_method) (rate(cajun_call_failures_total[2m]))
            + (sum by (job, rpc_method) (rate(cajun_calls_total[2m])) or 0 * sum by (job, rpc_method) (rate(cajun_call_failures_total[2m])))
          ) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls of {{ $labels.rpc_method }} fail."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajuncallsfail
      - alert: CajunOverloaded
        expr: rate(cajun_admission_refused_total[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.instance }} is overloaded, and refuses {{ $value | humanize }} calls per second. The bottleneck: {{ $labels.cajun_bottleneck }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunoverloaded
      - alert: CajunActorBlocked
        expr: cajun_mailbox_oldest_seconds > 30
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A call has waited for {{ $value | humanizeDuration }} for an actor of {{ $labels.cajun_kind }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunactorblocked
      - alert: CajunHandlerPanics
        expr: increase(cajun_panics_total[5m]) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "Handlers of {{ $labels.cajun_kind }} panic on {{ $labels.instance }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunhandlerpanics
      - alert: CajunHandlersAbandoned
        expr: increase(cajun_handlers_abandoned_total[15m]) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "Handlers of {{ $labels.cajun_kind }} ignore their context on {{ $labels.instance }}, and were abandoned."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunhandlersabandoned
      - alert: CajunDeadLetters
        expr: increase(cajun_dead_letters_total[15m]) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "Messages or timers of {{ $labels.cajun_kind }} fail again and again."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajundeadletters
      - alert: CajunWorkFailing
        expr: sum by (job, cajun_kind) (max_over_time(cajun_work_failing[2m])) > 0 # it stays on while the actor moves
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "Messages, timers, queue elements or workflows of {{ $labels.cajun_kind }} keep failing."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunworkfailing
      - alert: CajunQueueBlocked
        expr: sum by (job, rpc_method) (cajun_queue_blocked) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} queues of {{ $labels.rpc_method }} are blocked, and wait for an operator."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunqueueblocked
      - alert: CajunWorkflowsStopped
        expr: sum by (job, cajun_kind) (max_over_time(cajun_processes_stopped[2m])) > 0 # a new owner has to replay them first
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Workflows of {{ $labels.cajun_kind }} have stopped, because their code differs from their stored steps."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunworkflowsstopped
      - alert: CajunUnserved
        expr: max by (job, cajun_kind) (max_over_time(cajun_unserved[5m])) > 0 # a new leader has to count first
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No running node can serve stored work or data of {{ $labels.cajun_kind }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajununserved
      - alert: CajunBackgroundWorkStalled
        expr: max by (job, cajun_work) (cajun_background_behind_seconds) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The background work {{ $labels.cajun_work }} has been failing for {{ $value | humanizeDuration }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunbackgroundworkstalled
      - alert: CajunTimersLate
        expr: cajun_agenda_delay_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Timers of {{ $labels.cajun_kind }} are {{ $value | humanizeDuration }} late."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajuntimerslate
      - alert: CajunMemoryFull
        expr: increase(cajun_memory_refusals_total[10m]) > 0 or increase(cajun_memory_losses_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The memory of {{ $labels.instance }} is full, so actors of {{ $labels.cajun_kind }} are refused or lose their data."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunmemoryfull
      - alert: CajunCommitsFail
        expr: rate(cajun_commit_failures_total[2m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The state store does not store the changes of actors on {{ $labels.instance }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajuncommitsfail
      - alert: CajunOldTransaction
        expr: max by (job) (cajun_store_transaction_age) > 40000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} transactions have begun in PostgreSQL since the start of the oldest open one, which slows down busy actors."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunoldtransaction
      - alert: CajunEtcdMemory
        expr: |-
          min_over_time(go_memstats_heap_alloc_bytes[30m]) / go_gc_gomemlimit_bytes > 0.75
          and on (job, instance) etcd_server_quota_backend_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The data of etcd needs {{ $value | humanizePercentage }} of the memory of {{ $labels.instance }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunetcdmemory
      - alert: CajunEtcdSpace
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The database of etcd has {{ $value | humanizePercentage }} of its maximum size on {{ $labels.instance }}."
          runbook_url: https://github.com/cajun-go/cajun/blob/main/docs/operations.md#cajunetcdspace
