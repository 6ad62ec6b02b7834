# Alerts for Concord. They expect a scrape job named concord. If it has several clusters, give all
# targets a label named cluster.
# Each runbook_url is a page of the manual. docs/monitoring.md shows how to give it your address.
groups:
  - name: concord
    rules:
      - alert: ConcordMemberDown
        expr: up{job="concord"} == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          description: "The member is down or cannot be reached. The cluster keeps working while a majority of the voters is up."
          runbook_url: docs/runbook.md#concordmemberdown

      # Without any member, the rules on Concord's own metrics have nothing to look at.
      - alert: ConcordClusterDown
        expr: max by (cluster) (up{job="concord"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No member of the cluster can be scraped"
          description: "All members are down, or Prometheus cannot reach them."
          runbook_url: docs/runbook.md#concordclusterdown

      # A labelled cluster is missed for a day, and the whole job for ever.
      - alert: ConcordTargetsGone
        expr: (group by (cluster) (last_over_time(up{job="concord", cluster!=""}[1d])) unless on (cluster) up{job="concord"}) or on () absent(up{job="concord"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus finds no member to scrape"
          description: "All members are gone, or their discovery is broken. If you removed or renamed the cluster, silence this for a day."
          runbook_url: docs/runbook.md#concordtargetsgone

      # After a restart, Prometheus repeats the last sample of a vanished target for five minutes.
      - alert: ConcordMultipleLeaders
        expr: sum by (cluster) (concord_raft_is_leader{job="concord"} and time() - timestamp(concord_raft_is_leader{job="concord"}) < 90) > 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} members lead at the same time"
          description: "They have formed separate clusters that accept different writes. If that is intended, give each its own cluster label."
          runbook_url: docs/runbook.md#concordmultipleleaders

      # The leader itself may not be scraped.
      - alert: ConcordNoLeader
        expr: max by (cluster) (concord_raft_has_leader{job="concord"}) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "The cluster has no leader"
          description: "Writes fail, and only reads with consistency eventual succeed. A majority of the voters must run and reach each other."
          runbook_url: docs/runbook.md#concordnoleader

      # Even the member that reaches the most voters reaches too few.
      - alert: ConcordMajorityLost
        expr: max by (cluster) (concord_cluster_failure_tolerance{job="concord"}) < 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "The cluster has lost the majority of its voters"
          description: "It does not recover without them. concord doctor names them: start them, or recover from a survivor or a backup."
          runbook_url: docs/runbook.md#concordmajoritylost

      # The leader's view, or else the best of those that know it. The delay leaves the autopilot time to replace a voter.
      - alert: ConcordLowTolerance
        expr: (max by (cluster) (concord_cluster_failure_tolerance{job="concord"} and concord_raft_is_leader{job="concord"} == 1) or max by (cluster) (concord_cluster_failure_tolerance{job="concord"} and concord_raft_has_leader{job="concord"} == 1)) < floor((max by (cluster) (concord_cluster_voters_target{job="concord"}) - 1) / 2)
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Only {{ $value }} more voters may fail"
          description: "A voter is missing, or there are fewer instances than cluster.voters. Start it, or another instance."
          runbook_url: docs/runbook.md#concordlowtolerance

      - alert: ConcordNotReady
        expr: concord_ready{job="concord"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running but not ready"
          description: "Its status and its log say why."
          runbook_url: docs/runbook.md#concordnotready

      # The member that differs exits, so the others tell.
      - alert: ConcordStatesDiffer
        expr: max by (cluster) (increase(concord_state_mismatches_total{job="concord"}[1h])) > 0
        labels:
          severity: critical
        annotations:
          summary: "Members have different data"
          description: "The log of each member names those that differ from the majority. They stay stopped until you rebuild them."
          runbook_url: docs/runbook.md#concordstatesdiffer

      - alert: ConcordAlarm
        expr: concord_alarms{job="concord"} > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has raised an alarm"
          description: "The member may still serve, but needs an operator. Its log and concord doctor say why."
          runbook_url: docs/runbook.md#concordalarm

      - alert: ConcordFollowerLags
        expr: concord_raft_follower_lag_entries{job="concord"} > 10000
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Member {{ $labels.member }} is {{ $value }} entries behind"
          description: "The member answers the leader, but its disk or network is slow."
          runbook_url: docs/runbook.md#concordfollowerlags

      # Leadership moves on purpose while the autopilot replaces members.
      - alert: ConcordLeaderChanges
        expr: increase(concord_raft_leader_changes_total{job="concord"}[15m]) > 4 unless on (cluster) time() - max by (cluster) (concord_autopilot_decision_timestamp_seconds{job="concord"} > 0) < 15 * 60
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has seen {{ $value }} new leaders within 15 minutes"
          description: "Heartbeats arrive late: look for long pauses, full disks and a slow network, or raise raft.election-timeout."
          runbook_url: docs/runbook.md#concordleaderchanges

      - alert: ConcordSlowCommits
        expr: histogram_quantile(0.99, sum by (cluster, instance, le) (rate(concord_commit_duration_seconds_bucket{job="concord"}[5m]))) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Commits of {{ $labels.instance }} take {{ $value }} s"
          description: "A commit waits for the disks of a majority and the network between them."
          runbook_url: docs/runbook.md#concordslowcommits

      - alert: ConcordFailures
        expr: sum by (cluster, instance) (rate(concord_operations_total{job="concord", operation!="auth.login", result=~"internal|timeout|cluster_unavailable|overloaded"}[5m])) / sum by (cluster, instance) (rate(concord_operations_total{job="concord", operation!="auth.login"}[5m])) > 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the operations on {{ $labels.instance }} fail"
          description: "These are server errors. concord_operations_total shows their codes."
          runbook_url: docs/runbook.md#concordfailures

      - alert: ConcordDiskFull
        expr: concord_disk_full{job="concord"} == 1
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} is full"
          description: "It refuses writes until there is room (limits.disk-reserve)."
          runbook_url: docs/runbook.md#concorddiskfull

      - alert: ConcordStoreNearlyFull
        expr: concord_store_memory_bytes{job="concord"} / concord_store_memory_max_bytes{job="concord"} > 0.85
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The store of {{ $labels.instance }} has taken {{ $value | humanizePercentage }} of its memory"
          description: "When it is full, writes that add data are refused with OVERLOADED. Reads and deletes still work."
          runbook_url: docs/runbook.md#concordstorenearlyfull

      - alert: ConcordHeapNearlyFull
        expr: max by (cluster, instance) (jvm_memory_pool_collection_used_bytes{job="concord", pool=~".*Old Gen|Tenured Gen"} / (jvm_memory_pool_collection_max_bytes{job="concord"} > 0)) > 0.85
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the heap of {{ $labels.instance }} is in use after collections"
          description: "It collects garbage more and more often, and refuses writes that add data before it runs out of memory."
          runbook_url: docs/runbook.md#concordheapnearlyfull

      - alert: ConcordSnapshotFails
        expr: increase(concord_snapshot_failures_total{job="concord"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot write snapshots"
          description: "Its log grows until one succeeds."
          runbook_url: docs/runbook.md#concordsnapshotfails

      - alert: ConcordBackupFails
        expr: increase(concord_backup_failures_total{job="concord"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot make backups"
          description: "It tries again every half minute. Its log says why."
          runbook_url: docs/runbook.md#concordbackupfails

      - alert: ConcordBackupTooOld
        expr: time() - (max by (cluster) (max_over_time(concord_backup_timestamp_seconds{job="concord"}[7d]) > 0) or max by (cluster) (process_start_time_seconds{job="concord"})) > 2 * max by (cluster) (concord_backup_interval_seconds{job="concord"} > 0)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The newest stored backup is {{ $value | humanizeDuration }} old"
          description: "That is more than twice backup.interval: scheduled backups are not being made. Check the leader's log."
          runbook_url: docs/runbook.md#concordbackuptooold

      - alert: ConcordAuthFailures
        expr: sum by (cluster, instance) (rate(concord_auth_failures_total{job="concord"}[5m])) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value }} calls a second"
          description: "A caller has an invalid token or lacks a permission."
          runbook_url: docs/runbook.md#concordauthfailures

      - alert: ConcordAuditFails
        expr: increase(concord_audit_failures_total{job="concord"}[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write its audit trail"
          description: "Until the disk accepts writes again, audited operations are refused or go unrecorded (audit.when-full)."
          runbook_url: docs/runbook.md#concordauditfails

      - alert: ConcordAuditDrops
        expr: increase(concord_audit_dropped_total{job="concord"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has dropped {{ $value }} lines of its audit trail within an hour"
          description: "They are lost; an audit.dropped line records how many. The trail could not keep up, or its disk refused writes."
          runbook_url: docs/runbook.md#concordauditdrops

      # Later than day 30, on which tools commonly renew a certificate of 90 days.
      - alert: ConcordCertificateExpires
        expr: concord_certificate_expiry_timestamp_seconds{job="concord"} - time() < 21 * 86400 >= 3 * 86400
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.subject }} in {{ $labels.setting }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "After that, new connections fail. Renew the certificate, or change the CA."
          runbook_url: docs/runbook.md#concordcertificateexpires

      - alert: ConcordCertificateExpires
        expr: concord_certificate_expiry_timestamp_seconds{job="concord"} - time() < 3 * 86400
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.subject }} in {{ $labels.setting }} of {{ $labels.instance }} has expired, or will within 3 days"
          description: "After that, new connections fail. Renew the certificate, or change the CA."
          runbook_url: docs/runbook.md#concordcertificateexpires

      - alert: ConcordWatchLags
        expr: concord_watch_lag_revisions{job="concord"} > 50000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A watch on {{ $labels.instance }} is {{ $value }} revisions behind"
          description: "It ends with COMPACTED when it falls behind the history."
          runbook_url: docs/runbook.md#concordwatchlags

      # The second part covers a name whose first scrape already shows a loss.
      # Work that fails slowly has a problem only now and then.
      - alert: ConcordWorkProblem
        expr: max_over_time(concord_lock_problems{job="concord"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot do the work of its {{ $labels.kind }}"
          description: "The work keeps failing, gets no thread or hangs, or the store refuses the instance."
          runbook_url: docs/runbook.md#concordworkproblem

      - alert: ConcordLockLost
        # Every member counts the same expiries, so they raise one alert.
        expr: >-
          increase(concord_lock_losses_total{job="concord"}[10m]) > 0 or (concord_lock_losses_total{job="concord"} > 0 unless last_over_time(concord_lock_losses_total{job="concord"}[1d] offset 10m))
          or max by (job, kind, name) (increase(concord_lock_expiries_total{job="concord"}[10m]) > 0 or (concord_lock_expiries_total{job="concord"} > 0 unless last_over_time(concord_lock_expiries_total{job="concord"}[1d] offset 10m)))
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.instance \"A holder\" }} has lost the {{ $labels.kind }} {{ $labels.name }} while it held it"
          description: "Its work may have overlapped with that of the next holder."
          runbook_url: docs/runbook.md#concordlocklost
