#include "actors/services/reminders/reminder_feed.hpp"

#include "actors/services/log_feeds/rejection.hpp"
#include "actors/services/reminders/reminder_task.hpp"
#include "actors/services/reminders/user_reminders.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// A busy Raft group is asked for its due chats at this interval.
constexpr std::int64_t due_look_interval_ms = 200;

/// The tasks use at most an eighth of `webhook.pool-size`.
constexpr std::size_t pool_share = 8;

} // namespace

reminder_feed::reminder_feed(reminder_services services,
                             const std::vector<log_cursor>& at_start)
    : services_(std::move(services)), intake_(services_, at_start) {
  // nop
}

void reminder_feed::step(bool stopping) {
  intake_.step(stopping);
  const auto& feeds = services_.feeds;
  if (stopping)
    return;
  if (queue_.empty() && !looking_ && feeds.steady_ms() >= next_look_ms_)
    look();
  while (!queue_.empty() && pace_.may_send(feeds.steady_ms())
         && tasks_ < feeds.config->webhook.pool_size / pool_share) {
    auto [group, uid] = std::move(queue_.front());
    queue_.pop_front();
    if (!feeds.leads(group)) {
      taken_.erase(uid);
      continue;
    }
    ++tasks_;
    feeds.loop->start(run_task(std::move(uid)));
  }
}

webhook_backlog reminder_feed::backlog() const {
  const auto now_ms = services_.feeds.now_ms();
  auto since_ms = now_ms - intake_.lag_ms();
  for (const auto& [group, x] : groups_)
    if (services_.feeds.leads(group))
      since_ms = std::min(since_ms, x.first_due_ms);
  if (failed_ && now_ms < failed_->forget_ms)
    since_ms = std::min(since_ms, failed_->since_ms);
  return {intake_.positions().entries_behind() + taken_.size(),
          now_ms - since_ms};
}

/// A group needs no query while its log has not moved and nothing is due.
void reminder_feed::look() {
  const auto& feeds = services_.feeds;
  next_look_ms_ = feeds.steady_ms() + due_look_interval_ms;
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
  if (queries.empty())
    return;
  looking_ = true;
  feeds.loop->start(read_due(std::move(queries)));
}

waiting<void>
reminder_feed::read_due(std::vector<fetch_due_reminders> queries) {
  auto call = services_.feeds.call();
  call.tolerate_lag({});
  const auto found = co_await call.read_all(queries);
  looking_ = false;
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
      if (x.due_ms <= queries[i].until_ms && taken_.insert(x.uid).second)
        queue_.emplace_back(group, x.uid);
  }
}

/// A rejection delays only its own request.
waiting<void> reminder_feed::run_task(std::string uid) {
  const auto done = co_await remind_user(services_, uid);
  --tasks_;
  taken_.erase(uid);
  note_wait(uid, done.waits_since_ms);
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
  const auto attempt_ms = 2 * whole_ms(services_.feeds.config->webhook.timeout);
  failed_ = failed_request{
    uid, since_ms, now_ms + retry_pause_ms(now_ms - since_ms) + attempt_ms};
}

} // namespace jindou::actors::reminders
