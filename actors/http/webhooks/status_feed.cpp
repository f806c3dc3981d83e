#include "actors/http/webhooks/status_feed.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/webhooks/presence/status_texts.hpp"
#include "actors/services/log_feeds/rejection.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// The maximum number of `user.onlinestatus` requests in flight at once, not
/// counting retries.
constexpr std::size_t status_requests_max = 8;

/// A longer gap between two steps means that the process was suspended. That
/// time does not count as contact to the other nodes.
constexpr std::int64_t step_gap_ms_max = 1'000;

} // namespace

std::string journal_path_of(const std::string& session_file, hook which) {
  return session_file.empty() || which == hook::online_status
           ? session_file
           : session_file + "-with-devices";
}

status_feed::status_feed(const feed_services& services,
                         session_ledger* sessions, hook which)
    : services_(services),
      which_(which),
      bytes_max_(which == hook::online_status
                   ? bytes_max
                   : bytes_max * session_entry_factor),
      entries_(*sessions, services.has_majority != nullptr,
               {[this](const status_entry& x) { return add(x); },
                [this] { return bytes_ < bytes_max_ / 2; },
                services.leads_user},
               which == hook::online_status),
      journal_(journal_path_of(services.session_file, which)),
      last_step_ms_(services.steady_ms()) {
  auto open = sessions->sessions_of(services.node);
  if (which == hook::online_status)
    for (auto& x : open)
      x.device_id.clear();
  entries_.take_over(journal_.compact(last_step_ms_, open));
  listen_to(*sessions);
}

void status_feed::listen_to(session_ledger& sessions) {
  auto first = std::exchange(
    sessions.on_change, [this](auto& x, auto whose) { on_change(x, whose); });
  sessions.repeat_orphans();
  if (first && which_ == hook::session_status)
    sessions.on_change = [this, first](auto& x, auto whose) {
      first(x, whose);
      on_change(x, whose);
    };
}

/// The last release must be able to read the journal of `user.onlinestatus`, so
/// that one gets no device ids.
void status_feed::on_change(online_change x, session_ledger::duty whose) {
  if (which_ == hook::online_status)
    x.device_id = {};
  if (x.online && whose == session_ledger::duty::this_node)
    journal_.add(x);
  if (!entries_.on_change(x, whose))
    for (const auto as :
         {counter::webhook_status_dropped, counter::webhook_service_losses})
      services_.stats->add(as);
}

bool status_feed::add(const status_entry& x) {
  while (bytes_ >= bytes_max_ && !failed_.empty()) {
    for (auto& old : failed_.begin()->second)
      forget(old, counter::webhook_status_dropped);
    services_.stats->add(counter::webhook_service_losses,
                         failed_.begin()->second.size());
    failed_.erase(failed_.begin());
  }
  auto& device = x.change.device;
  entry fresh{std::string{x.change.uid},
              which_ == hook::online_status
                ? online_status_suffix(x)
                : session_status_json(x, services_.now_ms()),
              services_.steady_ms()};
  if (!x.change.online && device.node() == services_.node)
    fresh.own_logout = device.connection;
  if (bytes_ >= bytes_max_) {
    count_end(fresh, counter::webhook_status_dropped);
    services_.stats->add(counter::webhook_service_losses);
    return false;
  }
  fresh.number = untried_.begin();
  fresh_.push_back(std::move(fresh));
  bytes_ += fresh_.back().bytes();
  ++times_[fresh_.back().since_ms];
  ++size_;
  return true;
}

void status_feed::step(bool stopping) {
  auto now = services_.steady_ms();
  auto gap = std::min(now - std::exchange(last_step_ms_, now), step_gap_ms_max);
  expire(now);
  // Without a majority, this node does not know whether its users have moved to
  // other nodes. The majority reports the loss of its sessions meanwhile.
  auto in_contact = !services_.has_majority || services_.has_majority();
  if (in_contact)
    entries_.advance(contact_ms_ += gap);
  if (in_contact || stopping)
    send_due(stopping, now);
  journal_.flush(false, now);
}

waiting<void> status_feed::settle(settling& wait) {
  const auto noted = untried_.last();
  co_await wait.until(lag_of(which_), [&] {
    if (!untried_.has_passed(noted))
      next_push_ms_ = 0;
    return untried_.has_passed(noted);
  });
  wait.note_postponed(size_ > untried_.size(), retry_of(which_));
}

void status_feed::send_due(bool stopping, std::int64_t now_ms) {
  while (!fresh_.empty() && in_flight_ < status_requests_max
         && (stopping || now_ms >= next_push_ms_)) {
    auto entries = take_fresh();
    // Only a full request is followed by another one at once. One that `post`
    // must shorten may consist of the same failed entries again.
    if (entries.size() < pace_.size(batch_max)
        || entries.size() > pace_.size(SIZE_MAX))
      next_push_ms_
        = now_ms
          + whole_ms(services_.config->webhook.msg_notify_event_push_interval);
    if (entries.empty())
      break;
    post(std::move(entries), false);
  }
  if (!failed_.empty() && !retrying_ && !stopping && pace_.may_send(now_ms))
    retry();
}

