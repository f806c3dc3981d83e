#include "actors/chat/history/message_search.hpp"
#include "actors/chat/reports/message_removal.hpp"
#include "actors/chat/reports/report_queue.hpp"
#include "actors/chat/reports/report_reads.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "actors/chat/reports/report_search.hpp"
#include "actors/chat/reports/user_purge.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

// Runs the actions of a moderator, and closes the reports.

namespace jindou::actors {

namespace {

/// The back end can send with any uid. With an `@`, a flag would be set on the
/// chat between two users. The system account sends for the back end. Notes
/// have no flags.
bool can_be_restricted(const channel_key& x) {
  return !x.id.empty() && !is_command_channel(x.id)
         && ticket_of_notes(x).empty() && x.id != well_known::system_uid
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
    res |= static_cast<report_actions>(bit_of(report_action::mute)
                                       | bit_of(report_action::purge));
  if (!x.channel.id.empty() && !has_two_ends(x.channel)
      && ticket_of_notes(x.channel).empty())
    res |= bit_of(report_action::disband);
  return res;
}

/// Runs the actions for the reports of one call, each once for its target.
class action_runner {
public:
  action_runner(node_call& call, metrics& stats, bool marks_flags)
      : call_(call), stats_(stats), marks_flags_(marks_flags) {
    // nop
  }

  waiting<result<resolved_report>> run(const report& x, report_actions chosen) {
    using enum report_action;
    for (const auto action : {recall, mute, ban, disband}) {
      if ((chosen & bit_of(action)) == 0)
        continue;
      call_.renew_deadline();
      CO_TRY(co_await run_one(x, action));
    }
    resolved_report res{x.id, chosen, x.target};
    res.is_target_erased = x.is_target_erased;
    // This comes last, so that a muted or banned user adds no messages to it.
    if ((chosen & bit_of(purge)) != 0)
      CO_TRY(co_await purge_target(x, res));
    co_return res;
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
    CO_TRY(found, co_await find_messages(call_, wanted));
    if (found.empty())
      co_return result<void>{};
    message_removal removal{std::string{found.front().body.from_uid}};
    removal.add(x.channel, found.front());
    CO_TRY(co_await removal.run(call_, stats_));
    co_return result<void>{};
  }

  waiting<result<void>> purge_target(const report& x, resolved_report& to) {
    if (!purged_.contains(x.target)) {
      call_.renew_deadline();
      CO_TRY(done, co_await purge_user(call_, stats_, x, budget_));
      to.purged = done.messages;
      purged_[x.target] = done.has_more;
    }
    to.has_more = purged_[x.target];
    co_return result<void>{};
  }

  waiting<result<void>> raise_flag(channel_key channel, std::uint32_t flag) {
    if (!raised_.emplace(channel, flag).second)
      co_return result<void>{};
    call_.note_change(data_owner::channel(channel));
    CO_TRY(before, co_await fetch_view(call_, channel));
    if (call_.stale())
      co_return errc::unavailable;
    result<void> done;
    const auto marked
      = flag | (marks_flags_ ? command::channel_flags::marks_of(flag) : 0);
    if ((before.flags & flag) == 0)
      done = co_await change_flag(call_, channel, marked, true);
    if (done && flag == command::channel_flags::ban
        && channel.type == channel_type::person)
      done = co_await end_banned_sessions(call_, channel.id);
    co_return done;
  }

  node_call& call_;
  metrics& stats_;
  bool marks_flags_;
  std::set<std::pair<channel_key, std::uint32_t>> raised_;
  purge_budget budget_;
  /// Says for each purged user whether more messages can be left.
  std::map<channel_key, bool> purged_;
};

bool has_unread_evidence(const std::vector<report>& all,
                         const report_resolution& by) {
  return std::ranges::any_of(all, [&by](const report& x) {
    const auto read = by.read_filings.find(x.id);
    return read != by.read_filings.end() && x.evidence
           && x.evidence->newest_filing() > read->second;
  });
}

bool is_within_limits(const report_resolution& x) {
  return !x.ids.empty() && x.ids.size() <= reports_at_once_max
         && x.note.size() <= report_note_bytes_max;
}

/// Sets `was_closed` in `all`.
waiting<result<void>> close_reports(node_call& call, metrics& stats,
                                    std::vector<resolved_report>& all,
                                    const std::string& note) {
  proposal_list closings;
  for (const auto& x : all)
    if (!x.has_more)
      closings.add(data_owner::group(group_in_report_id(x.id).value_or(0)),
                   command::report_close{x.id, x.actions, note});
  CO_TRY(done, co_await call.propose_all(std::move(closings)));
  auto closing = done.begin();
  for (auto& x : all)
    if (!x.has_more) {
      x.was_closed = (closing++)->changed == 0;
      stats.add(counter::reports_closed, x.was_closed ? 0 : 1);
    }
  co_return result<void>{};
}

report_actions actions_to_run(const report_resolution& x, const report& of) {
  if (x.is_only_for_open && of.state != report_state::open)
    return 0;
  return x.actions & actions_that_fit(of);
}

} // namespace

waiting<result<std::vector<resolved_report>>>
resolve_reports(node_call& call, metrics_ptr stats, report_resolution x) {
  if (!is_within_limits(x))
    co_return errc::invalid_argument;
  CO_TRY(found, co_await find_reports(call, x.ids, !x.read_filings.empty()));
  if (call.stale())
    co_return errc::unavailable;
  if (found.size() != x.ids.size())
    co_return errc::not_found;
  if (has_unread_evidence(found, x))
    co_return errc::version_conflict;
  std::vector<resolved_report> res;
  action_runner runner{call, *stats, !x.by_operator};
  for (const auto& one : found) {
    CO_TRY(done, co_await runner.run(one, actions_to_run(x, one)));
    res.push_back(std::move(done));
  }
  call.renew_deadline();
  if (call.has_changes())
    CO_TRY(co_await call.wait_until_visible());
  CO_TRY(co_await close_reports(call, *stats, res, x.note));
  co_return res;
}

waiting<result<dismissed_reports>>
dismiss_reports_of(node_call& call, metrics_ptr stats, std::string reporter) {
  data_owners group(1, data_owner::user(reporter));
  CO_TRY(found,
         co_await search_reports(call, report_state::open, std::move(group)));
  if (call.stale())
    co_return errc::unavailable;
  std::vector<resolved_report> all;
  for (const auto& x : found.all)
    if (!reporter.empty() && x.reporter == reporter
        && all.size() < dismissed_at_once_max)
      all.push_back({x.id});
  const std::string no_note;
  CO_TRY(co_await close_reports(call, *stats, all, no_note));
  const auto count
    = std::ranges::count(all, false, &resolved_report::was_closed);
  co_return dismissed_reports{static_cast<std::size_t>(count),
                              all.size() == dismissed_at_once_max
                                || (found.is_partial && !all.empty())};
}

} // namespace jindou::actors
