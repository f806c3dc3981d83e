#include "actors/chat/push/service/push_feed.hpp"

#include "messages/memory_gate.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::device_push {

namespace {

/// The pause before the next check of a chat that got no push. It limits the
/// reads for the members of a busy group.
constexpr std::int64_t check_pause_ms = 1'000;

/// A SEND can wait for one query of each running check.
constexpr std::size_t running_checks_max = 4;

/// A further check starts at once after a full batch, and else after this time.
/// Without it, the checks would get only a few pushes each.
constexpr std::int64_t check_gap_ms = 100;

/// A push is dropped after the store has failed for about so many seconds.
constexpr unsigned failed_reads_max = 60;

/// A stop starts pushes for this long. A slow provider must not use up the time
/// in which a cluster node hands over its Raft groups and its clients.
constexpr std::int64_t stop_pushes_ms = 3'000;

constexpr auto due_pushes_lag = "pushes that are due";

} // namespace

push_feed::push_feed(push_services services,
                     const std::vector<log_cursor>& at_start)
    : services_(std::move(services)),
      pacer_(chat_pacer::bytes_for(services_.feeds.memory_limit)),
      reads_(
        scaled_to_memory(pacer_.bytes_max() / 8, services_.feeds.memory_limit)),
      shown_(scaled_to_memory(shown_pushes::usual_bytes,
                              services_.feeds.memory_limit)),
      intake_(services_, at_start, pacer_, *services_.changes,
              {.reads = &reads_}),
      attempts_(services_, shown_) {
  // nop
}

void push_feed::test(std::string uid,
                     reply_ptr<std::vector<tested_device>> answer) {
  services_.feeds.loop->start(
    attempts_.test(std::move(uid), std::move(answer)));
}

void push_feed::step(bool stopping) {
  ++steps_;
  take_changes();
  intake_.step(stopping);
  publish_stats();
  const auto now_ms = services_.feeds.steady_ms();
  if (stopping && !stop_ms_ && checks_.empty()) {
    stop_ms_ = now_ms + stop_pushes_ms;
    shown_.hurry(now_ms);
  }
  // The stop waits for the running checks, whose updates must hurry too.
  if (stop_ms_ ? now_ms > *stop_ms_ : stopping)
    return;
  while (may_start_check(now_ms))
    if (!start_check(now_ms))
      break;
}

/// Waits for a step, which takes the changes, and for the checks that run then.
waiting<void> push_feed::settle_round(settling& wait) {
  co_await wait.until_risen(due_pushes_lag, steps_);
  co_await wait.until_ended(due_pushes_lag, open_checks_);
}

/// A check passes a push to the retries if its provider has no free request.
waiting<void> push_feed::settle(settling& wait) {
  const auto* lag = due_pushes_lag;
  const auto now_ms = services_.feeds.steady_ms;
  co_await settle_round(wait);
  co_await intake_.settle(wait);
  co_await wait.until_taken(lag, [&] { return pacer_.late_ms(now_ms()); });
  const auto noted_ms = now_ms();
  co_await wait.until(lag, [&] { return !shown_.has_due(noted_ms); });
  co_await settle_round(wait);
  co_await wait.until_taken(lag, [&] { return attempts_.working_late_ms(); });
  co_await settle_round(wait);
  co_await attempts_.settle(wait);
  wait.note_postponed(attempts_.waiting_bytes() != 0 || !attempts_.is_idle(),
                      "a provider, or a retry");
  wait.note_postponed(pacer_.has_messages() || !checks_.empty()
                        || shown_.has_due(now_ms() + shown_pushes::soon_ms),
                      "the end of a delay or an interval");
}

void push_feed::publish_stats() const {
  auto& to = *services_.stats;
  to.waiting_bytes
    = intake_.waiting_bytes() + pacer_.bytes() + attempts_.waiting_bytes();
  to.remembered_bytes = shown_.bytes();
  to.check_late_ms
    = std::max(intake_.late_ms(), pacer_.late_ms(services_.feeds.steady_ms()));
  for (std::size_t i = 0; i < to.late_ms.size(); ++i) {
    const auto provider = static_cast<push_provider>(i);
    to.late_ms[i] = attempts_.late_ms(provider);
    to.service_late_ms[i] = attempts_.service_late_ms(provider);
  }
}

/// A running check can start a push that a change has already outdated. So the
/// check keeps the changes that can concern it, until `end_check`.
void push_feed::take_changes() {
  const auto found = services_.changes->take();
  if (found.dropped > 0)
    services_.stats->add(skip_cause::overflow, found.dropped);
  const auto now_ms = services_.feeds.steady_ms();
  reads_.expire(now_ms);
  for (const auto& x : found.all) {
    shown_.on_change(x.channel, x.uid, now_ms);
    if (x.uid.empty())
      intake_.on_change(x.channel);
    if (x.read_to != 0)
      take_reading(x, now_ms);
    for (auto& check : checks_)
      if (x.uid.empty() || check.users.contains(x.uid))
        check.missed.add(x.channel, x.uid);
  }
}

void push_feed::take_reading(const change_inbox::change& x,
                             std::int64_t now_ms) {
  reads_.add(x.uid, x.channel, x.read_to);
  const auto read = pacer_.take_read(x.uid, x.channel, x.read_to, now_ms);
  if (!read.empty())
    services_.note({x.uid, x.channel}, read);
}