status_feed::batch status_feed::take_fresh() {
  batch res;
  batch held;
  auto size = pace_.size(batch_max);
  for (; !fresh_.empty() && res.size() < size; fresh_.pop_front()) {
    auto& to = posted_.contains(fresh_.front().uid) ? held : res;
    take_failed(fresh_.front().uid, to);
    to.push_back(std::move(fresh_.front()));
  }
  put_back(held, 0);
  return res;
}

/// Moves all but the first `kept` entries to the front of the queue. They are
/// older than the queued entries of their users, so the order is kept.
void status_feed::put_back(batch& entries, std::size_t kept) {
  for (; entries.size() > kept; entries.pop_back())
    fresh_.push_front(std::move(entries.back()));
}

void status_feed::take_failed(const std::string& uid, batch& to) {
  if (auto found = failed_.extract(uid))
    std::ranges::move(found.mapped(), std::back_inserter(to));
}

void status_feed::retry() {
  batch entries;
  while (!failed_.empty() && entries.size() < pace_.size(retry_size_)) {
    auto next = failed_.upper_bound(last_retried_);
    last_retried_ = (next == failed_.end() ? failed_.begin() : next)->first;
    take_failed(last_retried_, entries);
  }
  post(std::move(entries), true);
}

void status_feed::post(batch entries, bool again) {
  put_back(entries, pace_.size(SIZE_MAX));
  journal_.flush(true, services_.steady_ms());
  auto body = http::json_array(entries, [this](const entry& x) {
    return which_ == hook::online_status ? http::json_text(x.uid + x.rest)
                                         : x.rest;
  });
  for (auto& x : entries)
    posted_.insert(x.uid);
  auto done = [this, again, all = std::move(entries),
               sent_ms = services_.steady_ms()](const response& x) mutable {
    if (again) {
      retrying_ = false;
      adapt_retries(all, x);
    } else {
      --in_flight_;
    }
    note_causes(all, x, sent_ms);
    on_response(std::move(all), x);
  };
  services_.post(which_, std::move(body), std::move(done));
  if (again)
    retrying_ = true;
  else
    ++in_flight_;
}

void status_feed::on_response(batch entries, const response& answer) {
  for (const auto& x : entries)
    posted_.erase(x.uid);
  if (answer.too_large() && entries.size() > 1) {
    pace_.lower((entries.size() + 1) / 2);
    next_push_ms_ = 0;
    return put_back(entries, 0);
  }
  if (answer.taken())
    pace_.accept(entries.size(), batch_max);
  else
    pace_.fail(services_.steady_ms());
  for (auto& x : entries) {
    untried_.end(x.number);
    if (answer.taken()) {
      forget(x, counter::webhook_reports);
      continue;
    }
    auto& of_user = failed_[x.uid];
    of_user.push_back(std::move(x));
  }
}

void status_feed::note_causes(const batch& entries, const response& answer,
                              std::int64_t sent_ms) {
  const auto now = services_.steady_ms();
  const auto forget_ms
    = now + backoff::of_report_ms + whole_ms(services_.config->webhook.timeout);
  if (answer.taken())
    failures_.accept(sent_ms);
  for (const auto& x : entries) {
    if (answer.taken())
      failures_.remove(x.uid);
    else
      failures_.add(
        {x.uid, x.uid, "", fails_for_all(answer), x.since_ms, forget_ms}, now);
  }
}

void status_feed::adapt_retries(const batch& entries, const response& answer) {
  if (answer.taken())
    retry_size_ = std::min(2 * retry_size_, batch_max);
  else if (!fails_for_all(answer) && entries.front().uid != entries.back().uid)
    retry_size_ = (std::min(retry_size_, entries.size()) + 1) / 2;
}

void status_feed::expire(std::int64_t now_ms) {
  auto limit = now_ms - whole_ms(services_.config->webhook.retry_time);
  if (now_ms < next_expiry_ms_ || failed_.empty()
      || times_.begin()->first >= limit)
    return;
  next_expiry_ms_ = now_ms + backoff::of_receiver_ms;
  const auto before = size_;
  for (auto& [uid, entries] : failed_)
    std::erase_if(entries, [&](const entry& x) {
      if (x.since_ms < limit)
        forget(x, counter::webhook_status_dropped);
      return x.since_ms < limit;
    });
  std::erase_if(failed_, [](auto& x) { return x.second.empty(); });
  if (failures_.lag_ms(now_ms) > 0)
    services_.stats->add(counter::webhook_service_losses, before - size_);
}

void status_feed::forget(const entry& x, counter as) {
  count_end(x, as);
  entries_.on_finished(x.uid);
  bytes_ -= x.bytes();
  --size_;
  if (--times_[x.since_ms] == 0)
    times_.erase(x.since_ms);
}

void status_feed::count_end(const entry& x, counter as) {
  services_.stats->add(as);
  if (x.own_logout != 0)
    journal_.add({x.uid, {x.own_logout}, false});
}

webhook_backlog status_feed::backlog() const {
  const auto now = services_.steady_ms();
  return {.waiting = size_,
          .lag_ms = times_.empty() ? 0 : now - times_.begin()->first,
          .shared_lag_ms
          = std::max(failures_.lag_ms(now),
                     fresh_.empty() ? 0 : now - fresh_.front().since_ms)};
}

} // namespace jindou::actors::webhooks
