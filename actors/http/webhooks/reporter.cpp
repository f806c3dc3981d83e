#include "actors/http/webhooks/reporter.hpp"

#include "actors/http/webhooks/account_source.hpp"
#include "actors/http/webhooks/changes/change_feed.hpp"
#include "actors/http/webhooks/notify/notify_feed.hpp"
#include "actors/http/webhooks/offline_feed.hpp"
#include "actors/http/webhooks/status_feed.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

namespace jindou::actors::webhooks {

/// Passes tasks from actors to the thread that sends the webhooks. It limits
/// the memory of the queued tasks. Webhook events above that limit are dropped
/// and counted.
class reporter::inlet {
public:
  inlet(const event_loop& to, metrics_ptr stats, counter dropped)
      : run_(to.entrance()),
        defer_(to.deferred_entrance()),
        stats_(std::move(stats)),
        dropped_(dropped) {
    // nop
  }

  void pass(std::size_t reports, std::size_t bytes,
            std::function<void()> task) const {
    if (*held_ >= bytes_max)
      return stats_->add(dropped_, reports);
    const auto queued = *held_ += bytes + task_bytes;
    const auto& queue = queued < deferred_bytes_max ? defer_ : run_;
    queue([held = held_, bytes, f = std::move(task)] {
      *held -= bytes + task_bytes;
      f();
    });
  }

private:
  static constexpr std::size_t bytes_max = 32 << 20;
  static constexpr std::size_t task_bytes = 256;
  /// Deferred events reach their feed together, and must fit into its memory.
  static constexpr std::size_t deferred_bytes_max = 64 << 10;

  executor run_;
  executor defer_;
  metrics_ptr stats_;
  counter dropped_;
  std::shared_ptr<std::atomic<std::size_t>> held_
    = std::make_shared<std::atomic<std::size_t>>(0);
};

template <class Feed, class... Args>
Feed* reporter::add(hook which, const Args&... args) {
  auto x = std::make_unique<Feed>(services_, args...);
  auto* res = x.get();
  feeds_[which] = std::move(x);
  return res;
}

reporter::reporter(feed_services services, const destinations& all,
                   const start_positions& positions,
                   std::shared_ptr<hook_health> health)
    : services_(std::move(services)), health_(std::move(health)) {
  services_.loop = loop_.gate();
  services_.run = loop_.entrance();
  services_.post = [post = services_.post, run = services_.run](
                     hook which, std::string body, response_fun done) {
    post(which, std::move(body),
         [run, f = std::move(done)](response x) mutable {
           run([fun = std::move(f), got = std::move(x)] { fun(got); });
         });
  };
  open_skipped_list(all, positions);
  for (auto& [which, groups] : positions)
    if (!all.has(which))
      add<position_eraser>(which, which, groups);
    else if (which == hook::offline)
      offline_ = add<offline_feed>(which, groups, &sessions_, &history_);
    else if (reports_changes(which))
      add<change_feed>(which, which, groups);
    else
      add<notify_feed>(which, which, groups, std::ref(*skipped_));
  if (all.has(hook::online_status))
    add<status_feed>(hook::online_status, &sessions_);
  if (all.has(hook::online_status) || all.has(hook::offline))
    presence_ = std::make_shared<presence_inlet>(
      services_.run, loop_.deferred_entrance(), sessions_, history_);
  if (all.has(hook::data_source)) {
    accounts_ = std::make_shared<system_accounts>();
    add<account_source>(hook::data_source, accounts_);
  }
}

void reporter::open_skipped_list(const destinations& all,
                                 const start_positions& positions) {
  std::vector<hook> enabled;
  for (auto which : {hook::notify, hook::agent})
    if (all.has(which))
      enabled.push_back(which);
  if (enabled.empty())
    return;
  const auto& logs = positions.at(enabled.front());
  std::vector<group_id> groups(logs.size());
  std::ranges::transform(logs, groups.begin(), &log_cursor::group);
  skipped_ = std::make_unique<skipped_list>(services_, std::move(groups),
                                            std::move(enabled));
}

std::function<void(skipped_request)> reporter::skipped_commands() const {
  if (!skipped_)
    return nullptr;
  return [run = services_.run, to = skipped_.get()](skipped_request x) {
    run([to, request = std::move(x)] { to->run(request); });
  };
}

reporter::~reporter() {
  loop_.stop();
}

void reporter::start(reply_ptr<void> done) {
  awaited_ = std::move(done);
  loop_.start("webhook-feeds", [this] { return step(); }, report_exception);
}

void reporter::drain(reply_ptr<void> done) {
  services_.run([this, x = std::move(done)] {
    stopping_ = true;
    awaited_ = x;
  });
}

std::int64_t reporter::step() {
  sessions_.advance(services_.steady_ms());
  for (auto& [which, x] : feeds_) {
    x->step(stopping_);
    health_->note(which, x->backlog());
  }
  auto ready = [this](auto& x) {
    return stopping_ ? x.second->drained() : x.second->started();
  };
  if (awaited_ && std::ranges::all_of(feeds_, ready))
    std::exchange(awaited_, nullptr)->answer({});
  return std::min(
    poll_interval_ms,
    whole_ms(services_.config->webhook.msg_notify_event_push_interval));
}

reporter::unlogged_fun reporter::unlogged_listener() const {
  if (offline_ == nullptr)
    return nullptr;
  inlet way{loop_, services_.stats, counter::webhook_offline_dropped};
  return [way, to = offline_](const std::shared_ptr<const push_content>& x,
                              uid_parts receivers) {
    auto bytes = receivers.size() * sizeof(uid_parts::value_type);
    for (auto& item : x->items)
      bytes += sizeof item + item.stored.record.size();
    way.pass(x->items.size(), bytes,
             [to, x, all = std::move(receivers)] { to->add(*x, all); });
  };
}

} // namespace jindou::actors::webhooks
