#include "actors/chat/push/service/push_attempts.hpp"

#include "actors/chat/push/service/providers/push_devices.hpp"
#include "actors/chat/push/service/providers/response_table.hpp"
#include "actors/services/log_feeds/rejection.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

namespace {

using providers::action;
using providers::push_kind;

/// The shell waits 5 seconds for a command.
constexpr std::chrono::seconds test_time_max{4};

/// Browsers use a few services, but Microsoft's has dozens of hosts.
constexpr std::size_t working_hosts_max = 256;

/// A device that registers again for another environment or app of APNs begins
/// without a rest.
std::string rest_key_of(const push_registration& x) {
  return x.id + (x.sandbox ? 's' : 'p') + x.options.topic;
}

push_result result_of(action x) {
  switch (x) {
  case action::done:
    return push_result::sent;
  case action::remove:
    return push_result::removed;
  case action::rest:
    return push_result::rested;
  case action::drop:
    return push_result::dropped;
  default:
    return push_result::retried;
  }
}

/// The back end responds like a Web Push service. But a wrong URL or secret of
/// the webhook says nothing about the device.
providers::outcome webhook_outcome_of(unsigned retries,
                                      const outbound::response& x,
                                      double jitter) {
  providers::push_job job;
  job.retries = retries;
  auto res = providers::outcome_of(job, x, jitter);
  res.reason = x.summary(); // The body can quote the token.
  if (x.status == 404 || res.next == action::rest)
    res.next = action::drop;
  // Status 429 is about one device.
  res.concerns_all = webhooks::fails_for_all(x) && !res.throttled;
  return res;
}

} // namespace

/// Of the connections to the back end, `msg.offline` can have half, and
/// `msg.veto` needs some.
push_attempts::push_attempts(const push_services& services, shown_pushes& shown)
    : services_(services),
      shown_(shown),
      requests_(services.connections_max,
                services.feeds.config->webhook.pool_size / 4),
      random_(services.feeds.node) {
  // nop
}

/// While requests are scarce, a new push does not pass those that wait. It
/// would take each request that ends during its check.
bool push_attempts::must_wait(const chat_push& x, bool is_new,
                              std::int64_t now_ms) const {
  const auto to = x.destination();
  return !requests_.has_room(to, x.goes_first())
         || (is_new && requests_.is_crowded(to)
             && waiting_.has_due_before(x, now_ms));
}

void push_attempts::start(chat_push x, const push_registration& to,
                          providers::content what, push_effect effect) {
  const auto now_ms = services_.feeds.steady_ms();
  const auto is_new = x.device.empty();
  x.device = to.id;
  x.provider = to.provider;
  x.host = destination_of(to).host;
  x.failed_reads = 0;
  if (limits_.is_resting(rest_key_of(to), now_ms))
    return services_.note(x, skip_cause::resting);
  if (const auto free_ms = limits_.free_from(to.id); free_ms > now_ms)
    return wait_for_device(std::move(x), free_ms);
  if (must_wait(x, is_new, now_ms)) {
    // A busy chat keeps its place in the queue, or it would never get a turn.
    const auto due_ms
      = x.shown ? now_ms + shown_pushes::delay_ms
                : std::min(now_ms, waiting_.due_of(x).value_or(now_ms));
    return postpone(std::move(x), due_ms);
  }
  if (!x.shown)
    waiting_.replace_with(x);
  limits_.note_attempt(to.id, now_ms);
  for (auto* text : {&what.title, &what.body})
    if (text->empty())
      *text = to.fallback;
  what.is_transient = what.kind == push_kind::badge
                      && (what.badge > 0 || shown_.rang_outside_badge(x));
  attempt res{std::move(x), to, std::move(what)};
  if (!providers::takes(to, push_kind::badge))
    effect.counted = nullptr;
  res.is_followed = effect.counted || providers::takes(to, push_kind::replace);
  if (res.is_followed)
    res.cleared = shown_.begin(res.push, effect);
  res.preview = effect.preview;
  send(std::move(res));
}

