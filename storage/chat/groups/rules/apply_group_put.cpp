#include "storage/chat/groups/rules/apply_group_put.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/chat/groups/tables/group_version_row.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "storage/chat/conversations/announcements.hpp"
#include "storage/chat/groups/group_reads.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/rules/apply_notes.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::storage {

namespace {

/// False for the commands that never cause the webhook `channel.changed`.
bool can_have_event(const command::any& x) {
  using namespace command;
  return !is_one_of<channel_put, members_add, members_remove, members_assign,
                    observers_add, observers_remove, alerts_put, staff_put>(
    op_of(x));
}

bool names_staff(const command::any& x) {
  const auto* put = std::get_if<command::staff_put>(&x);
  return put != nullptr && !put->uids.empty();
}

} // namespace

bool deferred_alerts::defer(const std::string& uid, keyed::announced_by cause) {
  const auto is_switch = cause == keyed::announced_by::switch_on;
  if (!is_switch || again)
    causes[uid] = is_switch ? keyed::announced_by::new_observer : cause;
  return !is_switch || again;
}

result<void> raise_version(state& in, const record::head& head,
                           const channel_key& group) {
  using keyed::group_version_row;
  if (in.mark().feature_level < ninth_feature_level)
    return {};
  TRY(old, stored_version_of(in, group));
  in.rows().put(
    group_version_row{group, group_version_row::next(old, head.time)});
  return {};
}

// -- the steps ----------------------------------------------------------------

result<void> group_put_rules::on(const command::group_put& x) {
  const auto steps = command::steps_of(x);
  REFUSE_IF(check(x, steps));
  deferred_alerts alerts{x.alerts_again};
  TRY(apply_steps(steps, alerts));
  return store_due_alerts(x, alerts);
}

/// The version does not cover the id of the notes, which is another channel.
result<errc> group_put_rules::check(const command::group_put& x,
                                    std::span<const command::any> steps) {
  const auto is_step = [this, &x](const command::any& one) {
    const auto* group = group_changed_by(one);
    return group != nullptr && *group == x.channel
           && command::traits_of(command::op_of(one)).level
                <= state_.mark().feature_level;
  };
  if (steps.empty() || !std::ranges::all_of(steps, is_step)
      || std::cmp_greater(std::ranges::count_if(steps, can_have_event),
                          command::group_put::steps_with_events_max))
    return errc::invalid_argument;
  TRY(version, stored_version_of(state_, x.channel));
  if (x.read_version != version
      && x.read_version != command::group_put::any_version)
    return errc::version_conflict;
  return std::ranges::any_of(steps, names_staff)
           ? objection_to_notes(state_, x.channel)
           : errc::none;
}

/// Each step has a result of its own, because the rules read it.
result<void> group_put_rules::apply_steps(std::span<const command::any> steps,
                                          deferred_alerts& alerts) {
  for (const auto& x : steps) {
    applying step{state_, head_, lists_.pos_, lists_.changed_};
    step.earlier_events_ = lists_.earlier_events_;
    step.deferred_ = &alerts;
    TRY(rule_dispatch::run(step, x));
    if (step.res_.error != errc::none)
      return res_.changed == 0 ? refuse(step.res_.error) : result<void>{};
    ++res_.changed;
    res_.changes_notes = res_.changes_notes || step.res_.changes_notes;
    lists_.earlier_events_ += can_have_event(x) ? 1 : 0;
  }
  return {};
}

// -- the announcements --------------------------------------------------------

/// Returns the last message from before a member or an observer has joined.
result<message_seq> group_put_rules::first_position(const channel_key& group,
                                                    const std::string& uid) {
  TRY(observer, state_.rows().find<keyed::observer_row>(group, uid));
  TRY(member, state_.rows().find<keyed::join_row>(group, uid));
  return observer ? observer->after_seq
                  : member.value_or(keyed::join_row{}).after_seq;
}

/// It also sets the number of the channel, which some steps leave out.
result<void> group_put_rules::store_due_alerts(const command::group_put& x,
                                               const deferred_alerts& alerts) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return {};
  res_.chan_no = found->row.chan_no;
  if (found->head.last_seq == 0)
    return {};
  for (const auto& [uid, cause] : alerts.causes) {
    TRY(start,
        x.history_since_join ? first_position(x.channel, uid) : message_seq{0});
    state_.rows().put(
      keyed::due_alert_row{x.channel, uid, cause, start, head_.index});
    lists_.pending_.alert_due(x.channel, uid);
  }
  return {};
}

result<void> group_put_rules::on(const command::announcements_put& x) {
  using keyed::due_alert_row;
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return {};
  announcements news{state_, head_, *found};
  for (const auto& [uid, position] : x.items) {
    TRY(due, state_.rows().find<due_alert_row>(x.channel, uid));
    TRY(place, place_of_reader(state_, found->row, uid));
    if (!due || due->position != position)
      continue;
    state_.rows().drop<due_alert_row>(x.channel, uid);
    ++res_.changed;
    if (!place.subscribed && !place.observer)
      continue;
    TRY(news.add(uid, due->cause));
    // A device takes a lower read position only with the whole conversation.
    marks_.observer(chat_change::kind::listing, x.channel, uid);
  }
  return {};
}

} // namespace jindou::storage
