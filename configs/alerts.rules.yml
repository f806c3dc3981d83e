# Prometheus alert rules for a jindou node. The node also evaluates the same rules
# itself, except for JindouNodeDown. Its log and the `alerts` command of jindou-shell
# use the same names. docs/operate/monitoring.md says what to do about each alert.
#
# Rules about a momentary state use its median over a minute. `for` alone would never
# fire for a state that comes and goes.
#
# At a scrape interval of one minute, the range [1m] holds too few samples. The part
# after `or` then uses the last samples, so the rules work with intervals up to 90 s.
#
# The metrics after `unless` with "service" in their names leave out what one user can
# cause.
#
# Generated from actors/inspection/alerts/alerts.def by "make docs".
groups:
  - name: jindou
    rules:
      - alert: JindouNodeDown
        expr: >-
          up{job=~".*jindou.*"} == 0
          or (up == 0
          and on (job, instance) last_over_time(jindou_build_info[1d]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }}: the node is down or Prometheus cannot reach it
      - alert: JindouEventsSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, pool, event, le)
          (rate(jindou_event_duration_seconds_bucket[1m])
          or irate(jindou_event_duration_seconds_bucket[3m]))) >
          100 / 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.pool }} {{ $labels.event }} on {{ $labels.instance }}: P99
            latency is {{ $value | humanizeDuration }}, above 100 ms
      - alert: JindouQueueFull
        expr: >-
          label_replace(increase(jindou_user_queue_full_total[1m])
          or 60 * irate(jindou_user_queue_full_total[3m]), "pool", "user", "", "")
          > 10
          or label_replace(increase(jindou_channel_queue_full_total[1m])
          or 60 * irate(jindou_channel_queue_full_total[3m]), "pool", "channel",
          "", "") > 10
          or label_replace(increase(jindou_pusher_queue_full_total[1m])
          or 60 * irate(jindou_pusher_queue_full_total[3m]), "pool", "pusher", "",
          "") > 10
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.pool }} on {{ $labels.instance }}: {{ $value | humanize }}
            batches found a full queue within a minute, more than 10
      - alert: JindouQueueFilling
        expr: >-
          jindou_queue_longest > 80 / 100 * jindou_queue_limit
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.pool }} on {{ $labels.instance }}: a queue holds
            {{ $value | humanize }} entries, more than 80 % of its limit
      - alert: JindouHandlerErrors
        expr: >-
          (rate(jindou_handler_errors_total[1m])
          or irate(jindou_handler_errors_total[3m])) > 1 / 100 *
          (rate(jindou_handler_events_total[1m])
          or irate(jindou_handler_events_total[3m]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.pool }} {{ $labels.event }} {{ $labels.handler }} on
            {{ $labels.instance }}: more than 1 % of its events fail
      - alert: JindouRateDropped
        expr: >-
          sum by (instance, pool) (rate(jindou_event_duration_seconds_count[1m])
          or irate(jindou_event_duration_seconds_count[3m])) < 50 / 100 *
          (sum by (instance, pool) (rate(jindou_event_duration_seconds_count[10m]
          offset 1m)) > 10)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.pool }} on {{ $labels.instance }}: {{ $value | humanize }}
            events/s, less than 50 % of the rate of the previous 10 minutes
      - alert: JindouMessagesDamaged
        expr: >-
          jindou_messages_damaged > 0
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }}: corrupt messages: {{ $value }}. See the node's
            log.
      - alert: JindouDiskHanging
        expr: >-
          jindou_store_hanging_seconds > 0
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }}: a write to the store does not finish
      - alert: JindouPartHanging
        expr: >-
          jindou_part_hanging_seconds >= 30
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }}: {{ $labels.part }} makes no progress
      - alert: JindouCertificateExpiring
        expr: >-
          jindou_certificate_end_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: a certificate in {{ $labels.option }} expires
            within 14 days, or has expired
      - alert: JindouBackupMissing
        expr: >-
          jindou_backup_missing > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: a scheduled backup failed or is suspect,
            corrupt, gone or overdue
      - alert: JindouBackupCommandFailed
        expr: >-
          jindou_backup_command_failed > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the command after a backup has failed
      - alert: JindouBackupConflict
        expr: >-
          jindou_backup_conflict == 1
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the backups have a history that the node
            lacks
      - alert: JindouOffsiteFailing
        expr: >-
          jindou_offsite_failing == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the off-site copy fails
      - alert: JindouOffsiteDamaged
        expr: >-
          jindou_offsite_damaged == 1
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the off-site copy has lost an object
      - alert: JindouOffsiteBehind
        expr: >-
          jindou_offsite_lag_seconds > 15 * 60
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the off-site copy lags by more than 15
            minutes
      - alert: JindouOffsiteHistoryOld
        expr: >-
          jindou_offsite_history_age_seconds > 16 * 86400
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: an off-site history is more than 16
            days old
      - alert: JindouOffsiteMemberGone
        expr: >-
          jindou_offsite_member_gone > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: no member writes the off-site copy
      - alert: JindouDiskFilling
        expr: >-
          (jindou_store_available_bytes
          or jindou_store_free_bytes) < jindou_store_free_threshold_bytes
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the disk of the store is nearly full
      - alert: JindouFilesFull
        expr: >-
          jindou_files_full > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: uploads are rejected for lack of disk space
      - alert: JindouFilesMissing
        expr: >-
          jindou_files_missing > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: files are missing or damaged, and a backup has
            them
      - alert: JindouFilesLost
        expr: >-
          jindou_files_newly_lost > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: files are missing or damaged, and no backup has
            them
      - alert: JindouFileDeletionOff
        expr: >-
          jindou_file_deletions_waiting > 0
          and ignoring (reason)
          jindou_file_deletion_paused{reason="no_delete_url"} > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: files stay in the bucket, because
            files.delete-url is empty
      - alert: JindouFileDeletionPaused
        expr: >-
          jindou_file_deletion_paused{reason="restore"} > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the deletion of files is paused after a restore
      - alert: JindouFileDeletionStuck
        expr: >-
          jindou_file_deletion_oldest_seconds >= 24 * 3600
          unless ignoring (reason) jindou_file_deletion_paused{reason!="operator"}
          > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the deletion of a file has waited for
            24 hours
      - alert: JindouReportsWaiting
        expr: >-
          jindou_reports_oldest_seconds >= 12 * 3600
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: a report has been open for 12 hours
      - alert: JindouPushFailing
        expr: >-
          jindou_push_failing_seconds >= 5 * 60
          unless jindou_push_service_failing_seconds < 5 * 60
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: all pushes to {{ $labels.provider }} have failed
            for 5 minutes
      - alert: JindouPushLate
        expr: >-
          jindou_push_late_seconds >= 30
          unless jindou_push_service_late_seconds < 30
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: pushes are late, and wait for
            {{ $labels.waits_for }}
      - alert: JindouThreadBusy
        expr: >-
          jindou_busy_ratio{part!="log-writer"} > 90 / 100
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: {{ $labels.part }} is busy for more than
            90 % of the time
      - alert: JindouServiceFailed
        expr: >-
          jindou_service_failed_recently > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the background service {{ $labels.name }} has
            failed
      - alert: JindouServiceStuck
        expr: >-
          jindou_service_stuck > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the background service {{ $labels.name }} is
            stuck
      - alert: JindouRetentionHeld
        expr: >-
          (quantile_over_time(0.5, jindou_retention_held_groups[1m])
          or jindou_retention_held_groups) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: retention is waiting for a member, webhook or
            clock
      - alert: JindouErasureBlocked
        expr: >-
          jindou_erasure_blocked > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: an erasure cannot finish. The cause is
            {{ $labels.cause }}
      - alert: JindouWebhookLagging
        expr: >-
          jindou_webhook_lag_seconds > 60
          unless jindou_webhook_service_lag_seconds <= 60
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.event }} on {{ $labels.instance }}: webhook delivery is
            {{ $value | humanizeDuration }} behind, more than 60 s
      - alert: JindouWebhookLosing
        expr: >-
          ((increase(jindou_webhook_notify_dropped_total[1m])
          or 60 * irate(jindou_webhook_notify_dropped_total[3m]))
          + (increase(jindou_webhook_offline_dropped_total[1m])
          or 60 * irate(jindou_webhook_offline_dropped_total[3m]))
          + (increase(jindou_webhook_status_dropped_total[1m])
          or 60 * irate(jindou_webhook_status_dropped_total[3m]))
          + (increase(jindou_sends_unjudged_total[1m])
          or 60 * irate(jindou_sends_unjudged_total[3m])) > 0
          or (increase(jindou_webhook_unread_dropped_total[1m])
          or 60 * irate(jindou_webhook_unread_dropped_total[3m])) > 0)
          unless (increase(jindou_webhook_notify_dropped_total[1m])
          or irate(jindou_webhook_notify_dropped_total[3m]))
          + (increase(jindou_webhook_service_losses_total[1m])
          or irate(jindou_webhook_service_losses_total[3m])) == 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: {{ $value | humanize }} webhook events or veto
            results were lost within a minute
      - alert: JindouWebhookSkipped
        expr: >-
          jindou_webhook_skipped_messages > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: msg.notify has skipped {{ $value }} messages
      - alert: JindouMemberMissing
        expr: >-
          (quantile_over_time(0.5, jindou_cluster_incomplete[1m])
          or jindou_cluster_incomplete) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: a cluster member is missing. See /readyz.
      - alert: JindouMemberUnstable
        expr: >-
          increase(jindou_member_outages_total[5m]) > 3 - 0.5
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: node {{ $labels.member }} stopped responding at
            least 3 times in 5 minutes
      - alert: JindouMemberJobStuck
        expr: >-
          (quantile_over_time(0.5, jindou_member_job_stuck[1m])
          or jindou_member_job_stuck) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the member change or rebuild of node
            {{ $labels.member }} is stuck. Run `member list`.
      - alert: JindouUpgradeNotFinalized
        expr: >-
          jindou_upgrade_due > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the upgrade is not finalized. Run `upgrade
            status`.
      - alert: JindouGroupsLeaderless
        expr: >-
          (quantile_over_time(0.5, jindou_raft_groups_leaderless[1m])
          or jindou_raft_groups_leaderless) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }}: some Raft groups have no leader
      - alert: JindouNodeLagging
        expr: >-
          (quantile_over_time(0.5, jindou_raft_lag_entries[1m])
          or jindou_raft_lag_entries) > 100000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: over 100000 committed entries are not
            applied
      - alert: JindouReplicasDiffer
        expr: >-
          jindou_raft_digests_differing_total > 0
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }}: replicas have reached different states
      - alert: JindouJwtFetchFailing
        expr: >-
          jindou_jwt_key_fetches_failing >= 3
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the last {{ $value }} fetches of the JWT key set
            have failed
      - alert: JindouJwtKeysDiffer
        expr: >-
          jindou_cluster_jwt_keys_differ{option!="jwt.jwks-url"} > 0
          or
          min_over_time(jindou_cluster_jwt_keys_differ{option="jwt.jwks-url"}[10m])
          > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: another member has other keys from
            {{ $labels.option }}
      - alert: JindouOptionsDiffer
        expr: >-
          jindou_cluster_option_differs > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: another member has a different
            {{ $labels.option }}
      - alert: JindouClockOffset
        expr: >-
          abs(jindou_clock_offset_seconds) > 1
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the clock of node {{ $labels.member }} is off by
            {{ $value | humanizeDuration }}
      - alert: JindouClockAhead
        expr: >-
          (quantile_over_time(0.5, jindou_clock_ahead[1m])
          or jindou_clock_ahead) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }}: the clock is over an hour ahead of other members