void push_attempts::postpone(chat_push x, std::int64_t due_ms) {
  if (x.shown)
    return shown_.postpone(x, due_ms);
  for (const auto& dropped : waiting_.add(std::move(x), due_ms))
    services_.note(dropped, skip_cause::overflow);
}

/// A provider can pause a device for hours. If its push held the log position,
/// a restart would repeat the pushes of all users since then.
void push_attempts::wait_for_device(chat_push x, std::int64_t due_ms) {
  x.all.front().hold = nullptr;
  postpone(std::move(x), due_ms);
}

/// Thousands of pushes can wait for the limit of one device. They wait again
/// without a check, or their checks would delay the pushes of all users.
std::vector<chat_push> push_attempts::take_due(std::size_t most,
                                               const busy_users& busy,
                                               bool shares_room) {
  const auto now_ms = services_.feeds.steady_ms();
  std::vector<chat_push> res;
  const retry_queue::spare_fun has_spare
    = [this](const auto& to) { return !requests_.is_crowded(to); };
  const retry_queue::room_fun has_room = [&](const auto& to, bool goes_first) {
    return requests_.has_room(to, goes_first)
           && (!shares_room || has_spare(to));
  };
  while (res.size() < most) {
    auto one = waiting_.take_due(now_ms, has_room, busy, has_spare);
    if (!one)
      break;
    if (const auto free_ms = limits_.free_from(one->device); free_ms > now_ms) {
      wait_for_device(*std::move(one), free_ms);
      continue;
    }
    requests_.begin(one->destination(), one->goes_first());
    res.push_back(*std::move(one));
  }
  // The requests were only counted. They begin after the check.
  for (const auto& x : res)
    requests_.end(x.destination(), x.goes_first());
  return res;
}

/// The callbacks hold only a number, because they pass through other threads.
void push_attempts::send(attempt x) {
  const auto number = ++last_number_;
  x.erasures_before = services_.history->erasures();
  const auto& sent = running_.emplace(number, std::move(x)).first->second;
  const auto& push = sent.push;
  const auto& to = sent.to;
  requests_.begin(destination_of(to), push.goes_first());
  if (to.provider == push_provider::webhook)
    return services_.feeds.post(
      webhooks::hook::push, providers::webhook_body(to, sent.what),
      [this, number, retries = push.retries](const outbound::response& got) {
        const auto jitter = std::uniform_real_distribution<>{}(random_);
        on_outcome(number, webhook_outcome_of(retries, got, jitter));
      });
  services_.send(
    {providers::device_of(to), sent.what, push.retries, push.after_renewal},
    [this, number, run = services_.feeds.run](const providers::outcome& got) {
      run([this, number, got] { on_outcome(number, got); });
    });
}

void push_attempts::on_outcome(std::uint64_t number,
                               const providers::outcome& got) {
  auto x = std::move(running_.extract(number).mapped());
  const auto to = destination_of(x.to);
  const auto now_ms = services_.feeds.steady_ms();
  requests_.learn(to, got, now_ms, waiting_.has_due_before(x.push, now_ms));
  requests_.end(to, x.push.goes_first());
  if (got.status == 0)
    silent_.insert(to.provider);
  else
    silent_.erase(to.provider);
  x.push.after_renewal = got.next == action::renew;
  if (x.tested && x.push.after_renewal)
    return send(std::move(x));
  if (x.tested)
    x.tested(got);
  services_.note(x.push, result_of(got.next), got, x.erasures_before);
  note_scope(x.push, to, got);
  x.push.retries += got.next == action::retry ? 1 : 0;
  if (x.is_followed)
    note_shown(x, got);
  follow(std::move(x), got);
}

