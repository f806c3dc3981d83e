#include "apps/move/copy.hpp"

#include "apps/exit_code.hpp"

#include <nlohmann/json.hpp>

namespace jindou::moving {

namespace {

/// Stops the run if the target is not jindou, or if clients are connected to
/// it. A run after the clients have switched to jindou would restore outdated
/// tokens, lists and bans.
void check_node(worker& by) {
  auto can
    = by.node.post("/import/conversations", {{"conversations", json::array()}});
  if (!can)
    by.log.stop(exit_code::failed,
                can.error().text + "; is --to the API port of jindou?");
  if (auto all = by.node.get("/connz"); all && number_in(*all, "total") > 0)
    by.log.stop(exit_code::refused, "clients are connected to jindou; a run "
                                    "would overwrite what they rely on");
}

void check_unchanged(worker& by, const old_nodes& nodes,
                     const used_channels& before) {
  for (auto& [key, now] : read_used_channels(by, nodes))
    if (!before.contains(key) || before.at(key).last_seq != now.last_seq)
      by.log.fault("v2 still takes messages, in " + name_of(key));
}

} // namespace

void copy_all(const move_options& options, report& log) {
  // The first requests are not retried, so that a wrong address fails at once.
  auto at_once = options;
  at_once.patience_s = 0;
  worker first{at_once, log};
  auto nodes = read_nodes(first);
  check_node(first);
  worker by{options, log};
  auto used = read_used_channels(by, nodes);
  copy_messages(by, nodes, used);
  if (!options.messages_only) {
    auto tables = read_tables(by, used);
    copy_tokens_and_records(by, tables);
    copy_lists(by, tables, used);
    copy_conversations(by, tables, used);
    log.note("v2 does not tell send_ban; set it again after the last run");
  }
  // Check that no node of v2 went offline during the run.
  nodes = read_nodes(by);
  if (options.last_run)
    check_unchanged(by, nodes, used);
}

} // namespace jindou::moving
