#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace jindou {

/// Every plain counter, in the order of `counter_infos`. Apart from
/// `metrics.hpp`, so that a new one concerns only those who count.
enum class counter : std::uint8_t {
  connections_accepted,
  connections_closed,
  connections_refused,
  connections_timed_out,
  protocol_errors,
  slow_readers_closed,
  tls_handshakes,
  tls_handshakes_failed,
  json_texts_refused,
  frames_in,
  frames_out,
  bytes_in,
  bytes_out,
  socket_reads,
  socket_flushes,
  logins,
  logins_refused,
  sessions_sent_away,
  presence_unconfirmed,
  presence_dropped,
  sends,
  sends_refused,
  sends_rate_limited,
  sends_duplicate,
  sends_duplicate_other_payload,
  recvs,
  recvacks,
  recvs_resent,
  recvs_forgotten,
  turns_put_off,
  bulk_waits,
  user_queue_full,
  channel_queue_full,
  pusher_queue_full,
  users_spawned,
  users_retired,
  channels_spawned,
  channels_retired,
  pushes_delivered,
  pushes_parked,
  pushes_dropped,
  remote_pushes,
  remote_pushes_dropped,
  events_retried,
  events_quarantined,
  handlers_overdue,
  turns_overdue,
  deliveries_lost,
  messages_stored,
  proposals,
  proposals_refused,
  entries_appended,
  entries_applied,
  flushes,
  flush_bytes,
  checkpoints,
  cuts,
  fold_steps,
  history_reads,
  messages_repaired,
  messages_removed,
  rows_erased,
  webhook_requests,
  webhook_requests_failed,
  webhook_reports,
  webhook_notify_dropped,
  webhook_offline_dropped,
  webhook_status_dropped,
  sends_vetoed,
  sends_unjudged,
  http_requests,
  http_errors,
  http_connections_refused,
  count, // last: how many there are
};

struct counter_info {
  std::string_view name; // Prometheus name, "jindou_..._total"
  std::string_view help;
};

/// Names and meaning of all counters, in the order of the enum.
std::span<const counter_info> counter_infos();

} // namespace jindou
