# Checks that each alert rule fires in its intended situation, and not in a
# milder one. Run it with:
# promtool test rules alerts.test.yml
rule_files: [../../../configs/alerts.rules.yml]
evaluation_interval: 15s
tests:
  - name: events that take more than 100 ms
    interval: 15s
    input_series:
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="OnSend",le="0.1"}
        values: 0+950x40
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="OnSend",le="0.2"}
        values: 0+1000x40
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="OnSend",le="+Inf"}
        values: 0+1000x40
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="Ping",le="0.1"}
        values: 0+995x40
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="Ping",le="+Inf"}
        values: 0+1000x40
    alert_rule_test:
      - alertname: JindouEventsSlow
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, pool: user, event: OnSend}
            exp_annotations:
              summary: "user OnSend on n1: P99 latency is 180ms, above 100 ms"

  - name: full queues
    interval: 15s
    input_series:
      - series: jindou_user_queue_full_total{instance="n1"}
        values: 0+2x40
      - series: jindou_channel_queue_full_total{instance="n1"}
        values: 0+5x40
      - series: jindou_pusher_queue_full_total{instance="n1"}
        values: 0x40
    alert_rule_test:
      - alertname: JindouQueueFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1, pool: channel}
            exp_annotations:
              summary: "channel on n1: 20 batches found a full queue within a minute, more than 10"

  - name: handlers that fail
    interval: 15s
    input_series:
      - series: jindou_handler_events_total{instance="n1",pool="channel",event="Distribute",handler="view"}
        values: 0+100x40
      - series: jindou_handler_errors_total{instance="n1",pool="channel",event="Distribute",handler="view"}
        values: 0+2x40
      - series: jindou_handler_events_total{instance="n1",pool="channel",event="Distribute",handler="store"}
        values: 0+100x40
      - series: jindou_handler_errors_total{instance="n1",pool="channel",event="Distribute",handler="store"}
        values: 0+1x40
    alert_rule_test:
      - alertname: JindouHandlerErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1, pool: channel, event: Distribute, handler: view}
            exp_annotations:
              summary: "channel Distribute view on n1: more than 1 % of its events fail"

  - name: a rate that drops, where there was one
    interval: 15s
    input_series:
      - series: jindou_event_duration_seconds_count{instance="n1",pool="user",event="OnSend"}
        values: 0+1500x60 90000+150x20
      - series: jindou_event_duration_seconds_count{instance="n2",pool="user",event="OnSend"}
        values: 0+90x60 5400+9x20
    alert_rule_test:
      - alertname: JindouRateDropped
        eval_time: 14m
        exp_alerts: []
      - alertname: JindouRateDropped
        eval_time: 18m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, pool: user}
            exp_annotations:
              summary: "user on n1: 10 events/s, less than 50 % of the rate of the previous 10 minutes"

  - name: a queue that fills
    interval: 15s
    input_series:
      - series: jindou_queue_longest{instance="n1",pool="channel"}
        values: 801x10
      - series: jindou_queue_limit{instance="n1",pool="channel"}
        values: 1000x10
      - series: jindou_queue_longest{instance="n1",pool="user"}
        values: 800x10
      - series: jindou_queue_limit{instance="n1",pool="user"}
        values: 1000x10
    alert_rule_test:
      - alertname: JindouQueueFilling
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, pool: channel}
            exp_annotations:
              summary: "channel on n1: a queue holds 801 entries, more than 80 % of its limit"

  - name: retention that waits
    interval: 15s
    input_series:
      - series: jindou_retention_held_groups{instance="n1"}
        values: 2x10
    alert_rule_test:
      - alertname: JindouRetentionHeld
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: retention is waiting for a member, webhook or clock"

  - name: an erasure that a reader blocks
    interval: 15s
    input_series:
      - series: jindou_erasure_blocked{instance="n1", cause="reader"}
        values: 1x10
      - series: jindou_erasure_blocked{instance="n1", cause="disk_full"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouErasureBlocked
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, cause: reader}
            exp_annotations:
              summary: "n1: an erasure cannot finish. The cause is reader"

  - name: a disk that fills, and a failed backup command
    interval: 15s
    input_series:
      - series: jindou_store_free_bytes{instance="n1"}
        values: 1100-25x20
      - series: jindou_store_free_threshold_bytes{instance="n1"}
        values: 1000x20
      - series: jindou_backup_command_failed{instance="n1"}
        values: 0x5 1x15
    alert_rule_test:
      - alertname: JindouDiskFilling
        eval_time: 2m
        exp_alerts: []
      - alertname: JindouDiskFilling
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the disk of the store is nearly full"
      - alertname: JindouBackupCommandFailed
        eval_time: 1m
        exp_alerts: []
      - alertname: JindouBackupCommandFailed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the command after a backup has failed"

  - name: a second node writes the backups
    interval: 15s
    input_series:
      - series: jindou_backup_conflict{instance="n1"}
        values: 0x4 1x15
    alert_rule_test:
      - alertname: JindouBackupConflict
        eval_time: 1m
        exp_alerts: []
      - alertname: JindouBackupConflict
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the backups have a history that the node lacks"

  - name: the off-site copy loses an object, and its repair fails
    interval: 15s
    input_series:
      - series: jindou_offsite_damaged{instance="n1"}
        values: 0x4 1x15
      - series: jindou_offsite_failing{instance="n1"}
        values: 0x4 1x15
    alert_rule_test:
      - alertname: JindouOffsiteDamaged
        eval_time: 1m
        exp_alerts: []
      - alertname: JindouOffsiteDamaged
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the off-site copy has lost an object"
      - alertname: JindouOffsiteFailing
        eval_time: 2m
        exp_alerts: []
      - alertname: JindouOffsiteFailing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the off-site copy fails"

  - name: the off-site copy lags, and keeps an old history
    interval: 15s
    input_series:
      - series: jindou_offsite_lag_seconds{instance="n1"}
        values: 900x4 901x15
      - series: jindou_offsite_history_age_seconds{instance="n1"}
        values: 1382400x4 1382401x15
    alert_rule_test:
      - alertname: JindouOffsiteBehind
        eval_time: 1m
        exp_alerts: []
      - alertname: JindouOffsiteBehind
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the off-site copy lags by more than 15 minutes"
      - alertname: JindouOffsiteHistoryOld
        eval_time: 2m
        exp_alerts: []
      - alertname: JindouOffsiteHistoryOld
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: an off-site history is more than 16 days old"

  - name: a cluster whose only uploading member is gone
    interval: 15s
    input_series:
      - series: jindou_offsite_member_gone{instance="n1"}
        values: 0x4 1x15
    alert_rule_test:
      - alertname: JindouOffsiteMemberGone
        eval_time: 2m
        exp_alerts: []
      - alertname: JindouOffsiteMemberGone
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: no member writes the off-site copy"

  - name: each waiting deletion of a file has one alert
    interval: 15s
    input_series:
      - series: jindou_file_deletion_oldest_seconds{instance="n1"}
        values: 86400x10
      - series: jindou_file_deletion_paused{instance="n1",reason="operator"}
        values: 1x10
      - series: jindou_file_deletion_paused{instance="n1",reason="no_delete_url"}
        values: 0x10
      - series: jindou_file_deletions_waiting{instance="n1"}
        values: 1x10
      - series: jindou_file_deletion_oldest_seconds{instance="n2"}
        values: 86400x10
      - series: jindou_file_deletion_paused{instance="n2",reason="no_delete_url"}
        values: 1x10
      - series: jindou_file_deletions_waiting{instance="n2"}
        values: 1x10
      - series: jindou_file_deletion_paused{instance="n3",reason="no_delete_url"}
        values: 1x10
      - series: jindou_file_deletions_waiting{instance="n3"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouFileDeletionStuck
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the deletion of a file has waited for 24 hours"
      - alertname: JindouFileDeletionOff
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n2}
            exp_annotations:
              summary: "n2: files stay in the bucket, because files.delete-url is empty"

  - name: a report that waits
    interval: 15s
    input_series:
      - series: jindou_reports_oldest_seconds{instance="n1"}
        values: 43140+15x10
    alert_rule_test:
      - alertname: JindouReportsWaiting
        eval_time: 45s
        exp_alerts: []
      - alertname: JindouReportsWaiting
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: a report has been open for 12 hours"

  - name: a push provider that fails
    interval: 15s
    input_series:
      - series: jindou_push_failing_seconds{instance="n1",provider="apns"}
        values: 240+15x10
      - series: jindou_push_failing_seconds{instance="n1",provider="fcm"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouPushFailing
        eval_time: 45s
        exp_alerts: []
      - alertname: JindouPushFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, provider: apns}
            exp_annotations:
              summary: "n1: all pushes to apns have failed for 5 minutes"

  - name: late pushes and a full thread
    interval: 15s
    input_series:
      - series: jindou_push_late_seconds{instance="n1",waits_for="fcm"}
        values: 0+15x10
      - series: jindou_push_late_seconds{instance="n1",waits_for="node"}
        values: 29x10
      - series: jindou_busy_ratio{instance="n1",part="applier"}
        values: 0.95x10
      - series: jindou_busy_ratio{instance="n1",part="log-writer"}
        values: 1x10
      - series: jindou_busy_ratio{instance="n1",part="log-writer-cpu"}
        values: 0.3x10
    alert_rule_test:
      - alertname: JindouPushLate
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, waits_for: fcm}
            exp_annotations:
              summary: "n1: pushes are late, and wait for fcm"
      - alertname: JindouThreadBusy
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, part: applier}
            exp_annotations:
              summary: "n1: applier is busy for more than 90 % of the time"

  - name: a failed and a stuck service
    interval: 15s
    input_series:
      - series: jindou_service_failed_recently{instance="n1",name="marks"}
        values: 1x10
      - series: jindou_service_failed_recently{instance="n1",name="search"}
        values: 0x10
      - series: jindou_service_stuck{instance="n1",name="marks"}
        values: 0x10
      - series: jindou_service_stuck{instance="n1",name="search"}
        values: 1x10
    alert_rule_test:
      - alertname: JindouServiceFailed
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, name: marks}
            exp_annotations:
              summary: "n1: the background service marks has failed"
      - alertname: JindouServiceStuck
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, name: search}
            exp_annotations:
              summary: "n1: the background service search is stuck"

  - name: a damaged message
    interval: 15s
    input_series:
      - series: jindou_messages_damaged{instance="n1"}
        values: 2x10
      - series: jindou_messages_damaged{instance="n2"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouMessagesDamaged
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1}
            exp_annotations:
              summary: "n1: corrupt messages: 2. See the node's log."

  - name: a member with all that can be wrong in a cluster
    interval: 15s
    input_series:
      - series: jindou_cluster_incomplete{instance="n1"}
        values: 1x10
      - series: jindou_cluster_incomplete{instance="n2"}
        values: 0x10
      - series: jindou_raft_groups_leaderless{instance="n1"}
        values: 1x10
      - series: jindou_raft_groups_leaderless{instance="n2"}
        values: 0x10
      - series: jindou_raft_lag_entries{instance="n1"}
        values: 100001x10
      - series: jindou_raft_lag_entries{instance="n2"}
        values: 100000x10
      - series: jindou_raft_digests_differing_total{instance="n1"}
        values: 1x10
      - series: jindou_raft_digests_differing_total{instance="n2"}
        values: 0x10
      - series: jindou_clock_ahead{instance="n1"}
        values: 1x10
      - series: jindou_clock_ahead{instance="n2"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouMemberMissing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations: {summary: "n1: a cluster member is missing. See /readyz."}
      - alertname: JindouGroupsLeaderless
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1}
            exp_annotations: {summary: "n1: some Raft groups have no leader"}
      - alertname: JindouNodeLagging
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations: {summary: "n1: over 100000 committed entries are not applied"}
      - alertname: JindouReplicasDiffer
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1}
            exp_annotations: {summary: "n1: replicas have reached different states"}
      - alertname: JindouClockAhead
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations: {summary: "n1: the clock is over an hour ahead of other members"}

  - name: a clock that is a few seconds behind
    interval: 15s
    input_series:
      - series: jindou_clock_offset_seconds{instance="n1",member="2"}
        values: -3+0x10
      - series: jindou_clock_offset_seconds{instance="n1",member="3"}
        values: 1x10
    alert_rule_test:
      - alertname: JindouClockOffset
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, member: "2"}
            exp_annotations: {summary: "n1: the clock of node 2 is off by 3s"}

  - name: one applier hangs
    interval: 15s
    input_series:
      - series: jindou_part_hanging_seconds{instance="n1",part="applier"}
        values: 0x10
      - series: jindou_part_hanging_seconds{instance="n1",part="applier-2"}
        values: 30+15x10
    alert_rule_test:
      - alertname: JindouPartHanging
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1, part: applier-2}
            exp_annotations: {summary: "n1: applier-2 makes no progress"}

  - name: a hanging disk, a certificate that expires and an option that differs
    interval: 15s
    input_series:
      - series: jindou_store_hanging_seconds{instance="n1"}
        values: 7x10
      - series: jindou_store_hanging_seconds{instance="n2"}
        values: 0x10
      - series: jindou_certificate_end_timestamp_seconds{instance="n1",option="soon"}
        values: 1200000x10
      - series: jindou_certificate_end_timestamp_seconds{instance="n1",option="later"}
        values: 1300000x10
      - series: jindou_cluster_option_differs{instance="n1",option="search.on"}
        values: 1x10
      - series: jindou_cluster_option_differs{instance="n1",option="search.keys"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouDiskHanging
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, instance: n1}
            exp_annotations: {summary: "n1: a write to the store does not finish"}
      - alertname: JindouCertificateExpiring
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, option: soon}
            exp_annotations:
              summary: "n1: a certificate in soon expires within 14 days, or has expired"
      - alertname: JindouOptionsDiffer
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, option: search.on}
            exp_annotations: {summary: "n1: another member has a different search.on"}

  - name: failing fetches of the key set, and members with other keys
    interval: 15s
    input_series:
      - series: jindou_jwt_key_fetches_failing{instance="n1"}
        values: 3x20
      - series: jindou_jwt_key_fetches_failing{instance="n2"}
        values: 2x20
      - series: jindou_cluster_jwt_keys_differ{instance="n1",option="jwt.secret-file"}
        values: 0 1x60
      - series: jindou_cluster_jwt_keys_differ{instance="n2",option="jwt.jwks-url"}
        values: 0x20 1x60
    alert_rule_test:
      - alertname: JindouJwtFetchFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations: {summary: "n1: the last 3 fetches of the JWT key set have failed"}
      - alertname: JindouJwtKeysDiffer
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, option: jwt.secret-file}
            exp_annotations: {summary: "n1: another member has other keys from jwt.secret-file"}

  - name: an unstable member, a stuck job and an upgrade that is not finalized
    interval: 15s
    input_series:
      - series: jindou_cluster_incomplete{instance="n1"}
        values: 1 1 0 1 1 1 0 1 1 1 0 1 1
      - series: jindou_cluster_incomplete{instance="n2"}
        values: 0 0 1 0 0 0 1 0 0 0 1 0 0
      - series: jindou_member_outages_total{instance="n1",member="2"}
        values: 0x8 1x4 2x7
      - series: jindou_member_outages_total{instance="n1",member="3"}
        values: 0x8 1x4 2x4 3x2
      - series: jindou_member_job_stuck{instance="n1",member="2"}
        values: 0x10
      - series: jindou_member_job_stuck{instance="n1",member="3"}
        values: 1x10
      - series: jindou_upgrade_due{instance="n1"}
        values: 1x10
      - series: jindou_upgrade_due{instance="n2"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouMemberMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations: {summary: "n1: a cluster member is missing. See /readyz."}
      - alertname: JindouMemberUnstable
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, member: "3"}
            exp_annotations:
              summary: "n1: node 3 stopped responding at least 3 times in 5 minutes"
      - alertname: JindouMemberJobStuck
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, member: "3"}
            exp_annotations:
              summary: "n1: the member change or rebuild of node 3 is stuck. Run `member list`."
      - alertname: JindouUpgradeNotFinalized
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: the upgrade is not finalized. Run `upgrade status`."

  - name: a back end that lags and misses reports
    interval: 15s
    input_series:
      - series: jindou_webhook_lag_seconds{instance="n1",event="msg.notify"}
        values: 61x10
      - series: jindou_webhook_lag_seconds{instance="n1",event="msg.offline"}
        values: 60x10
      - series: jindou_webhook_notify_dropped_total{instance="n1"}
        values: 0x10
      - series: jindou_webhook_offline_dropped_total{instance="n1"}
        values: 0+1x10
      - series: jindou_webhook_status_dropped_total{instance="n1"}
        values: 7x10
      - series: jindou_webhook_unread_dropped_total{instance="n2"}
        values: 0+2x10
      - series: jindou_sends_unjudged_total{instance="n1"}
        values: 0x10
    alert_rule_test:
      - alertname: JindouWebhookLagging
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1, event: msg.notify}
            exp_annotations:
              summary: "msg.notify on n1: webhook delivery is 1m 1s behind, more than 60 s"
      - alertname: JindouWebhookLosing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: n1}
            exp_annotations:
              summary: "n1: 4 webhook events or veto results were lost within a minute"
          - exp_labels: {severity: warning, instance: n2}
            exp_annotations:
              summary: "n2: 8 webhook events or veto results were lost within a minute"

  - name: webhooks and pushes that fail for one user on n1, and for all on n2
    interval: 15s
    input_series:
      - series: jindou_webhook_lag_seconds{instance="n1",event="msg.unread"}
        values: 900x10
      - series: jindou_webhook_service_lag_seconds{instance="n1",event="msg.unread"}
        values: 0x10
      - series: jindou_push_failing_seconds{instance="n1",provider="webpush"}
        values: 900x10
      - series: jindou_push_service_failing_seconds{instance="n1",provider="webpush"}
        values: 0x10
      - series: jindou_push_late_seconds{instance="n1",waits_for="webpush"}
        values: 900x10
      - series: jindou_push_service_late_seconds{instance="n1",waits_for="webpush"}
        values: 0x10
      - series: jindou_webhook_notify_dropped_total{instance="n1"}
        values: 0x10
      - series: jindou_webhook_unread_dropped_total{instance="n1"}
        values: 0+1x10
      - series: jindou_webhook_service_losses_total{instance="n1"}
        values: 0x10
      - series: jindou_webhook_lag_seconds{instance="n2",event="msg.unread"}
        values: 900x10
      - series: jindou_webhook_service_lag_seconds{instance="n2",event="msg.unread"}
        values: 900x10
      - series: jindou_push_failing_seconds{instance="n2",provider="webpush"}
        values: 900x10
      - series: jindou_push_service_failing_seconds{instance="n2",provider="webpush"}
        values: 900x10
      - series: jindou_push_late_seconds{instance="n2",waits_for="webpush"}
        values: 900x10
      - series: jindou_push_service_late_seconds{instance="n2",waits_for="webpush"}
        values: 900x10
      - series: jindou_webhook_notify_dropped_total{instance="n2"}
        values: 0x10
      - series: jindou_webhook_unread_dropped_total{instance="n2"}
        values: 0+1x10
      - series: jindou_webhook_service_losses_total{instance="n2"}
        values: 0+1x10
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="n2"}', value: 4}

  - name: nodes that are down, beside other targets
    interval: 15s
    input_series:
      - series: up{job="jindou",instance="never"}
        values: 0x20
      - series: up{job="jindou",instance="restarted"}
        values: 1x17 0 0 0
      - series: up{job="pods",instance="n1"}
        values: 1x4 0x15
      - series: jindou_build_info{job="pods",instance="n1",version="0.3.0"}
        values: 1x4 stale
      - series: up{job="pods",instance="another-program"}
        values: 0x20
    alert_rule_test:
      - alertname: JindouNodeDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: jindou, instance: never}
            exp_annotations:
              summary: "never: the node is down or Prometheus cannot reach it"
          - exp_labels: {severity: critical, job: pods, instance: n1}
            exp_annotations:
              summary: "n1: the node is down or Prometheus cannot reach it"
