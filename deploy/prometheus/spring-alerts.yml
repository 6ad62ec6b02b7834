# Alerts on the metrics that the Spring Boot starter gives to Micrometer. Give the instances of each
# application a label named cluster.
# Each runbook_url is a page of the manual. docs/monitoring.md shows how to give it your address.
groups:
  - name: concord-spring
    rules:
      - alert: ConcordApplicationGone
        expr: group by (cluster) (last_over_time(concord_ready[1d])) unless on (cluster) concord_ready
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No instance of {{ $labels.cluster }} can be scraped"
          description: "If you have removed the application, silence this for a day."
          runbook_url: docs/runbook.md#concordapplicationgone

      # Even the member that reaches the most voters reaches too few.
      - alert: ConcordMajorityLost
        expr: max by (cluster) (concord_tolerance) < 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.cluster }} has lost the majority of its voters"
          description: "Nobody leads or gets a lock. Delete no pod before you have read docs/recovery.md."
          runbook_url: docs/runbook.md#concordmajoritylost

      - alert: ConcordAlarm
        expr: concord_alarms > 0
        labels:
          severity: critical
        annotations:
          summary: "The member of {{ $labels.instance }} has raised an alarm"
          description: "It may still serve, but needs an operator. Its log and the health detail alarms say why."
          runbook_url: docs/runbook.md#concordalarm

      - alert: ConcordLowTolerance
        expr: max by (cluster) (concord_tolerance) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No more voters of {{ $labels.cluster }} may fail"
          description: "A voter is missing, or there are fewer than three instances."
          runbook_url: docs/runbook.md#concordlowtolerance

      - alert: ConcordNotReady
        expr: concord_ready == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The member of {{ $labels.instance }} is not ready"
          description: "Its health details and its log say why, such as a full disk."
          runbook_url: docs/runbook.md#concordnotready

      - alert: ConcordNobodyLeads
        expr: max by (cluster, election) (concord_election_leading) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No instance leads {{ $labels.election }}"
          description: "/actuator/concord and concord locks list show the candidates."
          runbook_url: docs/runbook.md#concordnobodyleads

      - alert: ConcordConfigRefused
        expr: max by (cluster) (concord_config_refused) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.cluster }} refuses {{ $value }} keys of its configuration"
          description: "The last accepted values apply. The health detail refusedConfig names the keys."
          runbook_url: docs/runbook.md#concordconfigrefused

      - alert: ConcordFailures
        expr: sum by (cluster, instance) (rate(concord_operations_seconds_count{result=~"INTERNAL|TIMEOUT|CLUSTER_UNAVAILABLE|OVERLOADED"}[5m])) / sum by (cluster, instance) (rate(concord_operations_seconds_count[5m])) > 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the operations on {{ $labels.instance }} fail"
          description: "The label result has their codes."
          runbook_url: docs/runbook.md#concordfailures

      - alert: ConcordBackupFails
        expr: increase(concord_backups_total{result="failed"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot make backups"
          description: "It tries again every half minute. Its log says why."
          runbook_url: docs/runbook.md#concordbackupfails

      # Work that fails slowly has a problem only now and then.
      - alert: ConcordWorkProblem
        expr: max_over_time(concord_lock_problems[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot do the work of its {{ $labels.kind }}"
          description: "The work keeps failing, gets no thread or hangs, or the store refuses the instance."
          runbook_url: docs/runbook.md#concordworkproblem

      # The second part covers a name whose first scrape already shows a loss.
      - alert: ConcordLockLost
        expr: increase(concord_lock_losses_total[10m]) > 0 or (concord_lock_losses_total > 0 unless last_over_time(concord_lock_losses_total[1d] offset 10m))
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost the {{ $labels.kind }} {{ $labels.name }} while it held it"
          description: "Its work may have overlapped with that of the next holder."
          runbook_url: docs/runbook.md#concordlocklost