/// A user can name a host of Web Push that does not exist, but cannot take down
/// one that has worked.
void push_attempts::note_scope(const chat_push& x, const push_destination& to,
                               const providers::outcome& got) {
  if (got.next == action::done) {
    if (to.provider == push_provider::webpush
        && working_hosts_.size() < working_hosts_max)
      working_hosts_.insert(to.host);
  } else if (got.next != action::remove) {
    const auto concerns_all
      = got.concerns_all
        || (got.is_unreachable && working_hosts_.contains(to.host));
    services_.stats->add_failure(to.provider, concerns_all ? "" : x.uid,
                                 services_.feeds.steady_ms());
  }
}

void push_attempts::note_shown(const attempt& x,
                               const providers::outcome& got) {
  const auto now = services_.now();
  if (got.next != action::done)
    return shown_.reject(x.push, x.cleared,
                         result_of(got.next) == push_result::retried
                           ? std::optional{now.steady_ms + got.delay_ms}
                           : std::nullopt);
  const auto is_badge = x.what.kind == push_kind::badge;
  if (x.push.shown)
    ++(is_badge ? services_.stats->badges : services_.stats->replacements);
  shown_.accept(x.push, is_badge ? std::nullopt : std::optional{x.preview}, now,
                now.steady_ms
                  + whole_ms(services_.feeds.config->push.interval));
}

void push_attempts::follow(attempt x, const providers::outcome& got) {
  const auto until_ms = services_.feeds.steady_ms() + got.delay_ms;
  if (got.throttled)
    limits_.pause_until(x.to.id, until_ms);
  if (got.next == action::rest || (x.tested && got.next == action::done)) {
    limits_.rest_until(rest_key_of(x.to), until_ms);
  } else if (got.next == action::remove) {
    services_.feeds.loop->start(removals_.track(remove(std::move(x.to))));
  } else if (!x.tested && !x.push.shown
             && result_of(got.next) == push_result::retried) {
    wait_for_device(std::move(x.push), until_ms);
  }
}

std::int64_t push_attempts::working_late_ms() const {
  std::int64_t res = 0;
  for (std::size_t i = 0; i < services_.stats->late_ms.size(); ++i)
    if (const auto x = static_cast<push_provider>(i); !silent_.contains(x))
      res = std::max(res, late_ms(x));
  return res;
}

waiting<void> push_attempts::settle(settling& wait) const {
  const auto noted = last_number_;
  co_await wait.until("the response of a push provider", [&] {
    return std::all_of(
      running_.begin(), running_.upper_bound(noted),
      [this](const auto& x) { return silent_.contains(x.second.to.provider); });
  });
  co_await wait.until_ended("the removal of a registration", removals_);
}

/// After a failure, the next push gets the same response and tries again.
waiting<void> push_attempts::remove(push_registration x) {
  auto call = services_.call();
  [[maybe_unused]] const auto done
    = co_await remove_registration(call, std::move(x));
}

waiting<void>
push_attempts::test(std::string uid,
                    reply_ptr<std::vector<tested_device>> answer) {
  const auto deadline = services_.feeds.loop->now() + test_time_max;
  auto call = services_.call();
  std::vector<std::string> uids{uid};
  const auto found
    = co_await read_usable_devices(services_, call, std::move(uids));
  if (!found)
    co_return answer->answer(found.error());
  const auto& all = found->front();
  std::vector<tested_device> res;
  if (all.empty())
    co_return answer->answer(std::move(res));
  const pending_replies<providers::outcome> replies{services_.feeds.loop,
                                                    deadline, all.size()};
  for (const auto& to : all) {
    send({{uid, {}, {}, to.id, to.provider},
          to,
          {"Test", to.fallback, {{"uid", uid}}, "test"},
          replies.receiver(res.size())});
    res.push_back({to.id, to_string(to.provider), to.device_flag});
  }
  const auto outcomes = co_await replies.all();
  for (std::size_t i = 0; i < res.size(); ++i)
    if (const auto& x = outcomes[i]) {
      res[i].result
        = push_result_names[static_cast<std::size_t>(result_of(x->next))];
      res[i].status = x->status;
      res[i].reason = x->reason;
    }
  answer->answer(std::move(res));
}

} // namespace jindou::actors::device_push
