# promtool test rules spring-alerts-test.yml
rule_files:
  - spring-alerts.yml
tests:
  - name: a healthy application
    interval: 1m
    input_series:
      - {series: 'concord_ready{cluster="shop", instance="a"}', values: 1+0x20}
      - {series: 'concord_tolerance{cluster="shop", instance="a"}', values: 1+0x20}
      - {series: 'concord_alarms{cluster="shop", instance="a"}', values: 0+0x20}
      - {series: 'concord_config_refused{cluster="shop", instance="a"}', values: 0+0x20}
      - {series: 'concord_election_leading{cluster="shop", instance="a", election="shop"}', values: 1+0x20}
      - {series: 'concord_election_leading{cluster="shop", instance="b", election="shop"}', values: 0+0x20}
      - {series: 'concord_operations_seconds_count{cluster="shop", instance="a", result="ok"}', values: 0+60x20}
      - {series: 'concord_backups_total{cluster="shop", instance="a", result="failed"}', values: 0+0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 20m, exp_samples: []}

  - name: everything is wrong
    interval: 1m
    input_series:
      - {series: 'concord_ready{cluster="gone", instance="a"}', values: 1 stale}
      - {series: 'concord_tolerance{cluster="small", instance="a"}', values: 0+0x20}
      - {series: 'concord_ready{cluster="shop", instance="a"}', values: 0+0x20}
      - {series: 'concord_tolerance{cluster="shop", instance="a"}', values: -1+0x20}
      - {series: 'concord_alarms{cluster="shop", instance="a"}', values: 1+0x20}
      - {series: 'concord_config_refused{cluster="shop", instance="a"}', values: 1+0x20}
      - {series: 'concord_election_leading{cluster="shop", instance="a", election="shop"}', values: 0+0x20}
      - {series: 'concord_operations_seconds_count{cluster="shop", instance="a", result="TIMEOUT"}', values: 0+60x20}
      - {series: 'concord_backups_total{cluster="shop", instance="a", result="failed"}', values: 0+1x20}
    promql_expr_test:
      - expr: count(count by (alertname) (ALERTS{alertstate="firing"}))
        eval_time: 20m
        exp_samples: [{labels: "{}", value: 9}]

  - name: a problem of the work warns once it has lasted, even if it comes and goes
    interval: 1m
    input_series:
      - {series: 'concord_lock_problems{instance="once", kind="partition"}', values: 0 1 0+0x20}
      - {series: 'concord_lock_problems{instance="often", kind="partition"}', values: 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="ConcordWorkProblem", alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{instance="often"}', value: 1}]

  - name: a lost lock warns for ten minutes, even if it is the first sample of its name
    interval: 1m
    input_series:
      - {series: 'concord_lock_losses_total{instance="a", name="calm"}', values: 0+0x40}
      - {series: 'concord_lock_losses_total{instance="a", name="known"}', values: 0+0x19 1+0x20}
      - {series: 'concord_lock_losses_total{instance="a", name="new"}', values: _x20 1+0x20}
      # An old loss, and scrapes that fail.
      - {series: 'concord_lock_losses_total{instance="a", name="old"}', values: 1+0x7 stale _x4 1+0x27}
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
