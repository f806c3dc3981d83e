#include "actors/chat/reminders/service/reminder_feed.hpp"

#include "actors/chat/reminders/service/coming_reminders.hpp"
#include "actors/chat/reminders/service/user_reminders.hpp"
#include "actors/services/log_feeds/rejection.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// A busy Raft group is asked for its due chats at this interval, or at the
/// longer one while users wait for a task.
constexpr std::int64_t due_look_interval_ms = 200;
constexpr std::int64_t queued_look_interval_ms = 1'000;

/// The tasks use at most an eighth of `webhook.pool-size`.
constexpr std::size_t pool_share = 8;

/// The sweep pauses while the queue has so many users.
constexpr std::size_t swept_users_max = 10'000;

} // namespace

reminder_feed::reminder_feed(reminder_services services,
                             const std::vector<log_cursor>& at_start)
    : services_(std::move(services)),
      intake_(services_, at_start),
      sweep_(services_,
             [this](group_id group, const std::string& uid) {
               enqueue("", {group, uid});
             }),
      window_(services_.feeds.config->webhook.pool_size / pool_share),
      task_ended_ms_(services_.feeds.steady_ms()) {
  // nop
}

void reminder_feed::step(bool stopping) {
  intake_.step(stopping);
  const auto& feeds = services_.feeds;
  if (stopping)
    return;
  sweep_.step(intake_.positions().groups(), queue_.size() < swept_users_max);
  const auto interval_ms
    = queue_.empty() ? due_look_interval_ms : queued_look_interval_ms;
  if (!looking_ && feeds.steady_ms() >= looked_ms_ + interval_ms)
    look();
  while (!queue_.empty() && pace_.may_send(feeds.steady_ms())
         && tasks_ < window_.size()) {
    auto [group, uid] = queue_.take();
    if (!feeds.leads(group)) {
      release(uid);
      continue;
    }
    ++tasks_;
    feeds.loop->start(run_task(std::move(uid)));
  }
}

