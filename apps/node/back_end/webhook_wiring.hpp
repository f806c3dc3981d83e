#pragma once

#include "actors/channel/channel_options.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/presence/online_users.hpp"
#include "actors/user/user_options.hpp"
#include "apps/node/back_end/proposer.hpp"
#include "apps/node/start/start_error.hpp"

#include <chrono>
#include <memory>

namespace jindou::actors::webhooks {
class hook_health;
class http_client;
class reporter;
struct destinations;
} // namespace jindou::actors::webhooks

namespace jindou::app {

/// Webhooks, veto and data source of a node. With none of them it has no
/// thread, and users and channels call nobody.
class back_end {
public:
  struct parts {
    shared_options config;
    metrics_ptr stats;
    slot_map_ptr slots;
    applier_actor applier;
    std::shared_ptr<http_proposer> proposer;
    actors::online_users online;
    std::function<std::int64_t()> now_ms;
  };

  back_end();
  ~back_end();

  /// Before the node takes a message, so that none lies in front of the first
  /// position.
  /// Errors: a wrong address, secret or CA file.
  result<void, start_error> open(const parts& of);

  /// Before their chains are built.
  void attach(actors::user_services& to) const;
  void attach(actors::channel_services& to) const;
  void attach(actors::inspection::watch& to) const;

  /// Waits a little for requests in flight and saves the positions, so that an
  /// ordered stop repeats nothing.
  void drain(std::chrono::steady_clock::time_point deadline) const;

  void close();

private:
  result<void, start_error> open_client(const parts& of,
                                        actors::webhooks::destinations all);

  std::shared_ptr<actors::webhooks::hook_health> health_;
  std::unique_ptr<actors::webhooks::http_client> client_;
  std::unique_ptr<actors::webhooks::reporter> reporter_;
  actors::veto_fun veto_;
};

} // namespace jindou::app