bool push_feed::may_start_check(std::int64_t now_ms) const {
  const auto most = std::min(services_.parallel_reads, running_checks_max);
  return checks_.empty() || (checks_.size() < most && now_ms >= next_check_ms_);
}

/// Returns false if no push is due.
bool push_feed::start_check(std::int64_t now_ms) {
  auto due = take_due();
  if (due.empty())
    return false;
  next_check_ms_ = due.size() < batch_size_ ? now_ms + check_gap_ms : now_ms;
  const auto check = checks_.emplace(checks_.end());
  check->all.reserve(due.size());
  for (auto& x : due) {
    intake_.drop_lost(x);
    check->users.insert(x.uid);
    check->has_retries = check->has_retries || x.is_retry();
    check->all.push_back({std::move(x)});
  }
  busy_.insert(check->users.begin(), check->users.end());
  services_.feeds.loop->start(open_checks_.track(check_and_send(check)));
  return true;
}

/// Retries get at most half of a batch and updates a quarter, so that they
/// never stop new pushes. Updates are last, because a new push can replace one.
/// Several checks with retries can count on the same free request. So only the
/// first one takes those of a destination whose requests are scarce.
std::vector<chat_push> push_feed::take_due() {
  const auto now = services_.now();
  auto res = attempts_.take_due(
    (batch_size_ + 1) / 2, busy_,
    std::ranges::any_of(checks_, &running_check::has_retries));
  auto updates = shown_.take_due(now, (batch_size_ + 3) / 4, busy_);
  const auto room
    = batch_size_ - std::min(batch_size_ - 1, res.size() + updates.size());
  const auto until_ms = stop_ms_ ? INT64_MAX : now.steady_ms;
  for (auto& x : pacer_.take_due(until_ms, room, busy_)) {
    if (stop_ms_)
      for (auto& one : x.all)
        one.due_ms = 0;
    res.push_back(std::move(x));
  }
  std::ranges::move(updates, std::back_inserter(res));
  return res;
}

waiting<void> push_feed::check_and_send(check_place check) {
  auto& all = check->all;
  co_await check_pushes(services_, all);
  take_changes(); // A user can have read a message during its check.
  batch_size_ = std::ranges::any_of(all, &checked_push::failed)
                  ? (batch_size_ + 1) / 2
                  : std::min(2 * batch_size_, batch_size_max());
  for (auto& x : all) {
    auto& failures = x.push.failed_reads;
    failures = x.failed ? failures + 1 : 0;
    if (failures > failed_reads_max) {
      services_.note(x.push, skip_cause::unavailable);
      x.push.all.clear();
      failures = 0;
    }
    if (x.push.shown)
      carry_out_update(x);
    else
      carry_out(x);
  }
  end_check(check);
}

void push_feed::end_check(check_place check) {
  const auto missed = check->missed.take();
  services_.stats->add(skip_cause::overflow, missed.dropped);
  const auto now_ms = services_.feeds.steady_ms();
  for (const auto& x : missed.all)
    shown_.on_change(x.channel, x.uid, now_ms);
  for (const auto& uid : check->users)
    busy_.erase(uid);
  checks_.erase(check);
}

void push_feed::carry_out(checked_push& x) {
  auto& push = x.push;
  const auto interval_ms = whole_ms(services_.feeds.config->push.interval);
  auto pause_ms
    = x.failed ? check_pause_ms : std::min(check_pause_ms, interval_ms);
  services_.note(push, x.decision.skipped);
  const auto read_to = reads_.read_to(push.uid, push.channel);
  if (x.decision.chosen
      && push.all[*x.decision.chosen].is_covered_by(read_to)) {
    services_.note(push, take_read(push, read_to));
  } else if (x.decision.chosen) {
    const auto chosen = take_chosen(push.all, *x.decision.chosen);
    auto one = push;
    one.all = {chosen};
    for (const auto& to : x.devices)
      attempts_.start(one, to, x.what, x.effect);
    push.rung_ms = services_.feeds.now_ms();
    pause_ms = interval_ms;
  } else if (x.failed && stop_ms_) {
    left_.push_back(push);
    push.all.clear();
  }
  const auto next_ms = services_.feeds.steady_ms() + pause_ms;
  if (push.device.empty())
    pacer_.finish(std::move(push), next_ms);
  else if (!push.all.empty())
    attempts_.postpone(std::move(push), next_ms);
}

void push_feed::carry_out_update(checked_push& x) {
  if (x.push.all.empty())
    return;
  const auto later_ms = services_.feeds.steady_ms() + check_pause_ms;
  const auto is_badge = x.what.kind == providers::push_kind::badge;
  if (x.devices.empty() && !x.failed)
    shown_.forget(x.push);
  else if (x.decision.chosen && shown_.needs(x.push, is_badge))
    attempts_.start(std::move(x.push), x.devices.front(), x.what, x.effect);
  // The push that has overtaken a replacement can still fail.
  else if (x.failed || (x.decision.chosen && !is_badge))
    shown_.postpone(x.push, later_ms);
}

} // namespace jindou::actors::device_push
