#include "apps/move/copy.hpp"

#include "apps/exit_code.hpp"
#include "apps/move/rules.hpp"
#include "apps/move/storable.hpp"
#include "apps/move/v2/log_entries.hpp"
#include "apps/move/v2/old_details.hpp"
#include "apps/move/v2/old_server.hpp"
#include "apps/move/v2/old_tables.hpp"

#include <nlohmann/json.hpp>

namespace jindou::moving {

namespace {

/// Stops the run if the target is not jindou, or if clients are connected to
/// it. A run after the clients have switched to jindou would restore outdated
/// tokens, lists and bans.
void check_node(worker& by) {
  if (const auto can = by.node.post("/import/state", json::object()); !can)
    by.log.stop(exit_code::failed,
                can.error().text
                  + "; is --to the API port of jindou, in this version?");
  if (auto all = by.node.get("/connz"); all && number_in(*all, "total") > 0)
    by.log.stop(exit_code::refused, "clients are connected to jindou; a run "
                                    "would overwrite what they rely on");
}

/// One run that copies more than messages.
class full_copy {
public:
  full_copy(worker& by, old_cluster from) : by_(by), from_(std::move(from)) {
    // nop
  }

  void run() {
    const auto resumed = start_from_log();
    if (!resumed && !read_tables(by_, from_, state_) && !state_.log.empty())
      continue_without_logs("they lack the oldest token");
    if (resumed)
      refresh_last_seqs(by_, from_, state_);
    else
      list_used_channels(by_, from_, state_);
    copy_messages(by_, from_, state_);
    read_details();
    check_leaders();
    if (!by_.log.stopped() && !state_.log.empty())
      by_.files.save_state(state_);
    write_state();
    check_leaders();
    if (by_.options.last_run)
      finish();
  }

private:
  void note_unknown(const std::string& command) {
    has_unknown_entries_ = true;
    by_.log.note("cannot interpret " + shortened(command)
                 + " in the log of v2, so this run reads all tables");
  }

  result<void, refusal> apply_new_entries() {
    return follow_logs(by_, from_, state_.log,
                       [this](const std::string& name, const json& x) {
                         apply_entry(name, x, state_);
                         if (!is_understood(name, x))
                           note_unknown(name);
                       });
  }

  /// Reads the logs of v2 before anything else, so that the next run sees every
  /// change that this run can miss. Returns true if it could continue with the
  /// state of an earlier run.
  bool start_from_log() {
    state_ = by_.files.load_state();
    if (!state_.log.empty() && apply_new_entries() && !has_unknown_entries_)
      return true;
    state_ = {};
    if (const auto done = apply_new_entries(); !done) {
      state_ = {};
      continue_without_logs(done.error().text);
    }
    return false;
  }

  void continue_without_logs(const std::string& why) {
    state_.log.clear();
    by_.log.note("the logs of v2 cannot be used, so each run reads all tables: "
                 + why);
    by_.log.note("v2 does not tell send_ban; set it again after the last run");
  }

  /// Users name further channels, and channels name further users.
  void read_details() {
    if (state_.log.empty())
      read_conversation_table(by_, from_, state_, [](auto&) { return true; });
    uid_set users;
    std::set<channel_key> channels;
    state_.discover();
    for (auto more = true; more && !by_.log.stopped();) {
      more = read_stale_users(by_, from_, state_, users);
      more = read_stale_channels(by_, from_, state_, channels) || more;
      if (more)
        state_.discover();
    }
  }

  void write_state() {
    if (by_.log.stopped())
      return;
    if (by_.options.last_run)
      read_pending_commands(by_, from_, state_);
    else if (!users_with_unstored_commands(state_).empty())
      by_.log.note(
        "v2 can hold further pending commands in memory; --final copies them");
    remove_unstorable(state_, [this](auto& name, auto& why, auto& item) {
      by_.files.skip(name, why, item);
    });
    leave_out_omitted_chats();
    copy_channels(by_, state_);
    copy_users(by_, state_);
  }

