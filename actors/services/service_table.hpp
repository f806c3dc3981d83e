#pragma once

// Declares every background service of a node. CONTRIBUTING.md has the recipe
// for a new one.

#include "messages/options.hpp"
#include "messages/peers/peer_address.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// The parts of a node, in the order of their start. A service starts as soon
/// as the part that it needs is ready, and stops before that part does.
enum class node_part : std::uint8_t {
  /// The replicas, and so the reads and proposals of the node API.
  store,
  /// Also users, channels, pushers and the links to other members.
  pools,
  /// Also all ports. The node is complete.
  listeners,
};

/// In the order of `service_table`.
enum class service_id : std::uint8_t {
  admin_actions,
  offsite,
  backup_log,
  backups,
  backup_comparison,
  retention,
  message_repair,
  webhooks,
  push,
  reminders,
  notices,
  marks,
  watching,
  search,
  message_scans,
  erasure,
  exports,
  repairs,
  file_sweeper,
  alerts,
};

/// The conditions under which a service runs. They must not depend on an option
/// that a reload can change.
namespace runs {

constexpr bool always(const option_values&) {
  return true;
}

inline bool with_client_api(const option_values& x) {
  return !x.client_api.addr.empty();
}

inline bool in_cluster(const option_values& x) {
  return !peer::configured_ids(x).empty();
}

inline bool with_backup_log(const option_values& x) {
  return !x.backup.dir.empty() && x.backup.log_on;
}

inline bool with_backup_url(const option_values& x) {
  return !x.backup.url.empty();
}

inline bool with_search(const option_values& x) {
  return x.search.on;
}

inline bool with_alert_webhook(const option_values& x) {
  return !x.alerts.webhook_url.empty();
}

} // namespace runs

struct service_row {
  service_id id;
  /// The name in the shell, the log and the metrics.
  std::string_view name;
  std::string_view purpose;
  bool (*runs_if)(const option_values&) = runs::always;
  node_part needs = node_part::pools;
  /// A service whose handlers block on the disk or compute for long is a
  /// detached actor, and this is the name of its thread. All others run on the
  /// workers.
  const char* thread = nullptr;
  /// The limit for the total weight of the requests in the mailbox.
  std::size_t mailbox_max = 1'000;
  /// The service counts as stuck if one handler or job takes longer.
  std::chrono::seconds step_time_max{60};
};

/// The services start in this order, and stop in the reverse order. So a
/// service comes after those to which it sends requests.
constexpr auto service_table = std::to_array<service_row>({
  {.id = service_id::admin_actions,
   .name = "admin-actions",
   .purpose = "Saves the list of admin actions",
   .needs = node_part::store},
  // It stops after `backup-log`, whose last entries it uploads.
  {.id = service_id::offsite,
   .name = "offsite",
   .purpose = "Writes the off-site copy",
   .runs_if = runs::with_backup_url,
   .needs = node_part::store,
   // One job can upload all files. Each of its requests has a time limit.
   .step_time_max = std::chrono::days{7}},
  {.id = service_id::backup_log,
   .name = "backup-log",
   .purpose = "Saves the log and the new files between two backups",
   .runs_if = runs::with_backup_log,
   .needs = node_part::store,
   // One job can copy a file of 5 GiB.
   .step_time_max = std::chrono::minutes{30}},
  {.id = service_id::backups,
   .name = "backups",
   .purpose = "Makes, checks and removes backups",
   .needs = node_part::store,
   .step_time_max = std::chrono::hours{12}},
  {.id = service_id::backup_comparison,
   .name = "backup-comparison",
   .purpose = "Looks for data in the backups that the node lacks",
   .runs_if = runs::with_backup_log,
   .needs = node_part::store,
   // One job lists the off-site copy. Each of its requests has a time limit.
   .step_time_max = std::chrono::hours{1}},
  {.id = service_id::retention,
   .name = "retention",
   .purpose = "Removes old and deleted messages",
   .needs = node_part::store,
   .thread = "retention"},
  {.id = service_id::message_repair,
   .name = "message-repair",
   .purpose = "Fetches corrupt messages from other members",
   .runs_if = runs::in_cluster,
   .needs = node_part::store,
   .thread = "message-repair"},
  {.id = service_id::webhooks,
   .name = "webhooks",
   .purpose = "Sends webhooks, and loads the system accounts",
   .needs = node_part::store,
   .thread = "webhooks"},
  {.id = service_id::push,
   .name = "push",
   .purpose = "Sends push notifications",
   .needs = node_part::store,
   // The work for a large group would delay the pushers of the same message.
   .thread = "push",
   .mailbox_max = 10'000},
  {.id = service_id::reminders,
   .name = "reminders",
   .purpose = "Reports users with unread messages",
   .needs = node_part::store,
   .thread = "reminders"},
  {.id = service_id::notices,
   .name = "notices",
   .purpose = "Tells clients about changes of their chats",
   .runs_if = runs::with_client_api,
   .mailbox_max = 200'000},
  {.id = service_id::marks,
   .name = "marks",
   .purpose = "Stores read and delivery marks",
   .runs_if = runs::with_client_api,
   .mailbox_max = 20'000},
  {.id = service_id::watching,
   .name = "watching",
   .purpose = "Tells clients who is online",
   .runs_if = runs::with_client_api,
   // A lost login or logout would leave a wrong state, so there is room for
   // all clients of a large node.
   .mailbox_max = 2'000'000},
  {.id = service_id::search,
   .name = "search",
   .purpose = "Keeps the search index, and runs searches",
   .runs_if = runs::with_search,
   .thread = "search"},
  {.id = service_id::message_scans,
   .name = "message-scans",
   .purpose = "Finds stored messages without an index"},
  {.id = service_id::erasure,
   .name = "erasure",
   .purpose = "Erases users and groups",
   .thread = "erasure"},
  {.id = service_id::exports,
   .name = "exports",
   .purpose = "Reads the data of a user for an export",
   .thread = "exports"},
  {.id = service_id::repairs,
   .name = "repairs",
   .purpose = "Finishes changes that were interrupted"},
  {.id = service_id::file_sweeper,
   .name = "file-sweeper",
   .purpose = "Deletes files that are no longer used",
   // One job deletes 128 files, with up to four requests of 3 seconds each.
   .step_time_max = std::chrono::minutes{30}},
  {.id = service_id::alerts,
   .name = "alerts",
   .purpose = "Posts the alerts that begin or end",
   .runs_if = runs::with_alert_webhook,
   .needs = node_part::listeners},
});

constexpr const service_row& row_of(service_id x) {
  return service_table.at(static_cast<std::size_t>(x));
}

consteval bool service_rows_are_in_order() {
  for (std::size_t i = 0; i < service_table.size(); ++i)
    if (static_cast<std::size_t>(service_table.at(i).id) != i
        || (i > 0 && service_table.at(i).needs < service_table.at(i - 1).needs))
      return false;
  return true;
}

static_assert(service_rows_are_in_order(),
              "the rows must follow the order of service_id and of node_part");

} // namespace jindou::actors
