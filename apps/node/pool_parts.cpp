// What the pools show of themselves: to Prometheus and to the shell.

#include "actors/inspection/queue_loads.hpp"
#include "actors/steady_ms.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/status_asker.hpp"

#include <string>

namespace jindou::app {

namespace {

namespace inspection = actors::inspection;

/// The queues at one moment, for all gauges of one scrape: each look takes its
/// time while many actors live.
class recent_loads {
public:
  explicit recent_loads(std::function<inspection::pool_loads()> look)
      : look_(std::move(look)) {
    // nop
  }

  const inspection::pool_load& of(pool which) {
    constexpr std::int64_t validity_ms = 500;
    if (auto now = actors::steady_ms(); now - looked_ms_ > validity_ms) {
      last_ = look_();
      looked_ms_ = now;
    }
    return last_[static_cast<std::size_t>(which)];
  }

private:
  std::function<inspection::pool_loads()> look_;
  std::int64_t looked_ms_ = 0;
  inspection::pool_loads last_{};
};

} // namespace

/// Scraped by the HTTP thread alone.
void node::impl::add_pool_gauges() {
  auto loads = std::make_shared<recent_loads>(
    [this] { return inspection::loads_of(*users_, *channels_, *pushers_); });
  auto add = [&](const char* name, const char* help, auto member) {
    for (auto which : {pool::user, pool::channel, pool::pusher})
      stats_->gauge(name, help,
                    "pool=\"" + std::string{to_string(which)} + "\"",
                    [loads, which, member] {
                      return static_cast<double>(loads->of(which).*member);
                    });
  };
  using inspection::pool_load;
  add("jindou_actors", "Living actors of a pool.", &pool_load::actors);
  add("jindou_queue_depth", "Events that wait in a pool.", &pool_load::queue);
  add("jindou_queue_longest", "Events that wait for one actor, at most.",
      &pool_load::longest);
  add("jindou_queue_limit", "Events that may wait for one actor.",
      &pool_load::limit);
}

/// What the commands of the pools need.
void node::impl::tell_of_pools(inspection::node_parts& to) {
  to.watching = watch_;
  to.slots = replicas_->slots();
  to.ask_status = [asker = system_->spawn<caf::hidden>(status_asker)](
                    status_actor whom, reply_ptr<std::string> answer) {
    caf::anon_send(asker, std::make_shared<status_question>(status_question{
                            std::move(whom), std::move(answer)}));
  };
  to.others = replicas_->actors();
}

} // namespace jindou::app
