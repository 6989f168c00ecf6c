# Alerts for Prometheus. docs/operations/monitoring.md says what to do for each.
# Metrics of nodes have the label "group", those of applications and agents have none.
groups:
  # The nodes apply the rules, as they do for the console and for --check. Only the leader has a value while there is
  # one; min lets it overrule a node that is cut off. A problem of a database has the label "resource".
  - name: nemcon-problems
    rules:
      - alert: NemconCritical
        expr: >
          min by (group, rule, resource) (nemcon_resource_problems{severity="critical"}) > 0
          or on (group, rule) min by (group, rule) (nemcon_problems{severity="critical"}) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: >-
            Group {{ $labels.group }} has the problem {{ $labels.rule }}{{ with $labels.resource }} in
            database {{ . }}{{ end }}; nemcon status describes it
      - alert: NemconWarning
        expr: >
          min by (group, rule, resource) (nemcon_resource_problems{severity="warning"}) > 0
          or on (group, rule) min by (group, rule) (nemcon_problems{severity="warning"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            Group {{ $labels.group }} has the problem {{ $labels.rule }}{{ with $labels.resource }} in
            database {{ . }}{{ end }}; nemcon status describes it

  - name: nemcon-group
    rules:
      # Dead nodes report no problem. The first part finds a group whose metrics have ended, even if other groups
      # answer or its targets are gone. A restored group has a new name, so the old name does not count as down once
      # one of its targets answers again. The second part lasts beyond the hour for which the first one looks back.
      - alert: NemconGroupDown
        expr: >
          (count by (group) (count_over_time(nemcon_raft_term[1h]))
          unless count by (group) (count_over_time(nemcon_raft_term[1h]) and on (job, instance) nemcon_raft_term))
          or on () max by (job) (up{job="nemcon"}) == 0
        for: 30s
        labels: {severity: critical, rule: no_leader}
        annotations:
          summary: No node {{ with $labels.group }}of group {{ . }} {{ end }}gives metrics, so all of them may be down
      - alert: NemconNodeNotScraped
        expr: up{job="nemcon"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gives no metrics"
      - alert: NemconElections
        expr: max by (group) (increase(nemcon_raft_leader_changes_total[15m])) > 3 and on (group) nemcon_raft_term
        labels: {severity: warning}
        annotations:
          summary: Group {{ $labels.group }} changes its leader again and again
      - alert: NemconSlowDisk
        expr: histogram_quantile(0.99, sum by (group, instance, le) (rate(nemcon_raft_fsync_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: One in a hundred writes to the disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }}
      # The trend of a series that has ended, as after a restore, says nothing about the disk any more.
      - alert: NemconDiskFillsUp
        expr: predict_linear(nemcon_disk_free_bytes[1h], 4 * 3600) < 0 and nemcon_disk_free_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The disk of {{ $labels.instance }} will be full within four hours
      - alert: NemconHeapFull
        expr: jvm_memory_used_bytes{group!="",id=~".*(Old|Tenured) Gen"} / (jvm_memory_max_bytes > 0) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap"
      - alert: NemconLongPauses
        expr: max by (group, instance) (jvm_gc_pause_seconds_max{group!=""}) > 0.3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} stood still for {{ $value | humanizeDuration }} to collect garbage"
      - alert: NemconCommandsRefused
        expr: sum by (group) (increase(nemcon_commands_refused_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Group {{ $labels.group }} refuses requests, by a limit or a rule
      - alert: NemconConnectionsRefused
        expr: increase(nemcon_connections_refused_total[5m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} turns somebody away"

  - name: nemcon-transactions
    rules:
      - alert: NemconDeadlocks
        expr: >
          sum by (group) (increase(nemcon_locks_deadlocks_total{group!=""}[10m])) > 10
          or sum by (group) (increase(nemcon_deadlocks_total[10m])) > 10
        labels: {severity: warning}
        annotations:
          summary: Applications of group {{ $labels.group }} take locks or change rows in different orders

  # The same rules, applied to the metrics of single processes. They also work for a process that has an embedded
  # ledger, or that does not reach its group.
  - name: nemcon-processes
    rules:
      - alert: NemconOutboxUnwell
        expr: nemcon_outbox_healthy == 0
        for: 2m
        labels: {severity: warning, rule: outbox_failing}
        annotations:
          summary: "{{ $labels.instance }} can't deliver some messages of outbox {{ $labels.resource }}"
      - alert: NemconOutboxBehind
        expr: max by (resource) (nemcon_outbox_lag_seconds) > 600
        labels: {severity: critical, rule: outbox_behind}
        annotations:
          summary: A message of outbox {{ $labels.resource }} has waited for {{ $value | humanizeDuration }}
      - alert: NemconOutboxNotDelivered
        expr: max by (resource) (nemcon_outbox_active) == 0
        for: 2m
        labels: {severity: critical, rule: outbox_not_delivered}
        annotations:
          summary: No process delivers the messages of outbox {{ $labels.resource }}
      - alert: NemconCertificateExpiring
        expr: nemcon_certificate_expiring{group=""} == 1
        for: 2m
        labels: {severity: warning, rule: certificate_expiring}
        annotations:
          summary: The certificate {{ $labels.file }} of agent {{ $labels.instance }} expires soon, or has expired
      - alert: NemconNoSession
        expr: nemcon_session == 0
        for: 30s
        labels: {severity: critical, rule: group_unreachable}
        annotations:
          summary: Application {{ $labels.instance }} does not reach its group
      - alert: NemconOutcomeUnknown
        expr: nemcon_transactions_in_doubt{group=""} > 0
        for: 1m
        labels: {severity: critical, rule: transactions_stuck}
        annotations:
          summary: Application {{ $labels.instance }} does not know how {{ $value }} of its transactions ended
      - alert: NemconOutcomeUnresolved
        expr: increase(nemcon_transactions_unresolved_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Application {{ $labels.instance }} cannot find out how one of its transactions ended
      - alert: NemconHeuristic
        expr: increase(nemcon_transactions_heuristic_total[10m]) > 0
        labels: {severity: critical, rule: incident}
        annotations:
          summary: A database ended a transaction of {{ $labels.instance }} against the decision
      - alert: NemconIncident
        expr: nemcon_embedded_incidents{severity="critical"} > 0
        labels: {severity: critical, rule: incident}
        annotations:
          summary: The embedded ledger of {{ $labels.instance }} has an incident that needs an operator
      - alert: NemconMinorIncident
        expr: nemcon_embedded_incidents{severity="warning"} > 0
        for: 2m
        labels: {severity: warning, rule: minor_incident}
        annotations:
          summary: The embedded ledger of {{ $labels.instance }} has a minor incident

  # An application forgets its risks when it restarts, and finds some of them only when their code runs again. The
  # alert therefore looks back for an hour.
  - name: nemcon-risks
    rules:
      - alert: NemconRisk
        expr: max by (job, id, status) (max_over_time(nemcon_risks{status=~"open|refused"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: Application {{ $labels.job }} has the {{ $labels.status }} risk {{ $labels.id }}