  /// v2 does not tell its `whitelistOffOfPerson`, but jindou is set up with the
  /// same value.
  void leave_out_omitted_chats() {
    const auto accounts = as_list(by_.old.get("/user/systemuids"));
    const auto node = by_.node.post("/import/state", json::object());
    if (by_.got(accounts, "system accounts")
        && by_.got(node, "settings of jindou"))
      remove_omitted_chats(state_, uids_in(*accounts),
                           number_in(*node, "whitelist_on_of_person") == 1);
  }

  /// Also checks that no node of v2 went offline during the run.
  void check_leaders() {
    if (read_cluster(by_).leaders != from_.leaders)
      by_.log.stop(exit_code::unhealthy,
                   "a slot of v2 got another leader during the run; run again");
  }

  void changed(const std::string& what) {
    by_.log.fault("v2 still takes changes: " + what);
  }

  /// Without the logs, the tables must show whether v2 has changed.
  void compare_tables(old_state& now) {
    read_tables(by_, from_, now);
    now.discover();
    remove_unstorable(now, [](auto&, auto&, auto&) {});
    for (const auto& [uid, x] : now.users)
      if (x.devices != state_.users[uid].devices)
        changed("token of " + shortened(uid));
    for (const auto& [key, x] : now.channels)
      if (x.flags != 0
          && x.flags != (state_.channel(key).flags & flags_in_tables))
        changed("record of " + name_of(key));
    list_used_channels(by_, from_, now);
  }

  void compare_logs(old_state& now) {
    now.used = state_.used;
    const auto done = follow_logs(by_, from_, state_.log,
                                  [&](const std::string& name, const json& x) {
                                    apply_entry(name, x, now);
                                    if (is_outside_change(name))
                                      changed("its log has a new " + name);
                                  });
    if (!done)
      by_.log.fault("cannot check that v2 is unchanged: " + done.error().text);
    refresh_last_seqs(by_, from_, now);
  }

  /// jindou equals what was read from v2. If v2 has not changed since then, the
  /// move is complete.
  void finish() {
    old_state now;
    if (state_.log.empty())
      compare_tables(now);
    else
      compare_logs(now);
    for (const auto& [key, x] : now.used)
      if (x.last_seq != state_.used[key].last_seq)
        by_.log.fault("v2 still takes messages, in " + name_of(key));
    if (by_.log.exit_code() != exit_code::ok)
      return;
    if (by_.got(by_.node.post("/import/complete", json::object()),
                "marking the move as complete"))
      by_.files.remove_state();
  }

  worker& by_;
  old_cluster from_;
  old_state state_;
  bool has_unknown_entries_ = false;
};

} // namespace

json read_back(worker& by, const char* part, json rows) {
  const auto n = rows.size();
  if (n == 0)
    return json::array();
  json question{{"from_v2", 1}};
  const auto& asked = question[part] = std::move(rows);
  auto got = by.node.post("/import/state", question);
  if (got && field(*got, part).size() == n)
    return std::move((*got)[part]);
  if (got || !got.error().too_large || n == 1) {
    by.log.fault(std::string{"cannot read "} + part + " back from jindou: "
                 + (got ? "the response is incomplete" : got.error().text));
    return json::array_t(n);
  }
  const auto middle = asked.begin() + static_cast<std::ptrdiff_t>(n / 2);
  auto res = read_back(by, part, json::array_t(asked.begin(), middle));
  for (auto& x : read_back(by, part, json::array_t(middle, asked.end())))
    res.push_back(std::move(x));
  return res;
}

void copy_all(const move_options& options, report& log) {
  work_folder files{options.work_dir, options.skip_unstorable, log};
  // The first requests are not retried, so that a wrong address fails at once.
  auto at_once = options;
  at_once.patience_s = 0;
  worker first{at_once, log, files};
  const auto from = read_cluster(first);
  check_node(first);
  worker by{options, log, files};
  check_versions(by, from);
  note_plugins(by, from);
  if (options.messages_only) {
    old_state state;
    list_used_channels(by, from, state);
    copy_messages(by, from, state);
    read_cluster(by); // Checks that no node went offline during the run.
  } else {
    full_copy{by, from}.run();
  }
  files.note_earlier_skips();
  files.save_long_report();
}

} // namespace jindou::moving
