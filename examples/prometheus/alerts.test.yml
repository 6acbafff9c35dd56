# promtool test rules alerts.test.yml
# Each alert stays silent while its condition is brief or mild, and fires later.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - series: 'up{job="tenure",instance="a"}'
        values: 1x5 0x20
      - series: 'up{job="other",instance="b"}'
        values: 0x25
    alert_rule_test:
      - {alertname: TenureMemberNotScraped, eval_time: 7m}
      - alertname: TenureMemberNotScraped
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: tenure, instance: a}
            exp_annotations:
              summary: "Prometheus cannot scrape a, so the other alerts omit it."

  - interval: 1m
    input_series:
      - series: 'tenure_ready{instance="a"}'
        values: 0 0 1x3 0x20
    alert_rule_test:
      - {alertname: TenureMemberNotReady, eval_time: 9m}
      - alertname: TenureMemberNotReady
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a is not ready. /health/ready gives the reason."

  - interval: 1m
    input_series:
      - series: 'tenure_members_unreachable{job="shop",instance="a"}'
        values: 0 1 0x3 1x20
      - series: 'tenure_members_unreachable{job="shop",instance="b"}'
        values: 0x5 1x20
    alert_rule_test:
      - {alertname: TenureMemberUnreachable, eval_time: 2m}
      - alertname: TenureMemberUnreachable
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations:
              summary: "A member is unreachable and has not been downed. It blocks convergence."

  - interval: 1m
    input_series:
      - series: 'tenure_pauses_total{instance="a"}'
        values: 0 10x9 30+20x10
      - series: 'tenure_pauses_total{instance="b"}'
        values: 0+2x21
    alert_rule_test:
      - {alertname: TenureMemberStalling, eval_time: 5m}
      - alertname: TenureMemberStalling
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a keeps stalling. It lacks CPU, or its code blocks the event loop."

  - interval: 1m
    input_series:
      - series: 'tenure_singleton_running{job="shop",instance="a",singleton="jobs"}'
        values: 1 1 0x20
      - series: 'tenure_singleton_running{job="shop",instance="b",singleton="jobs"}'
        values: 0 0 0 1x3 0x10
    alert_rule_test:
      - {alertname: TenureSingletonNotRunning, eval_time: 4m}
      - alertname: TenureSingletonNotRunning
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, singleton: jobs}
            exp_annotations:
              summary: "No member runs jobs. The dashboard gives the reason."

  - interval: 1m
    input_series:
      - series: 'tenure_singleton_failing{job="shop",instance="a",singleton="jobs"}'
        values: 0 1 0x7 1 1 0x10
      - series: 'tenure_singleton_failing{job="shop",instance="b",singleton="jobs"}'
        values: 0x11 1x10
    alert_rule_test:
      - {alertname: TenureSingletonFailing, eval_time: 4m}
      - alertname: TenureSingletonFailing
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, singleton: jobs}
            exp_annotations:
              summary: "jobs keeps failing or cannot restart. tenure status gives the reason."

  - interval: 1m
    input_series:
      - series: 'tenure_singleton_running{job="shop",instance="a",singleton="jobs"}'
        values: 1 1 0x3 1x10
      - series: 'tenure_singleton_running{job="shop",instance="b",singleton="jobs"}'
        values: 0 1x20
    alert_rule_test:
      - {alertname: TenureSingletonRunsTwice, eval_time: 2m}
      - alertname: TenureSingletonRunsTwice
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, singleton: jobs}
            exp_annotations:
              summary: "Several members run jobs, which suggests a split brain."

  - interval: 1m
    input_series:
      - series: 'tenure_contact_wanted{instance="a"}'
        values: 0x5 1x10
      - series: 'tenure_contact_held{instance="a"}'
        values: 0x15
    alert_rule_test:
      - {alertname: TenureContactLost, eval_time: 5m}
      - alertname: TenureContactLost
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "Singletons and entities are suspended on a."

  - interval: 1m
    input_series:
      - series: 'tenure_ask_timeouts_total{job="shop"}'
        values: 0+1x10 100+100x20
      - series: 'tenure_ask_duration_seconds_count{job="shop",route="local"}'
        values: 0+500x30
      - series: 'tenure_ask_duration_seconds_count{job="shop",route="remote"}'
        values: 0+500x30
    alert_rule_test:
      - {alertname: TenureAsksTimingOut, eval_time: 10m}
      - alertname: TenureAsksTimingOut
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations:
              summary: "More than 1 % of asks time out."

  - interval: 1m
    input_series:
      - series: 'tenure_ask_duration_seconds_bucket{job="shop",le="1.0"}'
        values: 0+100x15 1550+50x20
      - series: 'tenure_ask_duration_seconds_bucket{job="shop",le="2.5"}'
        values: 0+100x36
      - series: 'tenure_ask_duration_seconds_bucket{job="shop",le="+Inf"}'
        values: 0+100x36
    alert_rule_test:
      - {alertname: TenureAsksSlow, eval_time: 15m}
      - alertname: TenureAsksSlow
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations:
              summary: "More than 1 % of asks take longer than a second."

  - interval: 1m
    input_series:
      - series: 'tenure_saturation{instance="a",cause="database"}'
        values: 0 1 1 0x3 1x10
    alert_rule_test:
      - {alertname: TenureOverloaded, eval_time: 6m}
      - alertname: TenureOverloaded
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, cause: database}
            exp_annotations:
              summary: "a keeps refusing calls (database)."

  - interval: 1m
    input_series:
      - series: 'tenure_mailbox_depth_max{instance="a",kind="entity"}'
        values: 5000 5000 0x3 5000x10
    alert_rule_test:
      - {alertname: TenureMailboxBacklog, eval_time: 6m}
      - alertname: TenureMailboxBacklog
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, kind: entity}
            exp_annotations:
              summary: "A mailbox on a stays long. The dashboard names the actor."

  - interval: 1m
    input_series:
      - series: 'tenure_undelivered_messages_total{job="shop",reason="mailbox_full"}'
        values: 0+10x15 1000+1000x20
    alert_rule_test:
      - {alertname: TenureDeadLetters, eval_time: 15m}
      - alertname: TenureDeadLetters
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, reason: mailbox_full}
            exp_annotations:
              summary: "Messages keep becoming dead letters (mailbox_full)."

  - interval: 1m
    input_series:
      - series: 'tenure_failover_duration_seconds_count{job="shop"}'
        values: 0x2 1x5 2x10
      - series: 'tenure_failover_duration_seconds_bucket{job="shop",le="60.0"}'
        values: 0x2 1x16
    alert_rule_test:
      - {alertname: TenureFailoverSlow, eval_time: 7m}
      - alertname: TenureFailoverSlow
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations:
              summary: "A recent failover took longer than a minute."

  - interval: 1m
    input_series:
      - series: 'tenure_journal_went_back_total{instance="a"}'
        values: 0x4 3x90
    alert_rule_test:
      - {alertname: TenureJournalWentBack, eval_time: 4m}
      - alertname: TenureJournalWentBack
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "The journal has lost writes that it had confirmed to a."

  - interval: 1m
    input_series:
      - series: 'tenure_journal_available{instance="a"}'
        values: 1 0 1x3 0x10
    alert_rule_test:
      - {alertname: TenureJournalUnavailable, eval_time: 2m}
      - alertname: TenureJournalUnavailable
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "Persistent actors on a cannot commit. /journal gives the reason."

  - interval: 1m
    input_series:
      - series: 'tenure_login_refused{job="shop", instance="a"}'
        values: 0 1 0 1x3
    alert_rule_test:
      - {alertname: TenureLoginRefused, eval_time: 1m}
      - alertname: TenureLoginRefused
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, instance: a}
            exp_annotations:
              summary: "PostgreSQL refuses logins of a. tenure status gives the reason."

  - interval: 1m
    input_series:
      - series: 'tenure_journal_snapshot_age_seconds{job="shop", instance="a"}'
        values: 0+60x10 0x5
      - series: 'tenure_journal_snapshot_age_transactions{job="shop", instance="a"}'
        values: 0+900x10 0x5
      - series: 'tenure_journal_snapshot_age_seconds{job="idle", instance="b"}'
        values: 0+60x15
      - series: 'tenure_journal_snapshot_age_transactions{job="idle", instance="b"}'
        values: 3x15
    alert_rule_test:
      - {alertname: TenureJournalOldSnapshot, eval_time: 4m}
      - alertname: TenureJournalOldSnapshot
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations:
              summary: "An old snapshot in PostgreSQL slows down commits. The members' logs name its process."
      - {alertname: TenureJournalOldSnapshot, eval_time: 12m}

  - interval: 1m
    input_series:
      - series: 'tenure_projection_failing{job="bank", instance="a", projection="totals"}'
        values: 0 1 0x3 1x10
      - series: 'tenure_projection_failing{job="bank", instance="b", projection="totals"}'
        values: 0x16
    alert_rule_test:
      - {alertname: TenureProjectionFailing, eval_time: 4m}
      - alertname: TenureProjectionFailing
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, job: bank, projection: totals}
            exp_annotations:
              summary: "The projection totals keeps failing. Its host logs the error."

  - interval: 1m
    input_series:
      - series: 'tenure_projection_lag_seconds{job="bank", instance="a", projection="totals"}'
        values: 0 90 0x3 90x10
      - series: 'tenure_projection_lag_seconds{job="bank", instance="b", projection="totals"}'
        values: 0x16
    alert_rule_test:
      - {alertname: TenureProjectionBehind, eval_time: 4m}
      - alertname: TenureProjectionBehind
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, job: bank, projection: totals}
            exp_annotations:
              summary: "The projection totals is more than a minute behind."

  - interval: 1m
    input_series:
      - series: 'tenure_work_failing{instance="a", kind="job"}'
        values: 0 1 0x3 1x10
      - series: 'tenure_work_oldest_seconds{instance="a", kind="job"}'
        values: 900x15
      - series: 'tenure_work_oldest_seconds{instance="a", kind="outbox"}'
        values: 0x4 60+60x10
      - series: 'tenure_sql_calls_stuck{instance="a"}'
        values: 0 1 0x3 1x10
      - series: 'tenure_sql_calls_oldest_seconds{instance="b"}'
        values: 0x4 60+60x10
      - series: 'tenure_work_stalled{instance="a"}'
        values: 0 1 0x3 1x10
    alert_rule_test:
      - {alertname: TenureWorkFailing, eval_time: 7m}
      - {alertname: TenureOutboxBehind, eval_time: 7m}
      - {alertname: TenureSqlCallsWaiting, eval_time: 7m}
      - {alertname: TenureWorkStalled, eval_time: 7m}
      - alertname: TenureWorkFailing
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, kind: job}
            exp_annotations:
              summary: "Stored work of the kind job keeps failing on a."
      - alertname: TenureOutboxBehind
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, kind: outbox}
            exp_annotations:
              summary: "An outbox message on a has waited for more than five minutes."
      - alertname: TenureSqlCallsWaiting
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "Calls of SQL transactions wait in their table, as seen from a."
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              summary: "Calls of SQL transactions wait in their table, as seen from b."
      - alertname: TenureWorkStalled
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "Entities with due work do not start on a. Its log has the error."

  - interval: 1m
    input_series:
      - series: 'tenure_method_calls_total{job="shop",type="cart",method="pay",kind="command",outcome="ok"}'
        values: 0+100x30
      - series: 'tenure_method_calls_total{job="shop",type="cart",method="pay",kind="command",outcome="refused"}'
        values: 0+100x30
      - series: 'tenure_method_calls_total{job="shop",type="cart",method="pay",kind="command",outcome="failed"}'
        values: 0+1x15 65+50x14
      - series: 'tenure_method_calls_total{job="shop",type="cart",method="ship",kind="job",outcome="failed"}'
        values: 0+50x30
      - series: 'tenure_method_calls_total{job="shop",type="cart",method="show",kind="query",outcome="failed"}'
        values: 0x15 50+50x14
    alert_rule_test:
      - {alertname: TenureCommandsFailing, eval_time: 18m}
      - alertname: TenureCommandsFailing
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, type: cart, method: pay}
            exp_annotations:
              summary: "More than 1 % of the calls of cart.pay raise."
      - {alertname: TenureQueriesFailing, eval_time: 18m}
      - alertname: TenureQueriesFailing
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, type: cart, method: show}
            exp_annotations:
              summary: "More than 1 % of the calls of cart.show raise."

  - interval: 1m
    input_series:
      - series: 'tenure_jobs_gave_up_total{instance="a"}'
        values: 0x20 1x30
      - series: 'tenure_jobs_gave_up_total{instance="new"}'
        values: _x21 3x30
    alert_rule_test:
      - {alertname: TenureJobsFailed, eval_time: 19m}
      - {alertname: TenureJobsFailed, eval_time: 45m}
      - alertname: TenureJobsFailed
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "A job has used all its attempts on a."
          - exp_labels: {severity: warning, instance: new}
            exp_annotations:
              summary: "A job has used all its attempts on new."

  - interval: 1m
    input_series:
      - series: 'tenure_journal_failed_recoveries_total{instance="a"}'
        values: 0x20 1x30
      - series: 'tenure_journal_failed_recoveries_total{instance="new"}'
        values: _x21 3x30
    alert_rule_test:
      - {alertname: TenureRecoveriesFailing, eval_time: 19m}
      - {alertname: TenureRecoveriesFailing, eval_time: 45m}
      - alertname: TenureRecoveriesFailing
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "An actor on a cannot read its stored data, and does not start."
          - exp_labels: {severity: critical, instance: new}
            exp_annotations:
              summary: "An actor on new cannot read its stored data, and does not start."

  - interval: 1m
    input_series:
      - series: 'tenure_projection_row_errors_total{instance="a"}'
        values: 0x20 1x30
      - series: 'tenure_projection_row_errors_total{instance="new"}'
        values: _x21 3x30
    alert_rule_test:
      - {alertname: TenureTableRowsRefused, eval_time: 19m}
      - {alertname: TenureTableRowsRefused, eval_time: 45m}
      - alertname: TenureTableRowsRefused
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "A table on a cannot follow an entity. Its error column says why."
          - exp_labels: {severity: warning, instance: new}
            exp_annotations:
              summary: "A table on new cannot follow an entity. Its error column says why."

  - interval: 1m
    input_series:
      - series: 'tenure_job_step_seconds{instance="a"}'
        values: 0+60x10 0+60x20
    alert_rule_test:
      - {alertname: TenureJobStuck, eval_time: 25m}
      - alertname: TenureJobStuck
        eval_time: 28m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "A job on a has been in one step for more than 15 minutes."

  - interval: 1m
    input_series:
      - series: 'tenure_limit_stalled_seconds{instance="a", limit="mails"}'
        values: 0+60x10 0+60x20
    alert_rule_test:
      - {alertname: TenureLimitStalled, eval_time: 25m}
      - alertname: TenureLimitStalled
        eval_time: 28m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, limit: mails}
            exp_annotations:
              summary: "The limit mails has waiting steps, and has started none for 15 minutes."
