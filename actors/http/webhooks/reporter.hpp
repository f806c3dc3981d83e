#pragma once

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/basics/recording/skipped_messages.hpp"
#include "actors/http/webhooks/hook_health.hpp"
#include "actors/http/webhooks/presence/presence_inlet.hpp"
#include "actors/http/webhooks/task_inbox.hpp"
#include "actors/services/log_feeds/feed_service.hpp"
#include "actors/services/log_feeds/receiver_lists.hpp"
#include "messages/pools/push.hpp"

#include <atomic>
#include <vector>

namespace jindou::actors::webhooks {

class notify_feed;
class offline_feed;
class skipped_list;

/// The state of the service `webhooks` that is stored nowhere, and therefore
/// outlives its restarts.
struct reporter_memory {
  task_inbox inbox;
  /// The memory of the messages in `inbox`.
  std::atomic<std::size_t> unlogged_bytes{0};
  /// The system accounts of the data source.
  std::shared_ptr<system_accounts> accounts
    = std::make_shared<system_accounts>();

  // -- only for the reporter and the tasks that it runs -----------------------

  session_ledger sessions;
  delivery_history history;
  /// The feed of the current run.
  offline_feed* offline = nullptr;
};

using reporter_memory_ptr = std::shared_ptr<reporter_memory>;

/// Returns the entrance for changes of sessions and subscribers.
std::shared_ptr<presence_inlet> presence_inlet_of(const reporter_memory_ptr& to,
                                                  const metrics_ptr& stats);

using unlogged_fun
  = std::function<void(std::shared_ptr<const push_content>, uid_parts)>;

/// Returns the callback through which channel actors pass messages to
/// `msg.offline`. Messages beyond its memory limit are dropped and counted.
unlogged_fun unlogged_inlet_of(reporter_memory_ptr to, metrics_ptr stats);

/// The service `webhooks`, which runs the feeds of all webhooks. It has a
/// thread, because the `session_journal` waits for the disk.
class reporter final : public feed_service {
public:
  reporter(service_context& context, feed_services of, const destinations& all,
           reporter_memory_ptr memory, std::shared_ptr<hook_health> health);
  ~reporter() override;

  /// Runs a shell command about the skipped messages.
  /// Shape: `msg.notify` or `agent.notify` is enabled.
  void run_command(const skipped_request& x);

private:
  void open_skipped_list(const destinations& all);
  void before_step() override;
  void after_step(hook which, const webhook_backlog& x) override;

  reporter_memory_ptr memory_;
  std::shared_ptr<hook_health> health_;
  std::unique_ptr<skipped_list> skipped_;
  std::vector<const notify_feed*> notify_feeds_;
};

} // namespace jindou::actors::webhooks
