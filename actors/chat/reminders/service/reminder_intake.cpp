#include "actors/chat/reminders/service/reminder_intake.hpp"

#include "actors/chat/reminders/service/coming_reminders.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

using device_push::chat_push;

/// The maximum number of chats whose write is in progress.
constexpr std::size_t open_chats_max = 500;

/// The pause before the store is asked again after a failure.
constexpr std::int64_t store_pause_ms = 1'000;

/// A series of failures ends after a gap of this length.
constexpr std::int64_t failure_series_gap_ms = 15'000;

/// A user with a connection gets this time to read a message, which then costs
/// no write. It is also the pause between two writes of one row.
std::int64_t settle_ms_of(const reminder_services& x) {
  return std::min<std::int64_t>(x.time().delay_ms / 4, 10'000);
}

fetch_push_facts facts_query_of(const std::vector<chat_push>& all) {
  fetch_push_facts res;
  for (const auto& x : all) {
    auto& to = res.questions.emplace_back(push_question{x.uid, x.channel});
    for (const auto& one : x.all)
      to.items.push_back({one.message->seq, one.message->from_uid});
  }
  return res;
}

std::vector<fetch_rows> row_queries_of(const std::vector<chat_push>& all) {
  std::vector<fetch_rows> res;
  res.reserve(all.size());
  for (const auto& x : all)
    res.push_back(keyed::query_rows(
      keyed::row_with<keyed::reminder_row>(x.uid, x.channel)));
  return res;
}

} // namespace

reminder_intake::reminder_intake(const reminder_services& services,
                                 const std::vector<log_cursor>& at_start)
    : services_(services),
      log_(services, at_start, pacer_, *services.changes,
           {.which = webhooks::hook::unread,
            .delay_ms = settle_ms_of(services),
            .loses_none = true,
            .remembered_ms = quiet_ms}) {
  // nop
}

void reminder_intake::step(bool stopping) {
  for (const auto& x : services_.changes->take().all)
    if (x.uid.empty())
      log_.on_change(x.channel);
  log_.step(stopping);
  if (!stopping && open_chats_ < open_chats_max)
    start(pacer_.take_due(services_.feeds.steady_ms(),
                          open_chats_max - open_chats_));
}

waiting<void> reminder_intake::settle(settling& wait) {
  const auto* lag = "unread messages that are not noted yet";
  co_await log_.settle(wait);
  co_await wait.until_taken(
    lag, [this] { return pacer_.late_ms(services_.feeds.steady_ms()); });
  co_await wait.until_ended(lag, stores_);
  wait.note_postponed(pacer_.has_messages(), reminder_time_cause);
}

std::int64_t reminder_intake::lag_ms() const {
  const auto now_ms = services_.feeds.steady_ms();
  return last_failure_ms_ && now_ms - *last_failure_ms_ < failure_series_gap_ms
           ? now_ms - first_failure_ms_
           : 0;
}

/// One Raft group that cannot be read fails a whole batch. So a chat that has
/// failed is tried alone.
void reminder_intake::start(chat_list all) {
  if (all.empty())
    return;
  open_chats_ += all.size();
  const auto call = services_.call();
  chat_list fresh;
  std::vector<group_id> groups;
  for (auto& x : all) {
    log_.drop_lost(x);
    if (x.all.empty() || x.uid == well_known::system_uid) {
      finish(std::move(x), errc::none);
    } else if (!may_be_reminded(x.uid, x.channel)) {
      services_.totals->invalid_ids += x.all.size();
      finish(std::move(x), errc::none);
    } else if (x.failed_reads > 0) {
      services_.feeds.loop->start(
        stores_.track(store(chat_list{std::move(x)})));
    } else {
      groups.push_back(call.group_of(data_owner::user(x.uid)));
      fresh.push_back(std::move(x));
    }
  }
  for (const auto& places :
       places_by_group(groups, fetch_push_facts::questions_max)) {
    chat_list some;
    some.reserve(places.size());
    for (const auto i : places)
      some.push_back(std::move(fresh[i]));
    services_.feeds.loop->start(stores_.track(store(std::move(some))));
  }
}

/// Shape: one Raft group stores the rows of all these users.
waiting<void> reminder_intake::store(chat_list all) {
  auto call = services_.call();
  const auto facts = co_await call.read(facts_query_of(all));
  auto rows = co_await call.read_each(row_queries_of(all));
  chat_list changed;
  std::vector<command::any> commands;
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto& x = all[i];
    if (!facts || !rows || (*facts)[i].error != errc::none) {
      finish(std::move(x), errc::unavailable);
      continue;
    }
    auto& found = (*rows)[i];
    chat_reminder chat{found.empty()
                         ? keyed::reminder_row{x.uid, x.channel}
                         : keyed::take_row<keyed::reminder_row>(found.front())};
    apply(x, (*facts)[i], chat);
    if (!chat.has_changed()) {
      finish(std::move(x), errc::none);
      continue;
    }
    commands.emplace_back(command::reminders_put{{chat.row()}});
    changed.push_back(std::move(x));
  }
  if (!changed.empty())
    co_await write(std::move(changed), std::move(commands));
}

waiting<void> reminder_intake::write(chat_list all,
                                     std::vector<command::any> commands) {
  auto call = services_.call();
  const auto done
    = co_await call.propose(data_owner::user(all.front().uid), commands);
  for (std::size_t i = 0; i < all.size(); ++i)
    finish(std::move(all[i]), done ? (*done)[i].error : done.error());
}

/// Only the messages that `to` has taken stay in `x`.
void reminder_intake::apply(chat_push& x, const push_facts& facts,
                            chat_reminder& to) const {
  const auto at = services_.time();
  to.repair(at);
  device_push::skipped_pushes skipped;
  auto item = facts.items.begin();
  for (auto& one : std::exchange(x.all, {})) {
    const auto why
      = device_push::objection_to_push(one, facts, *item++, at.now_ms);
    if (!why && one.message->is_announced())
      to.prepare_announcement(*one.message);
    if (to.knows(one.message->seq))
      continue;
    if (why) {
      skipped.emplace_back(std::move(one), *why);
      continue;
    }
    if (to.is_withheld(facts.read_to, one.urgency(), at.now_ms)
        && !to.yields_to(one.message->is_from_back_end))
      services_.note_withheld(
        x.uid, x.channel, {one.first_seq, one.message->seq, one.message->id});
    to.add(one, facts, at);
    x.all.push_back(std::move(one));
  }
  services_.note_skipped(x.uid, skipped);
}

/// For an erased user, there is no reminder.
void reminder_intake::finish(chat_push x, errc outcome) {
  --open_chats_;
  const auto now_ms = services_.feeds.steady_ms();
  if (outcome == errc::version_conflict)
    return pacer_.finish(std::move(x), now_ms);
  if (outcome != errc::none && outcome != errc::not_allowed
      && outcome != errc::too_large) {
    if (lag_ms() == 0)
      first_failure_ms_ = now_ms - 1;
    last_failure_ms_ = now_ms;
    x.failed_reads = 1;
    return pacer_.finish(std::move(x), now_ms + store_pause_ms);
  }
  device_push::skipped_pushes beyond_limit;
  for (auto& one : std::exchange(x.all, {}))
    if (outcome == errc::too_large)
      beyond_limit.emplace_back(std::move(one),
                                device_push::skip_cause::overflow);
  services_.note_skipped(x.uid, beyond_limit);
  x.failed_reads = 0;
  pacer_.finish(std::move(x), now_ms + settle_ms_of(services_));
}

} // namespace jindou::actors::reminders
