#include "configs/src/wukongim/v3/table.hpp"

#include "configs/src/wukongim/values.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>

namespace jindou::configs::wk::v3 {

namespace {

std::string opposite_of(const std::string& x) {
  return x == "true" ? "false" : "true";
}

/// v3 compresses from this number of uids on, and jindou above its option.
std::string most_plain_uids(const std::string& x) {
  return std::to_string(
    std::clamp<std::int64_t>(number_of(x).value_or(0) - 1, 1, 10'000'000));
}

std::string log_level_of(const std::string& x) {
  return lower_case(x) == "warning" ? "warn" : lower_case(x);
}

std::string log_format_of(const std::string& x) {
  return lower_case(x) == "json" ? "json" : "text";
}

constexpr counterpart all_counterparts[]{
  {"node.id", type::number, "node.id"},
  {"node.data_dir", type::string},
  {"cluster.id", type::string, "cluster.id"},
  {"cluster.nodes", type::list, "cluster.members"},
  {"cluster.listen_addr", type::string, "cluster.listen-addr", "",
   listen_address},
  {"cluster.seeds", type::list},
  {"api.listen_addr", type::string, "http.addr", "", listen_address},
  {"api.external_tcp_addr", type::string, "gateway.external-tcp-addr"},
  {"api.external_ws_addr", type::string, "gateway.external-ws-addr"},
  {"api.external_wss_addr", type::string, "gateway.external-wss-addr"},
  {"gateway.listeners", type::list},
  {"gateway.token_auth_on", type::boolean, "auth.token-auth-on"},
  {"message.person_whitelist_enabled", type::boolean,
   "auth.whitelist-off-of-person", "", opposite_of},
  {"message.system_uid", type::string},
  {"message.system_device_id", type::string},
  {"message.cmd_channel_suffix", type::string},
  {"channel.message_retention_max_age", type::duration, "retention.max-age"},
  {"channel.message_retention_physical_gc_enable", type::boolean},
  {"delivery.enable", type::boolean},
  {"webhook.http_addr", type::string, "webhook.http-addr"},
  {"webhook.secret", type::string, "webhook.secret-text"},
  {"webhook.focus_events", type::list, "webhook.focus-events"},
  {"webhook.msg_notify_batch_max_items", type::number,
   "webhook.msg-notify-event-count-per-push"},
  {"webhook.msg_notify_batch_max_wait", type::duration,
   "webhook.msg-notify-event-push-interval"},
  {"webhook.offline_uid_batch_size", type::number,
   "channel.subscriber-compress-of-count", "511", most_plain_uids},
  {"webhook.request_timeout", type::duration, "webhook.timeout"},
  {"webhook.before_send.enabled", type::boolean},
  {"webhook.before_send.http_addr", type::string, "webhook.before-send-addr"},
  {"webhook.before_send.secret", type::string, "webhook.before-send-secret"},
  {"webhook.before_send.timeout", type::duration,
   "webhook.before-send-timeout"},
  {"webhook.before_send.on_timeout", type::string,
   "webhook.before-send-on-timeout"},
  {"webhook.before_send.on_error", type::string,
   "webhook.before-send-on-error"},
  {"plugin.enable", type::boolean},
  {"plugin.dir", type::string},
  {"mqtt.enable", type::boolean},
  {"log.level", type::string, "log.level", "", log_level_of},
  {"log.format", type::string, "log.format", "", log_format_of},
  {"log.dir", type::string, "log.file", "", log_file_in},
};

constexpr remark_row all_remarks[]{
  {"cluster_join_token",
   "certificates protect the links between nodes. See cluster.tls-cert-file"},
  {"cluster_advertise_addr",
   "the nodes of a cluster use only the addresses in cluster.nodes"},
  {"cluster_initial_slot_count cluster_hash_slot_count cluster_slot_replica_n "
   "cluster_channel_replica_n channel_migration_*",
   "every node of a cluster stores all data"},
  {"manager_*",
   "jindou has its own web console, at monitor.addr. It has no users. Log in "
   "with look.secret or operate.secret"},
  {"bench_* top_* diagnostics_* observability_debug_api_enable",
   "jindou has no /bench, /top or /debug. See jindou-bench and jindou-shell"},
  {"observability_metrics_enable prometheus_*",
   "/metrics is always on, and the node starts no Prometheus"},
  {"plugin_*", "jindou has no plugins"},
  {"mqtt_*", "jindou has no MQTT"},
  {"webhook_retry_max_attempts",
   "a failed webhook is retried for longer. See webhook.retry-time and "
   "webhook.refusals-max"},
  {"log_max_* log_compress log_console",
   "the node also logs to standard error, and rotates its file by "
   "log.file-bytes-max and log.files-max"},
  {"cluster_start_timeout cluster_slot_* cluster_channel_* "
   "cluster_max_channels cluster_node_health_* cluster_commit_coordinator_* "
   "cluster_storage_disk_slow_threshold "
   "channel_message_retention_scan_interval "
   "channel_message_retention_channel_batch_size "
   "channel_message_retention_max_trim_* "
   "channel_large_group_subscriber_threshold channel_append_* gateway_gnet_* "
   "gateway_runtime_* gateway_default_session_* gateway_send_timeout "
   "message_permission_cache_ttl presence_* delivery_* webhook_queue_size "
   "webhook_workers webhook_online_status_batch_* "
   "webhook_before_send_max_in_flight",
   "jindou has its own queues, pools and timers"},
};

} // namespace

std::span<const counterpart> counterparts() {
  return all_counterparts;
}

std::string_view remark_on(std::string_view key) {
  return find_remark(all_remarks, key);
}

} // namespace jindou::configs::wk::v3
