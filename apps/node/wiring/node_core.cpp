#include "apps/node/wiring/node_core.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/sessions/presence/evictions.hpp"
#include "apps/node/spawn_detached.hpp"
#include "apps/node/wiring/channel_links.hpp"
#include "storage/store_health.hpp"

#include <chrono>
#include <utility>

namespace jindou::app {

std::int64_t wall_clock_ms() {
  auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

std::function<std::int64_t()> node_core::cluster_clock() const {
  return [clock = replicas_->ages()] { return clock->cluster_ms(); };
}

actors::channel_services node_core::channel_services_of() {
  actors::channel_services x;
  x.config = config_;
  x.slots = replicas_->slots();
  x.stats = stats_;
  x.ids = ids_;
  x.now_ms = cluster_clock();
  x.steady_ms = actors::steady_ms;
  x.traces = traces_;
  x.is_system
    = [of = accounts_](std::string_view uid) { return of->contains(uid); };
  x.push = [pool = pushers_](const push_delivery_ptr& p) { pool->push(p); };
  x.sessions = sessions_;
  x.look_up = [to = replicas_->appliers()](look_up_ptr query) {
    to.ask(std::move(query));
  };
  x.forget = [this](std::string_view key, const lease* who) {
    channels_->forget(key, who);
  };
  x.quarantine = replicas_->quarantine();
  complete(x);
  if (peers_)
    link_pushes(x, *peers_, change_router_, online_);
  x.build_chains();
  return x;
}

actors::user_services node_core::user_services_of() {
  actors::user_services x;
  x.config = config_;
  x.slots = replicas_->slots();
  x.stats = stats_;
  x.ids = ids_;
  x.sessions = sessions_;
  x.online = online_;
  x.member = presence_ ? presence_->parts() : nullptr;
  x.now_ms = cluster_clock();
  x.steady_ms = actors::steady_ms;
  x.node = replicas_->node();
  x.manager_token = token_;
  x.traces = traces_;
  x.user_events = user_events_;
  x.submit = [this](const channel_delivery_ptr& d) { deliver(d); };
  x.look_up = [to = replicas_->appliers()](look_up_ptr query) {
    to.ask(std::move(query));
  };
  x.read_history = [to = replicas_->appliers()](history_request query) {
    const auto& applier = to.of_owner(owner_of(query));
    caf::anon_send(applier,
                   std::make_shared<history_request>(std::move(query)));
  };
  x.forget = [this](std::string_view uid, const lease* who) {
    users_->forget(uid, who);
  };
  x.quarantine = replicas_->quarantine();
  complete(x);
  x.build_chains();
  return x;
}

void node_core::share_presence(caf::actor_system& system) {
  presence_ = std::make_unique<member_presence>(
    system, *replicas_->slots(),
    actors::presence_options{sessions_, peers_->sender(), stats_, wall_clock_ms,
                             actors::steady_ms, senders_});
  peers_->subscribe(peer::service::presence, presence_->receiver());
  change_router_->watch(presence_->watcher());
  change_router_->watch_replacements(
    [to = presence_->parts()->evicted](group_id) { to->on_replaced(); });
  online_ = actors::online_users{sessions_, presence_->parts()->presence};
}

void node_core::build_pools(caf::actor_system& system) {
  ids_ = replicas_->ids();
  // As in a cluster, a ban or a logout closes the sessions when it is applied,
  // even if the next step of its call fails.
  if (!presence_)
    change_router_->watch(
      [to = std::make_shared<actors::evictions>(
         sessions_, replicas_->slots()->cache_validity, stats_)](
        const command::any& x, bool) { to->on_applied(x); });
  actors::pusher_options push{sessions_,         stats_,
                              actors::steady_ms, replicas_->quarantine(),
                              traces_,           change_router_->revisions()};
  pushers_ = std::make_shared<actors::pusher_pool>(
    system, config_->pusher.workers, config_->pusher.queue_max, push);
  channel_services_
    = std::make_shared<actors::channel_services>(channel_services_of());
  channels_
    = actors::make_channel_directory(system, config_->channel.queue_max, stats_,
                                     [this] { return channel_services_; });
  change_router_->open(channels_, sessions_, replicas_->slots(), stats_);
  auto of_users = user_services_of();
  of_users.delivered_bytes = push.delivered_bytes;
  user_services_ = std::make_shared<actors::user_services>(std::move(of_users));
  users_ = actors::make_user_directory(system, config_->user.queue_max, stats_,
                                       [this] { return user_services_; });
  sweeper_ = spawn_detached(system, "actor-sweeper", actors::sweeper,
                            actors::sweeper_options{users_, channels_, pushers_,
                                                    sessions_, config_, stats_,
                                                    watch_, memory_});
}

void node_core::deliver(const user_delivery_ptr& d) {
  users_->deliver(d->content.uid, d);
}

void node_core::deliver(const channel_delivery_ptr& d) {
  channels_->deliver(actors::directory_key(channel_of(d->content)), d);
}

} // namespace jindou::app
