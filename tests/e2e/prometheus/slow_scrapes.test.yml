# Checks that every alert rule fires at Prometheus's default intervals. The samples
# are 61 s apart, because real scrapes do not fall on both ends of a range.
rule_files: [../../../configs/alerts.rules.yml]
evaluation_interval: 1m
tests:
  - name: everything is wrong
    interval: 61s
    input_series:
      - series: up{job="jindou",instance="n2"}
        values: 0x20
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="OnSend",le="0.1"}
        values: 0+950x20
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="OnSend",le="0.2"}
        values: 0+1000x20
      - series: jindou_event_duration_seconds_bucket{instance="n1",pool="user",event="OnSend",le="+Inf"}
        values: 0+1000x20
      - series: jindou_event_duration_seconds_count{instance="n1",pool="user",event="OnSend"}
        values: 0+6000x12 72600+600x7
      - series: jindou_user_queue_full_total{instance="n1"}
        values: 0+20x20
      - series: jindou_handler_events_total{instance="n1"}
        values: 0+100x20
      - series: jindou_handler_errors_total{instance="n1"}
        values: 0+2x20
      - series: jindou_queue_longest{instance="n1"}
        values: 801x20
      - series: jindou_queue_limit{instance="n1"}
        values: 1000x20
      - series: jindou_store_hanging_seconds{instance="n1"}
        values: 5x20
      - series: jindou_part_hanging_seconds{instance="n1"}
        values: 30x20
      - series: jindou_certificate_end_timestamp_seconds{instance="n1"}
        values: 1x20
      - series: jindou_cluster_option_differs{instance="n1"}
        values: 1x20
      - series: jindou_jwt_key_fetches_failing{instance="n1"}
        values: 3x20
      - series: jindou_cluster_jwt_keys_differ{instance="n1",option="jwt.jwks-url"}
        values: 1x20
      - series: jindou_backup_missing{instance="n1"}
        values: 1x20
      - series: jindou_backup_command_failed{instance="n1"}
        values: 1x20
      - series: jindou_backup_conflict{instance="n1"}
        values: 1x20
      - series: jindou_offsite_failing{instance="n1"}
        values: 1x20
      - series: jindou_offsite_damaged{instance="n1"}
        values: 1x20
      - series: jindou_offsite_lag_seconds{instance="n1"}
        values: 901x20
      - series: jindou_offsite_history_age_seconds{instance="n1"}
        values: 1382401x20
      - series: jindou_offsite_member_gone{instance="n1"}
        values: 1x20
      - series: jindou_store_free_bytes{instance="n1"}
        values: 1x20
      - series: jindou_store_free_threshold_bytes{instance="n1"}
        values: 2x20
      - series: jindou_erasure_blocked{instance="n1", cause="reader"}
        values: 1x20
      - series: jindou_retention_held_groups{instance="n1"}
        values: 1x20
      - series: jindou_files_missing{instance="n1"}
        values: 1x20
      - series: jindou_files_newly_lost{instance="n1"}
        values: 1x20
      - series: jindou_files_full{instance="n1"}
        values: 1x20
      - series: jindou_file_deletion_oldest_seconds{instance="n1"}
        values: 86400x20
      - series: jindou_file_deletions_waiting{instance="n2"}
        values: 1x20
      - series: jindou_file_deletion_paused{instance="n2",reason="no_delete_url"}
        values: 1x20
      - series: jindou_file_deletion_paused{instance="n3",reason="restore"}
        values: 1x20
      - series: jindou_reports_oldest_seconds{instance="n1"}
        values: 43200x20
      - series: jindou_push_late_seconds{instance="n1",waits_for="apns"}
        values: 30x20
      - series: jindou_busy_ratio{instance="n1",part="applier"}
        values: 1x20
      - series: jindou_push_failing_seconds{instance="n1",provider="apns"}
        values: 300x20
      - series: jindou_service_failed_recently{instance="n1",name="search"}
        values: 1x20
      - series: jindou_service_stuck{instance="n1",name="search"}
        values: 1x20
      - series: jindou_messages_damaged{instance="n1"}
        values: 1x20
      - series: jindou_cluster_incomplete{instance="n1"}
        values: 1x20
      - series: jindou_member_outages_total{instance="n1"}
        values: 0+1x20
      - series: jindou_member_job_stuck{instance="n1"}
        values: 1x20
      - series: jindou_upgrade_due{instance="n1"}
        values: 1x20
      - series: jindou_raft_groups_leaderless{instance="n1"}
        values: 1x20
      - series: jindou_raft_lag_entries{instance="n1"}
        values: 100001x20
      - series: jindou_raft_digests_differing_total{instance="n1"}
        values: 1x20
      - series: jindou_clock_offset_seconds{instance="n1"}
        values: 3x20
      - series: jindou_clock_ahead{instance="n1"}
        values: 1x20
      - series: jindou_webhook_skipped_messages{instance="n1"}
        values: 1x20
      - series: jindou_webhook_lag_seconds{instance="n1"}
        values: 61x20
      - series: jindou_webhook_notify_dropped_total{instance="n1"}
        values: 0x20
      - series: jindou_webhook_offline_dropped_total{instance="n1"}
        values: 0+1x20
      - series: jindou_webhook_status_dropped_total{instance="n1"}
        values: 0x20
      - series: jindou_sends_unjudged_total{instance="n1"}
        values: 0x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="JindouNodeDown"}', value: 1}
          - {labels: '{alertname="JindouEventsSlow"}', value: 1}
          - {labels: '{alertname="JindouQueueFull"}', value: 1}
          - {labels: '{alertname="JindouHandlerErrors"}', value: 1}
          - {labels: '{alertname="JindouRateDropped"}', value: 1}
          - {labels: '{alertname="JindouQueueFilling"}', value: 1}
          - {labels: '{alertname="JindouDiskHanging"}', value: 1}
          - {labels: '{alertname="JindouPartHanging"}', value: 1}
          - {labels: '{alertname="JindouCertificateExpiring"}', value: 1}
          - {labels: '{alertname="JindouOptionsDiffer"}', value: 1}
          - {labels: '{alertname="JindouJwtFetchFailing"}', value: 1}
          - {labels: '{alertname="JindouJwtKeysDiffer"}', value: 1}
          - {labels: '{alertname="JindouBackupMissing"}', value: 1}
          - {labels: '{alertname="JindouBackupCommandFailed"}', value: 1}
          - {labels: '{alertname="JindouBackupConflict"}', value: 1}
          - {labels: '{alertname="JindouOffsiteFailing"}', value: 1}
          - {labels: '{alertname="JindouOffsiteDamaged"}', value: 1}
          - {labels: '{alertname="JindouOffsiteBehind"}', value: 1}
          - {labels: '{alertname="JindouOffsiteHistoryOld"}', value: 1}
          - {labels: '{alertname="JindouOffsiteMemberGone"}', value: 1}
          - {labels: '{alertname="JindouDiskFilling"}', value: 1}
          - {labels: '{alertname="JindouRetentionHeld"}', value: 1}
          - {labels: '{alertname="JindouErasureBlocked"}', value: 1}
          - {labels: '{alertname="JindouFilesFull"}', value: 1}
          - {labels: '{alertname="JindouFilesMissing"}', value: 1}
          - {labels: '{alertname="JindouFilesLost"}', value: 1}
          - {labels: '{alertname="JindouFileDeletionOff"}', value: 1}
          - {labels: '{alertname="JindouFileDeletionPaused"}', value: 1}
          - {labels: '{alertname="JindouFileDeletionStuck"}', value: 1}
          - {labels: '{alertname="JindouReportsWaiting"}', value: 1}
          - {labels: '{alertname="JindouPushFailing"}', value: 1}
          - {labels: '{alertname="JindouPushLate"}', value: 1}
          - {labels: '{alertname="JindouThreadBusy"}', value: 1}
          - {labels: '{alertname="JindouServiceFailed"}', value: 1}
          - {labels: '{alertname="JindouServiceStuck"}', value: 1}
          - {labels: '{alertname="JindouMessagesDamaged"}', value: 1}
          - {labels: '{alertname="JindouMemberMissing"}', value: 1}
          - {labels: '{alertname="JindouMemberUnstable"}', value: 1}
          - {labels: '{alertname="JindouMemberJobStuck"}', value: 1}
          - {labels: '{alertname="JindouUpgradeNotFinalized"}', value: 1}
          - {labels: '{alertname="JindouGroupsLeaderless"}', value: 1}
          - {labels: '{alertname="JindouNodeLagging"}', value: 1}
          - {labels: '{alertname="JindouReplicasDiffer"}', value: 1}
          - {labels: '{alertname="JindouClockOffset"}', value: 1}
          - {labels: '{alertname="JindouClockAhead"}', value: 1}
          - {labels: '{alertname="JindouWebhookLagging"}', value: 1}
          - {labels: '{alertname="JindouWebhookLosing"}', value: 1}
          - {labels: '{alertname="JindouWebhookSkipped"}', value: 1}