/// A running look may have begun before the intake has written its rows. A task
/// moves the due time of its rows before it sends their request.
waiting<void> reminder_feed::settle(settling& wait) {
  const auto& feeds = services_.feeds;
  const auto* lag = "reminders that are due";
  const auto paused = [&] { return !pace_.may_send(feeds.steady_ms()); };
  co_await intake_.settle(wait);
  const auto noted_ms = feeds.now_ms();
  const auto looks = looks_ + (looking_ ? 2 : 1);
  const auto passed = [&] {
    if (looks_ >= looks && !has_due_row(noted_ms))
      return true;
    if (looks_ < looks || taken_.empty())
      looked_ms_ = 0;
    return false;
  };
  co_await wait.until(lag, passed, paused);
  co_await wait.until_ended(lag, users_, paused);
  // A reported chat is due again after a day, only to be deleted.
  const auto until_ms
    = feeds.now_ms()
      + std::max<std::int64_t>(services_.time().delay_ms, 60'000);
  std::vector<group_id> groups;
  for (const auto& [group, x] : groups_)
    if (x.first_due_ms <= until_ms)
      groups.push_back(group);
  if (!wait.result().lag.empty() || !wait.result().postponed.empty())
    co_return;
  const auto cause
    = co_await find_coming_reminder(services_, std::move(groups), until_ms);
  wait.note_postponed(!cause.empty(), cause);
}

bool reminder_feed::has_due_row(std::int64_t time_ms) const {
  return std::ranges::any_of(groups_, [time_ms](const auto& x) {
    return x.second.first_due_ms <= time_ms;
  });
}

webhook_backlog reminder_feed::backlog() const {
  const auto now_ms = services_.feeds.now_ms();
  const auto steady_ms = services_.feeds.steady_ms();
  std::int64_t overdue_ms = 0;
  for (const auto& [group, x] : groups_)
    if (services_.feeds.leads(group) && x.first_due_ms < now_ms)
      overdue_ms = std::max(overdue_ms, now_ms - x.first_due_ms);
  const auto failing_ms
    = failed_ && now_ms < failed_->forget_ms ? now_ms - failed_->since_ms : 0;
  // Only a task that ends says whose chat has waited.
  const auto stalled_ms = std::min(overdue_ms, steady_ms - task_ended_ms_);
  return {.waiting = intake_.positions().entries_behind() + taken_.size(),
          .lag_ms = std::max({intake_.lag_ms(), overdue_ms, failing_ms}),
          .shared_lag_ms
          = std::max({intake_.lag_ms(), stalled_ms, failures_.lag_ms(steady_ms),
                      late_starts_.lag_ms(steady_ms)})};
}

/// A group needs no query while its log has not moved and nothing is due.
void reminder_feed::look() {
  const auto& feeds = services_.feeds;
  looked_ms_ = feeds.steady_ms();
  const auto now_ms = feeds.now_ms();
  std::vector<fetch_due_reminders> queries;
  for (const auto group : intake_.positions().groups()) {
    const auto known = groups_.find(group);
    if (!feeds.leads(group))
      groups_.erase(group);
    else if (known == groups_.end() || known->second.first_due_ms <= now_ms
             || !feeds.log_ends_at(group, known->second.applied))
      queries.push_back({group, static_cast<std::uint64_t>(now_ms)});
  }
  if (queries.empty()) {
    ++looks_;
    return;
  }
  looking_ = true;
  feeds.loop->start(read_due(std::move(queries)));
}

waiting<void>
reminder_feed::read_due(std::vector<fetch_due_reminders> queries) {
  auto call = services_.feeds.call();
  call.tolerate_lag({});
  const auto found = co_await call.read_all(queries);
  looking_ = false;
  ++looks_;
  for (std::size_t i = 0; i < queries.size(); ++i) {
    if (!found[i])
      continue;
    const auto group = queries[i].group;
    const auto& rows = found[i]->rows;
    groups_[group]
      = {found[i]->applied, rows.empty()
                              ? INT64_MAX
                              : static_cast<std::int64_t>(rows.front().due_ms)};
    for (const auto& x : rows)
      if (x.due_ms <= queries[i].until_ms)
        enqueue(device_push::channel_id_for(x.channel, x.uid), {group, x.uid});
  }
}

void reminder_feed::enqueue(const std::string& source, due_queue::entry x) {
  if (taken_.contains(x.uid))
    return;
  taken_.emplace(x.uid, users_.begin());
  queue_.add(source, std::move(x));
}

void reminder_feed::release(const std::string& uid) {
  if (const auto found = taken_.extract(uid))
    users_.end(found.mapped());
}

/// A rejection delays only its own request.
waiting<void> reminder_feed::run_task(std::string uid) {
  const auto began_ms = services_.feeds.steady_ms();
  const auto done = co_await remind_user(services_, window_, uid);
  --tasks_;
  release(uid);
  note_wait(uid, done.dropped_chats == 0 ? done.waits_since_ms : 0);
  note_causes(uid, done, began_ms);
  if (done.store_failed
      || (done.response && webhooks::is_outage(*done.response)))
    pace_.fail(services_.feeds.steady_ms());
  else if (done.response)
    pace_.accept();
}

void reminder_feed::note_wait(const std::string& uid, std::int64_t since_ms) {
  const auto now_ms = services_.feeds.now_ms();
  if (failed_ && (failed_->uid == uid || now_ms >= failed_->forget_ms))
    failed_.reset();
  if (since_ms == 0 || (failed_ && failed_->since_ms < since_ms))
    return;
  failed_ = failed_request{uid, since_ms,
                           now_ms + retry_pause_ms(now_ms - since_ms)
                             + attempt_ms_max()};
}

/// A failure of the store names no user, and so concerns all.
void reminder_feed::note_causes(const std::string& uid, const task_outcome& x,
                                std::int64_t began_ms) {
  const auto now_ms = services_.feeds.steady_ms();
  const auto lead_ms = services_.feeds.now_ms() - now_ms;
  if (!x.store_failed)
    task_ended_ms_ = now_ms;
  const auto due_ms = x.due_ms == 0 ? began_ms : x.due_ms - lead_ms;
  webhooks::shared_lag::item wait{.name = uid,
                                  .user = x.caused_by.user,
                                  .since_ms = began_ms,
                                  .forget_ms = now_ms + attempt_ms_max()};
  if (x.response) {
    auto late = wait;
    late.since_ms = due_ms;
    late.ended_ms = began_ms;
    late_starts_.add(std::move(late), now_ms);
  }
  if (x.response && x.response->taken())
    failures_.accept(began_ms);
  if (x.waits_since_ms == 0 && !x.store_failed)
    return failures_.remove(uid);
  // The task has only moved other chats behind the request.
  if (x.due_ms == 0 && !x.store_failed)
    return;
  if (x.response && x.waits_since_ms != 0) {
    wait.other_user = x.caused_by.other_user;
    wait.is_outage = webhooks::fails_for_all(*x.response);
    wait.since_ms = std::min(due_ms, x.waits_since_ms - lead_ms);
    wait.forget_ms += retry_pause_ms(now_ms - wait.since_ms);
  } else {
    wait.user.clear();
  }
  failures_.add(std::move(wait), now_ms);
  if (x.dropped_chats != 0 && failures_.lag_ms(now_ms) > 0)
    services_.feeds.stats->add(counter::webhook_service_losses,
                               x.dropped_chats);
}

/// An attempt can have two requests.
std::int64_t reminder_feed::attempt_ms_max() const {
  return 2 * whole_ms(services_.feeds.config->webhook.timeout);
}

} // namespace jindou::actors::reminders
