#include "actors/node_api/files/hold_writes.hpp"
#include "actors/node_api/message_search.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/reports/report_queue.hpp"
#include "actors/node_api/reports/report_reads.hpp"
#include "actors/node_api/reports/report_rows.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/files/payload_keys.hpp"
#include "messages/log/state/revision.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/users/read_rule.hpp"

#include <set>
#include <utility>

// Runs the actions of a moderator, and closes the reports.

namespace jindou::actors {

namespace {

/// The back end can send with any uid. With an `@`, a flag would be set on the
/// chat between two users. The system account sends for the back end.
bool can_be_restricted(const channel_key& x) {
  return !x.id.empty() && !is_command_channel(x.id)
         && x.id != well_known::system_uid
         && (x.type != channel_type::person || !has_special_characters(x.id));
}

/// Returns the actions that have something to act on.
report_actions actions_that_fit(const report& x) {
  report_actions res = 0;
  if (x.kind == report_kind::message && !x.channel.id.empty())
    res |= bit_of(report_action::recall);
  if (can_be_restricted(x.target))
    res |= bit_of(report_action::ban);
  // The flag `send_ban` has no effect on a group.
  if (can_be_restricted(x.target) && x.target.type == channel_type::person)
    res |= bit_of(report_action::mute);
  if (!x.channel.id.empty() && !has_two_ends(x.channel))
    res |= bit_of(report_action::disband);
  return res;
}

/// Runs the actions for the reports of one call, each once for its target.
class action_runner {
public:
  action_runner(node_call& call, metrics& stats) : call_(call), stats_(stats) {
    // nop
  }

  waiting<result<void>> run(const report& x, report_actions chosen) {
    using enum report_action;
    for (const auto action : {recall, mute, ban, disband}) {
      if ((chosen & bit_of(action)) == 0)
        continue;
      call_.renew_deadline();
      if (auto done = co_await run_one(x, action); !done)
        co_return done;
    }
    co_return result<void>{};
  }

private:
  waiting<result<void>> run_one(const report& x, report_action action) {
    namespace bits = command::channel_flags;
    if (action == report_action::recall)
      return recall_message(x);
    if (action == report_action::disband)
      return raise_flag(x.channel, bits::disband);
    return raise_flag(x.target, action == report_action::ban ? bits::ban
                                                             : bits::send_ban);
  }

  waiting<result<void>> recall_message(const report& x) {
    // An earlier call may have failed before its change was visible.
    call_.note_change(data_owner::channel(x.channel));
    const message_query wanted{x.channel, {x.seq}};
    const auto found = co_await find_messages(call_, wanted);
    if (!found || found->empty())
      co_return found ? result<void>{} : found.error();
    // This comes first, because a retry no longer finds a recalled message.
    if (auto done = co_await revoke_files(x.channel, found->front()); !done)
      co_return done;
    auto deleted = deletion_of(found->front());
    // A stream without a sender can also belong to another message.
    if (!deleted.streamed.empty()) {
      fetch_streams query{x.channel, {deleted.streamed}, {}};
      const auto shared = co_await call_.read(std::move(query));
      if (!shared)
        co_return shared.error();
      if (!shared->front().empty())
        deleted.streamed.clear();
    }
    std::vector<command::any> one;
    one.emplace_back(command::messages_delete{x.channel, {deleted}});
    const auto done
      = co_await call_.propose(data_owner::channel(x.channel), one);
    if (done)
      stats_.add(counter::messages_deleted, done->front().changed);
    co_return first_error(done);
  }

  /// Takes those files from the chat that the sender has brought there.
  waiting<result<void>> revoke_files(const channel_key& chat,
                                     const stored_message& x) {
    const auto list = managed_key_list_of(x.body.payload);
    std::vector<hold_place> places;
    for (auto& key : split_key_list(list ? *list : ""))
      places.push_back(hold_place::in_chat(chat, std::move(key)));
    auto found = co_await read_holds(call_, std::move(places));
    if (!found)
      co_return found.error();
    std::vector<file_hold> holds;
    for (auto& one : *found)
      if (one)
        holds.push_back(*std::move(one));
    const command::holds_revoke how{{}, false, user_hash_of(x.body.from_uid)};
    const auto changed = co_await revoke_holds(call_, std::move(holds), how);
    if (!changed)
      co_return changed.error();
    stats_.add(counter::file_holds_revoked, *changed);
    co_return result<void>{};
  }

  waiting<result<void>> raise_flag(channel_key channel, std::uint32_t flag) {
    if (!raised_.emplace(channel, flag).second)
      co_return result<void>{};
    call_.note_change(data_owner::channel(channel));
    const auto before = co_await fetch_view(call_, channel);
    if (!before || call_.stale())
      co_return before ? errc::unavailable : before.error();
    result<void> done;
    if ((before->flags & flag) == 0)
      done = co_await change_flag(call_, channel, before->flags, flag, true);
    if (done && flag == command::channel_flags::ban
        && channel.type == channel_type::person)
      done = co_await end_banned_sessions(call_, channel.id);
    co_return done;
  }

  node_call& call_;
  metrics& stats_;
  std::set<std::pair<channel_key, std::uint32_t>> raised_;
};

waiting<result<void>> close_reports(node_call& call, metrics& stats,
                                    const std::vector<resolved_report>& all,
                                    const std::string& note) {
  proposal_list closings;
  for (const auto& x : all)
    closings.add(data_owner::group(group_in_report_id(x.id).value_or(0)),
                 command::report_close{x.id, x.actions, note});
  const auto done = co_await call.propose_all(std::move(closings));
  if (!done)
    co_return done.error();
  for (const auto& x : *done)
    stats.add(counter::reports_closed, x.changed);
  co_return result<void>{};
}

} // namespace

waiting<result<std::vector<resolved_report>>>
resolve_reports(node_call& call, metrics_ptr stats, report_resolution x) {
  if (x.ids.empty() || x.ids.size() > reports_at_once_max
      || x.note.size() > report_note_bytes_max)
    co_return errc::invalid_argument;
  const auto found = co_await find_reports(call, x.ids, false);
  if (!found || call.stale())
    co_return found ? errc::unavailable : found.error();
  if (found->size() != x.ids.size())
    co_return errc::not_found;
  std::vector<resolved_report> res;
  action_runner runner{call, *stats};
  for (const auto& one : *found) {
    const report_actions chosen = x.actions & actions_that_fit(one);
    if (auto done = co_await runner.run(one, chosen); !done)
      co_return done.error();
    res.push_back({one.id, chosen, one.target});
  }
  call.renew_deadline();
  if (call.has_changes())
    if (auto everywhere = co_await call.wait_until_visible(); !everywhere)
      co_return everywhere.error();
  if (auto done = co_await close_reports(call, *stats, res, x.note); !done)
    co_return done.error();
  co_return res;
}

} // namespace jindou::actors
