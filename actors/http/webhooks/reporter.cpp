#include "actors/http/webhooks/reporter.hpp"

#include "actors/http/webhooks/account_source.hpp"
#include "actors/http/webhooks/changes/change_feed.hpp"
#include "actors/http/webhooks/notify/notify_feed.hpp"
#include "actors/http/webhooks/offline_feed.hpp"
#include "actors/http/webhooks/status_feed.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

constexpr std::size_t unlogged_bytes_max = 32 << 20;
constexpr std::size_t unlogged_task_bytes = 256;

/// Deferred messages reach their feed together, and must fit into its memory.
constexpr std::size_t deferred_bytes_max = 64 << 10;

std::size_t unlogged_bytes_of(const push_content& x,
                              const uid_parts& receivers) {
  auto res
    = unlogged_task_bytes + (receivers.size() * sizeof(uid_parts::value_type));
  for (const auto& item : x.items)
    res += sizeof item + item.stored.record.size();
  return res;
}

} // namespace

std::shared_ptr<presence_inlet> presence_inlet_of(const reporter_memory_ptr& to,
                                                  const metrics_ptr& stats) {
  const auto entrance = [&](bool is_urgent) -> executor {
    return [to, stats, is_urgent](std::function<void()> task) {
      if (!to->inbox.add(std::move(task), is_urgent))
        stats->add(counter::service_requests_rejected);
    };
  };
  return std::make_shared<presence_inlet>(entrance(true), entrance(false),
                                          to->sessions, to->history);
}

unlogged_fun unlogged_inlet_of(reporter_memory_ptr to, metrics_ptr stats) {
  return [memory = std::move(to), counters = std::move(stats)](
           const std::shared_ptr<const push_content>& x, uid_parts receivers) {
    const auto bytes = unlogged_bytes_of(*x, receivers);
    auto task = [in = memory.get(), bytes, x, all = std::move(receivers)] {
      in->unlogged_bytes -= bytes;
      in->offline->add(*x, all);
    };
    const auto before = memory->unlogged_bytes.fetch_add(bytes);
    if (before < unlogged_bytes_max
        && memory->inbox.add(std::move(task),
                             before + bytes >= deferred_bytes_max))
      return;
    memory->unlogged_bytes -= bytes;
    counters->add(counter::webhook_offline_dropped, x->items.size());
    counters->add(counter::webhook_service_losses, x->items.size());
  };
}

reporter::reporter(service_context& context, feed_services of,
                   const destinations& all, reporter_memory_ptr memory,
                   std::shared_ptr<hook_health> health)
    : feed_service(context, std::move(of)),
      memory_(std::move(memory)),
      health_(std::move(health)) {
  open_skipped_list(all);
  for (const auto& [which, groups] : *services().starts)
    if (!all.has(which))
      add<position_eraser>(which, services(), which, groups);
    else if (which == hook::offline)
      memory_->offline
        = add<offline_feed>(which, services(), groups, &memory_->sessions,
                            &memory_->history, &memory_->inbox);
    else if (reports_changes(which))
      add<change_feed>(which, services(), which, groups);
    else
      notify_feeds_.push_back(add<notify_feed>(which, services(), which, groups,
                                               std::ref(*skipped_)));
  memory_->sessions.keeps_device_ids = all.has(hook::session_status);
  for (const auto which : {hook::online_status, hook::session_status})
    if (all.has(which))
      add<status_feed>(which, services(), &memory_->sessions, which);
  if (all.has(hook::data_source))
    add<account_source>(hook::data_source, services(), memory_->accounts);
}

reporter::~reporter() {
  memory_->sessions.on_change = nullptr;
  memory_->offline = nullptr;
}

void reporter::open_skipped_list(const destinations& all) {
  std::vector<hook> enabled;
  for (auto which : {hook::notify, hook::agent})
    if (all.has(which))
      enabled.push_back(which);
  if (enabled.empty())
    return;
  const auto& logs = services().starts->at(enabled.front());
  std::vector<group_id> groups(logs.size());
  std::ranges::transform(logs, groups.begin(), &log_cursor::group);
  skipped_ = std::make_unique<skipped_list>(services(), std::move(groups),
                                            std::move(enabled));
}

void reporter::run_command(const skipped_request& x) {
  if (!x.channel)
    return skipped_->run(x);
  // A message enters the list before its retries end, so this order finds it.
  std::optional<skipped_message> retried;
  for (const auto* one : notify_feeds_)
    if (!retried)
      retried = one->retried_in(*x.channel);
  auto both = x;
  both.answer = make_reply<skipped_report>(
    [to = x.answer, retried](result<skipped_report> report) {
      if (report)
        report->retried = retried;
      to->answer(std::move(report));
    });
  skipped_->run(both);
}

void reporter::before_step() {
  memory_->inbox.run();
  memory_->sessions.advance(services().steady_ms());
}

void reporter::after_step(hook which, const webhook_backlog& x) {
  health_->note(which, x);
}

} // namespace jindou::actors::webhooks
