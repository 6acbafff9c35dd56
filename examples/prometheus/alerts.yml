# Alert rules for a tenure cluster. They expect one scrape job per cluster, and the target-down
# alert expects the job's name to contain "tenure". Adjust the thresholds to your service.
groups:
  - name: tenure
    rules:
      - alert: TenureMemberNotScraped
        expr: up{job=~".*tenure.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}, so the other alerts omit it."

      - alert: TenureMemberNotReady
        expr: tenure_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready. /health/ready gives the reason."

      - alert: TenureMemberUnreachable
        expr: max by (job) (tenure_members_unreachable) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A member is unreachable and has not been downed. It blocks convergence."

      - alert: TenureMemberStalling
        expr: rate(tenure_pauses_total[5m]) > 0.1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps stalling. It lacks CPU, or its code blocks the event loop."

      - alert: TenureSingletonNotRunning
        expr: sum by (job, singleton) (tenure_singleton_running) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No member runs {{ $labels.singleton }}. The dashboard gives the reason."

      - alert: TenureSingletonFailing
        # The range bridges a move, after which the next host needs time to see the failures repeat.
        expr: max by (job, singleton) (max_over_time(tenure_singleton_failing[1m])) == 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.singleton }} keeps failing or cannot restart. tenure status gives the reason."

      - alert: TenureSingletonRunsTwice
        # Members are scraped at different moments, so a hand-over can briefly look like this.
        expr: sum by (job, singleton) (tenure_singleton_running) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Several members run {{ $labels.singleton }}, which suggests a split brain."

      - alert: TenureContactLost
        expr: tenure_contact_wanted == 1 and tenure_contact_held == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Singletons and entities are suspended on {{ $labels.instance }}."

      - alert: TenureAsksTimingOut
        expr: >
          sum by (job) (rate(tenure_ask_timeouts_total[5m]))
          / sum by (job) (rate(tenure_ask_duration_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of asks time out."

      - alert: TenureAsksSlow
        expr: >
          histogram_quantile(0.99, sum by (job, le) (rate(tenure_ask_duration_seconds_bucket[5m])))
          > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of asks take longer than a second."

      - alert: TenureOverloaded
        expr: avg_over_time(tenure_saturation[5m]) > 0.9
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps refusing calls ({{ $labels.cause }})."

      - alert: TenureMailboxBacklog
        expr: tenure_mailbox_depth_max > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A mailbox on {{ $labels.instance }} stays long. The dashboard names the actor."

      - alert: TenureDeadLetters
        expr: sum by (job, reason) (rate(tenure_undelivered_messages_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Messages keep becoming dead letters ({{ $labels.reason }})."

      - alert: TenureFailoverSlow
        expr: >
          sum by (job) (increase(tenure_failover_duration_seconds_count[15m]))
          > sum by (job) (increase(tenure_failover_duration_seconds_bucket{le=~"60(\\.0)?"}[15m]))
        labels: {severity: warning}
        annotations:
          summary: "A recent failover took longer than a minute."

      - alert: TenureJournalWentBack
        expr: increase(tenure_journal_went_back_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The journal has lost writes that it had confirmed to {{ $labels.instance }}."

      - alert: TenureJournalUnavailable
        expr: tenure_journal_available == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Persistent actors on {{ $labels.instance }} cannot commit. /journal gives the reason."

      - alert: TenureLoginRefused
        expr: tenure_login_refused == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "PostgreSQL refuses logins of {{ $labels.instance }}. tenure status gives the reason."

      - alert: TenureJournalOldSnapshot
        expr: >
          max by (job) (tenure_journal_snapshot_age_seconds) > 300
          and max by (job) (tenure_journal_snapshot_age_transactions) > 1000
        labels: {severity: warning}
        annotations:
          summary: "An old snapshot in PostgreSQL slows down commits. The members' logs name its process."

      - alert: TenureProjectionFailing
        expr: max by (job, projection) (tenure_projection_failing) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The projection {{ $labels.projection }} keeps failing. Its host logs the error."

      - alert: TenureProjectionBehind
        expr: max by (job, projection) (tenure_projection_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The projection {{ $labels.projection }} is more than a minute behind."

      - alert: TenureWorkFailing
        expr: tenure_work_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Stored work of the kind {{ $labels.kind }} keeps failing on {{ $labels.instance }}."

      - alert: TenureOutboxBehind
        expr: tenure_work_oldest_seconds{kind="outbox"} > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "An outbox message on {{ $labels.instance }} has waited for more than five minutes."

      - alert: TenureSqlCallsWaiting
        expr: tenure_sql_calls_stuck > 0 or tenure_sql_calls_oldest_seconds > 300
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Calls of SQL transactions wait in their table, as seen from {{ $labels.instance }}."

      - alert: TenureWorkStalled
        expr: tenure_work_stalled > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Entities with due work do not start on {{ $labels.instance }}. Its log has the error."

      - alert: TenureCommandsFailing
        # A DomainError has the outcome "refused", so it does not count.
        expr: >
          sum by (job, type, method) (rate(tenure_method_calls_total{kind="command",outcome="failed"}[5m]))
          / sum by (job, type, method) (rate(tenure_method_calls_total{kind="command"}[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of the calls of {{ $labels.type }}.{{ $labels.method }} raise."

      - alert: TenureQueriesFailing
        expr: >
          sum by (job, type, method) (rate(tenure_method_calls_total{kind="query",outcome="failed"}[5m]))
          / sum by (job, type, method) (rate(tenure_method_calls_total{kind="query"}[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of the calls of {{ $labels.type }}.{{ $labels.method }} raise."

      # In the next three, the second term catches what a member counts before its first scrape.
      - alert: TenureJobsFailed
        expr: >
          increase(tenure_jobs_gave_up_total[15m]) > 0
          or (tenure_jobs_gave_up_total > 0 unless last_over_time(tenure_jobs_gave_up_total[1d] offset 15m))
        labels: {severity: warning}
        annotations:
          summary: "A job has used all its attempts on {{ $labels.instance }}."

      - alert: TenureRecoveriesFailing
        expr: >
          increase(tenure_journal_failed_recoveries_total[15m]) > 0
          or (tenure_journal_failed_recoveries_total > 0
          unless last_over_time(tenure_journal_failed_recoveries_total[1d] offset 15m))
        labels: {severity: critical}
        annotations:
          summary: "An actor on {{ $labels.instance }} cannot read its stored data, and does not start."

      - alert: TenureTableRowsRefused
        expr: >
          increase(tenure_projection_row_errors_total[15m]) > 0
          or (tenure_projection_row_errors_total > 0
          unless last_over_time(tenure_projection_row_errors_total[1d] offset 15m))
        labels: {severity: warning}
        annotations:
          summary: "A table on {{ $labels.instance }} cannot follow an entity. Its error column says why."

      - alert: TenureJobStuck
        # The time in run.sleep, run.wait and run.result does not count.
        expr: tenure_job_step_seconds > 900
        labels: {severity: warning}
        annotations:
          summary: "A job on {{ $labels.instance }} has been in one step for more than 15 minutes."

      - alert: TenureLimitStalled
        # A pause counts too. Raise the threshold if a limited step may take longer.
        expr: tenure_limit_stalled_seconds > 900
        labels: {severity: warning}
        annotations:
          summary: "The limit {{ $labels.limit }} has waiting steps, and has started none for 15 minutes."
