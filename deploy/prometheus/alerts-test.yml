# promtool test rules alerts-test.yml
rule_files:
  - alerts.yml

evaluation_interval: 15s

tests:
  - name: one of three members is gone
    interval: 15s
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x20"
      - series: 'up{job="concord", instance="n2"}'
        values: "1x8 0x12"
      - series: 'concord_raft_has_leader{job="concord", instance="n1"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 2m
        alertname: ConcordMemberDown
      - eval_time: 3m
        alertname: ConcordMemberDown
        exp_alerts:
          - exp_labels: {severity: warning, job: concord, instance: n2}
            exp_annotations:
              summary: "n2 cannot be scraped"
              description: "The member is down or cannot be reached. The cluster keeps working while a majority of the voters is up."
              runbook_url: docs/runbook.md#concordmemberdown
      - eval_time: 3m
        alertname: ConcordNoLeader

  - name: a clone reaches a member for some minutes
    interval: 1m
    input_series:
      - series: 'concord_alarms{job="concord", instance="n1"}'
        values: "0x5 1x5 0x5"
    alert_rule_test:
      - eval_time: 8m
        alertname: ConcordAlarm
        exp_alerts:
          - exp_labels: {severity: critical, job: concord, instance: n1}
            exp_annotations:
              summary: "n1 has raised an alarm"
              description: "The member may still serve, but needs an operator. Its log and concord doctor say why."
              runbook_url: docs/runbook.md#concordalarm
      - eval_time: 15m
        alertname: ConcordAlarm

  - name: a member with wrong data exits before it is scraped again
    interval: 1m
    input_series:
      - series: 'concord_state_mismatches_total{job="concord", instance="n1"}'
        values: "0x5 stale"
      - series: 'concord_state_mismatches_total{job="concord", instance="n2"}'
        values: "0x5 1x30"
    alert_rule_test:
      - eval_time: 5m
        alertname: ConcordStatesDiffer
      - eval_time: 30m
        alertname: ConcordStatesDiffer
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Members have different data"
              description: "The log of each member names those that differ from the majority. They stay stopped until you rebuild them."
              runbook_url: docs/runbook.md#concordstatesdiffer

  - name: nobody leads
    interval: 15s
    input_series:
      - series: 'concord_raft_has_leader{job="concord", instance="n1"}'
        values: "1x4 0x16"
      - series: 'concord_raft_has_leader{job="concord", instance="n2"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 1m
        alertname: ConcordNoLeader
      - eval_time: 2m
        alertname: ConcordNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The cluster has no leader"
              description: "Writes fail, and only reads with consistency eventual succeed. A majority of the voters must run and reach each other."
              runbook_url: docs/runbook.md#concordnoleader

  - name: the leader is not scraped, and later there is none
    interval: 1m
    input_series:
      - series: 'concord_raft_is_leader{job="concord", instance="n1"}'
        values: "0x20"
      - series: 'concord_raft_has_leader{job="concord", instance="n1"}'
        values: "1x10 0x9"
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n1"}'
        values: "1x5 0x14"
      - series: 'concord_cluster_voters_target{job="concord", instance="n1"}'
        values: "3x20"
      - series: 'concord_raft_is_leader{job="concord", instance="n2"}'
        values: "0x20"
      - series: 'concord_raft_has_leader{job="concord", instance="n2"}'
        values: "1x5 0x14"
      - series: 'up{job="concord", instance="n1"}'
        values: "1x20"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="ConcordLowTolerance"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ConcordNoLeader"}', value: 1}

  - name: a voter that is replaced in time is no alert, but one that stays away is
    interval: 1m
    input_series:
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n1"}'
        values: "1 0 1x3 0x10"
      - series: 'concord_cluster_voters_target{job="concord", instance="n1"}'
        values: "3x16"
      - series: 'concord_raft_is_leader{job="concord", instance="n1"}'
        values: "1x16"
    alert_rule_test:
      - eval_time: 3m
        alertname: ConcordLowTolerance
      - eval_time: 10m
        alertname: ConcordLowTolerance
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Only 0 more voters may fail"
              description: "A voter is missing, or there are fewer instances than cluster.voters. Start it, or another instance."
              runbook_url: docs/runbook.md#concordlowtolerance
      - eval_time: 10m
        alertname: ConcordMajorityLost

  - name: a member that is cut off does not speak for the cluster
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x240"
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n1"}'
        values: "1x10"
      - series: 'concord_cluster_voters_target{job="concord", instance="n1"}'
        values: "3x10"
      - series: 'concord_raft_is_leader{job="concord", instance="n1"}'
        values: "1x10"
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n4"}'
        values: "-2x10"
      - series: 'concord_cluster_voters_target{job="concord", instance="n4"}'
        values: "3x10"
      - series: 'concord_raft_is_leader{job="concord", instance="n4"}'
        values: "0x10"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 10m
        exp_samples: []

  - name: a standalone member tolerates as much as it should
    interval: 1m
    input_series:
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n1"}'
        values: "0x10"
      - series: 'concord_cluster_voters_target{job="concord", instance="n1"}'
        values: "1x10"
      - series: 'concord_raft_is_leader{job="concord", instance="n1"}'
        values: "1x10"
    alert_rule_test:
      - eval_time: 10m
        alertname: ConcordLowTolerance

  - name: one voter of three and a learner are left
    interval: 1m
    input_series:
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n1"}'
        values: "1 -1x5"
      - series: 'concord_cluster_failure_tolerance{job="concord", instance="n4"}'
        values: "1 -1x5"
    alert_rule_test:
      - eval_time: 2m
        alertname: ConcordMajorityLost
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The cluster has lost the majority of its voters"
              description: "It does not recover without them. concord doctor names them: start them, or recover from a survivor or a backup."
              runbook_url: docs/runbook.md#concordmajoritylost

  - name: leader changes during a deployment are expected, and later ones are not
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x240"
      - series: 'concord_raft_leader_changes_total{job="concord", instance="n1"}'
        values: "1+1x40"
      - series: 'concord_autopilot_decision_timestamp_seconds{job="concord", instance="n1"}'
        values: "1+60x10 600x30"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS)
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="ConcordLeaderChanges"}', value: 1}

  - name: what is wrong for long enough is told, and nothing else
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x240"
      - series: 'concord_ready{job="concord", instance="n1"}'
        values: "1x3 0x30"
      - series: 'concord_raft_follower_lag_entries{job="concord", instance="n1", member="n3"}'
        values: "0x3 20000x30"
      - series: 'concord_raft_follower_lag_entries{job="concord", instance="n1", member="n2"}'
        values: "10x33"
      - series: 'concord_raft_leader_changes_total{job="concord", instance="n1"}'
        values: "1+1x33"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", instance="n1", le="0.5"}'
        values: "0x33"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", instance="n1", le="1.0"}'
        values: "0+60x33"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", instance="n1", le="+Inf"}'
        values: "0+60x33"
      - series: 'concord_operations_total{job="concord", instance="n1", operation="kv.put", consistency="none", result="ok"}'
        values: "0+90x33"
      - series: 'concord_operations_total{job="concord", instance="n1", operation="kv.put", consistency="none", result="timeout"}'
        values: "0+10x33"
      - series: 'concord_operations_total{job="concord", instance="n2", operation="kv.put", consistency="none", result="not_found"}'
        values: "0+90x33"
      - series: 'concord_operations_total{job="concord", instance="n3", operation="kv.put", consistency="none", result="ok"}'
        values: "0+90x33"
      - series: 'concord_operations_total{job="concord", instance="n3", operation="auth.login", consistency="none", result="overloaded"}'
        values: "0+90x33"
      - series: 'concord_disk_full{job="concord", instance="n1"}'
        values: "0x20 1x13"
      - series: 'concord_store_memory_bytes{job="concord", instance="n1"}'
        values: "80x5 90x28"
      - series: 'concord_store_memory_max_bytes{job="concord", instance="n1"}'
        values: "100x33"
      - series: 'concord_store_memory_bytes{job="concord", instance="n2"}'
        values: "80x33"
      - series: 'concord_store_memory_max_bytes{job="concord", instance="n2"}'
        values: "100x33"
      - series: 'jvm_memory_pool_collection_used_bytes{job="concord", instance="n1", pool="G1 Old Gen"}'
        values: "80x5 90x28"
      - series: 'jvm_memory_pool_collection_max_bytes{job="concord", instance="n1", pool="G1 Old Gen"}'
        values: "100x33"
      - series: 'jvm_memory_pool_collection_used_bytes{job="concord", instance="n1", pool="G1 Eden Space"}'
        values: "0x33"
      - series: 'jvm_memory_pool_collection_max_bytes{job="concord", instance="n1", pool="G1 Eden Space"}'
        values: "-1x33"
      - series: 'concord_snapshot_failures_total{job="concord", instance="n1"}'
        values: "0x10 1x23"
      - series: 'concord_backup_failures_total{job="concord", instance="n1"}'
        values: "0x10 1x23"
      - series: 'concord_auth_failures_total{job="concord", instance="n1", reason="unauthorized"}'
        values: "0+120x33"
      - series: 'concord_audit_failures_total{job="concord", instance="n1"}'
        values: "0x25 1+1x8"
      - series: 'concord_audit_failures_total{job="concord", instance="n2"}'
        values: "3x33"
      - series: 'concord_audit_dropped_total{job="concord", instance="n1"}'
        values: "0x10 7x23"
      - series: 'concord_audit_dropped_total{job="concord", instance="n2"}'
        values: "5x33"
      - series: 'concord_watch_lag_revisions{job="concord", instance="n1"}'
        values: "60000x33"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, instance, member) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="ConcordNotReady", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordFollowerLags", instance="n1", member="n3"}', value: 1}
          - {labels: '{alertname="ConcordLeaderChanges", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordSlowCommits", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordFailures", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordDiskFull", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordStoreNearlyFull", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordHeapNearlyFull", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordSnapshotFails", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordBackupFails", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordAuthFailures", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordAuditFails", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordAuditDrops", instance="n1"}', value: 1}
          - {labels: '{alertname="ConcordWatchLags", instance="n1"}', value: 1}

  - name: a schedule that makes no backups any more is told
    interval: 1m
    input_series:
      - series: 'concord_backup_interval_seconds{job="concord", instance="n1"}'
        values: "3600x240"
      - series: 'concord_backup_interval_seconds{job="concord", instance="n2"}'
        values: "3600x240"
      - series: 'process_start_time_seconds{job="concord", instance="n1"}'
        values: "0x240"
      - series: 'process_start_time_seconds{job="concord", instance="n2"}' # has just restarted
        values: "12000x240"
      - series: 'concord_backup_timestamp_seconds{job="concord", instance="n1"}'
        values: "0x5 300x55 3600x20 0x160"
      - series: 'concord_backup_timestamp_seconds{job="concord", instance="n2"}'
        values: "0x240"
    alert_rule_test:
      - eval_time: 185m
        alertname: ConcordBackupTooOld
      - eval_time: 210m
        alertname: ConcordBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The newest stored backup is 2h 30m 0s old"
              description: "That is more than twice backup.interval: scheduled backups are not being made. Check the leader's log."
              runbook_url: docs/runbook.md#concordbackuptooold

  - name: a schedule that has made no backup since the start is told
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x240"
      - series: 'concord_backup_interval_seconds{job="concord", instance="n1"}'
        values: "3600x180"
      - series: 'process_start_time_seconds{job="concord", instance="n1"}'
        values: "0x180"
      - series: 'concord_backup_timestamp_seconds{job="concord", instance="n1"}'
        values: "0x180"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 125m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="ConcordBackupTooOld"}', value: 1}

  - name: without a schedule no backup is missed
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x240"
      - series: 'concord_backup_interval_seconds{job="concord", instance="n1"}'
        values: "0x240"
      - series: 'process_start_time_seconds{job="concord", instance="n1"}'
        values: "0x240"
      - series: 'concord_backup_timestamp_seconds{job="concord", instance="n1"}'
        values: "300x240"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 4h
        exp_samples: []

  - name: all members are down, and then all targets are gone
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1 0x9 stale"
      - series: 'up{job="concord", instance="n2"}'
        values: "1x4 0x5 stale"
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ConcordClusterDown"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ConcordTargetsGone"}', value: 1}

  - name: a running cluster does not hide the outage of another
    interval: 1m
    input_series:
      - series: 'up{job="concord", cluster="a", instance="n1"}'
        values: "1x60"
      - series: 'up{job="concord", cluster="b", instance="n1"}'
        values: "1x4 0x5 stale"
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ConcordClusterDown", cluster="b"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ConcordTargetsGone", cluster="b"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="ConcordTargetsGone", cluster="b"}', value: 1}

  - name: the only cluster is missed once, and not for having got its label
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x4 stale"
      - series: 'up{job="concord", cluster="a", instance="n1"}'
        values: "_x5 1x4 stale"
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ConcordTargetsGone", cluster="a"}', value: 1}

  - name: two leaders are an alert only if they last
    interval: 1m
    input_series:
      - series: 'up{job="concord", instance="n1"}'
        values: "1x20"
      - series: 'concord_raft_is_leader{job="concord", instance="n1"}'
        values: "1x20"
      - series: 'concord_raft_is_leader{job="concord", instance="n2"}'
        values: "0 1 1 0x6 1x10"
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 11m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ConcordMultipleLeaders"}', value: 1}

  - name: a leader that vanished while Prometheus restarted is no second leader
    interval: 15s
    input_series:
      - series: 'up{job="concord", instance="n2"}'
        values: "1x40"
      - series: 'concord_raft_is_leader{job="concord", instance="n1"}'
        values: "1x4"
      - series: 'concord_raft_is_leader{job="concord", instance="n2"}'
        values: "0x4 1x35"
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 3m30s
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 5m
        exp_samples: []

  - name: clusters with the same instance names are judged apart
    interval: 1m
    input_series:
      - series: 'up{job="concord", cluster="a", instance="n1"}'
        values: "1x30"
      - series: 'concord_raft_is_leader{job="concord", cluster="a", instance="n1"}'
        values: "1x30"
      - series: 'concord_raft_has_leader{job="concord", cluster="a", instance="n1"}'
        values: "1x30"
      - series: 'concord_cluster_failure_tolerance{job="concord", cluster="a", instance="n1"}'
        values: "1x30"
      - series: 'concord_state_mismatches_total{job="concord", cluster="a", instance="n1"}'
        values: "0x30"
      - series: 'concord_raft_leader_changes_total{job="concord", cluster="a", instance="n1"}'
        values: "1x30"
      - series: 'concord_autopilot_decision_timestamp_seconds{job="concord", cluster="a", instance="n1"}'
        values: "1+60x30"
      - series: 'concord_backup_timestamp_seconds{job="concord", cluster="a", instance="n1"}'
        values: "1+60x30"
      - series: 'concord_backup_interval_seconds{job="concord", cluster="a", instance="n1"}'
        values: "300x30"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", cluster="a", instance="n1", le="0.5"}'
        values: "0+6000x30"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", cluster="a", instance="n1", le="1.0"}'
        values: "0+6000x30"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", cluster="a", instance="n1", le="+Inf"}'
        values: "0+6000x30"
      - series: 'concord_operations_total{job="concord", cluster="a", instance="n1", result="ok"}'
        values: "0+6000x30"
      - series: 'up{job="concord", cluster="b", instance="n1"}'
        values: "1x30"
      - series: 'concord_raft_is_leader{job="concord", cluster="b", instance="n1"}'
        values: "0x30"
      - series: 'concord_raft_has_leader{job="concord", cluster="b", instance="n1"}'
        values: "0x30"
      - series: 'concord_cluster_failure_tolerance{job="concord", cluster="b", instance="n1"}'
        values: "-1x30"
      - series: 'concord_state_mismatches_total{job="concord", cluster="b", instance="n1"}'
        values: "0x5 1x24"
      - series: 'concord_raft_leader_changes_total{job="concord", cluster="b", instance="n1"}'
        values: "1+1x30"
      - series: 'concord_autopilot_decision_timestamp_seconds{job="concord", cluster="b", instance="n1"}'
        values: "0x30"
      - series: 'concord_backup_timestamp_seconds{job="concord", cluster="b", instance="n1"}'
        values: "1x30"
      - series: 'concord_backup_interval_seconds{job="concord", cluster="b", instance="n1"}'
        values: "300x30"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", cluster="b", instance="n1", le="0.5"}'
        values: "0x30"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", cluster="b", instance="n1", le="1.0"}'
        values: "0+6x30"
      - series: 'concord_commit_duration_seconds_bucket{job="concord", cluster="b", instance="n1", le="+Inf"}'
        values: "0+6x30"
      - series: 'concord_operations_total{job="concord", cluster="b", instance="n1", result="timeout"}'
        values: "0+6x30"
      - series: 'concord_raft_is_leader{job="concord", cluster="c", instance="n1"}'
        values: "1x30"
      - series: 'concord_cluster_failure_tolerance{job="concord", cluster="c", instance="n1"}'
        values: "0x30"
      - series: 'concord_cluster_voters_target{job="concord", cluster="c", instance="n1"}'
        values: "3x30"
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="ConcordNoLeader", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordMajorityLost", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordStatesDiffer", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordLeaderChanges", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordBackupTooOld", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordSlowCommits", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordFailures", cluster="b"}', value: 1}
          - {labels: '{alertname="ConcordLowTolerance", cluster="c"}', value: 1}

  - name: a certificate warns, becomes critical, and is quiet once it is renewed
    interval: 1m
    input_series:
      - series: 'concord_certificate_expiry_timestamp_seconds{job="concord", instance="n1", setting="tls.cert", serial="1"}'
        values: "1814700x9 stale"
      - series: 'concord_certificate_expiry_timestamp_seconds{job="concord", instance="n1", setting="tls.cert", serial="2"}'
        values: "_x10 31536000x10"
      - series: 'concord_certificate_expiry_timestamp_seconds{job="concord", instance="n1", setting="raft.tls.ca", serial="3"}'
        values: "259500x20"
      - series: 'concord_certificate_expiry_timestamp_seconds{job="concord", instance="n1", setting="tls.client-ca", serial="4"}'
        values: "300x20"
    promql_expr_test:
      - expr: count by (setting, severity) (ALERTS{alertname="ConcordCertificateExpires", alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{setting="raft.tls.ca", severity="warning"}', value: 1}
          - {labels: '{setting="tls.client-ca", severity="critical"}', value: 1}
      - expr: count by (setting, severity) (ALERTS{alertname="ConcordCertificateExpires", alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{setting="tls.cert", severity="warning"}', value: 1}
          - {labels: '{setting="raft.tls.ca", severity="critical"}', value: 1}
          - {labels: '{setting="tls.client-ca", severity="critical"}', value: 1}
      - expr: count by (setting, severity) (ALERTS{alertname="ConcordCertificateExpires", alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{setting="raft.tls.ca", severity="critical"}', value: 1}
          - {labels: '{setting="tls.client-ca", severity="critical"}', value: 1}

  - name: a hold that expires raises one alert, although every member counts it
    interval: 1m
    input_series:
      - {series: 'concord_lock_expiries_total{job="concord", instance="a", kind="lock", name="job"}', values: 0+0x19 1+0x20}
      - {series: 'concord_lock_expiries_total{job="concord", instance="b", kind="lock", name="job"}', values: _x20 1+0x20}
      - {series: 'concord_lock_expiries_total{job="concord", instance="a", kind="lock", name="calm"}', values: 0+0x40}
    promql_expr_test:
      - expr: count by (name) (ALERTS{alertname="ConcordLockLost", alertstate="firing"})
        eval_time: 22m
        exp_samples: [{labels: '{name="job"}', value: 1}]
      - expr: count by (name) (ALERTS{alertname="ConcordLockLost", alertstate="firing"})
        eval_time: 32m
        exp_samples: []

  - name: a problem of the work warns once it has lasted, even if it comes and goes
    interval: 1m
    input_series:
      - {series: 'concord_lock_problems{job="concord", instance="once", kind="partition"}', values: 0 1 0+0x20}
      - {series: 'concord_lock_problems{job="concord", instance="often", kind="partition"}', values: 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="ConcordWorkProblem", alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{instance="often"}', value: 1}]

  - name: a lost lock warns for ten minutes, even if it is the first sample of its name
    interval: 1m
    input_series:
      - {series: 'concord_lock_losses_total{job="concord", instance="a", name="calm"}', values: 0+0x40}
      - {series: 'concord_lock_losses_total{job="concord", instance="a", name="known"}', values: 0+0x19 1+0x20}
      - {series: 'concord_lock_losses_total{job="concord", instance="a", name="new"}', values: _x20 1+0x20}
      # An old loss, and scrapes that fail.
      - {series: 'concord_lock_losses_total{job="concord", instance="a", name="old"}', values: 1+0x7 stale _x4 1+0x27}
    promql_expr_test:
      - expr: count by (name) (ALERTS{alertname="ConcordLockLost", alertstate="firing"})
        eval_time: 19m
        exp_samples: []
      - expr: count by (name) (ALERTS{alertname="ConcordLockLost", alertstate="firing"})
        eval_time: 22m
        exp_samples: [{labels: '{name="known"}', value: 1}, {labels: '{name="new"}', value: 1}]
      - expr: count by (name) (ALERTS{alertname="ConcordLockLost", alertstate="firing"})
        eval_time: 32m
        exp_samples: []
