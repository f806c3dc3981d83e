// Stops the parts of a node, in the reverse order of their start.

#include "actors/sessions/close_texts.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/wiring/background_tasks.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

void end_actor(const sweeper_actor& x) {
  if (x)
    caf::anon_send_exit(x, caf::exit_reason::user_shutdown);
}

/// Ends the actors of a directory and waits until they are gone, for as long as
/// a handler may take.
template <class Directory>
void end_all(const std::shared_ptr<Directory>& of) {
  if (!of)
    return;
  auto all = of->close();
  for (auto& x : all)
    caf::anon_send_exit(x.handle, caf::exit_reason::user_shutdown);
  auto until = std::chrono::steady_clock::now() + limits::handler_time_max;
  for (auto& x : all)
    while (!x.lease->closed() && std::chrono::steady_clock::now() < until)
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
}

/// Returns false if requests were still in progress at `deadline`.
bool wait_until_quiet(std::chrono::steady_clock::time_point deadline,
                      const auto&... pools) {
  while (((pools->depth() > 0) || ...)) {
    if (std::chrono::steady_clock::now() >= deadline)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{5});
  }
  return true;
}

void close_if_present(const auto& part) {
  if (part)
    part->close();
}

void stop_if_present(const auto& x) {
  if (x)
    x->stop();
}

void stop_watched(shutdown_progress& progress, const actors::service_host* all,
                  actors::node_part part,
                  std::chrono::steady_clock::time_point deadline) {
  if (all != nullptr)
    progress.wait_for_services(all->reports(), part);
  stop_services(all, part, deadline);
}

/// The listeners share the time.
void stop_listeners(const auto& first, const auto&... others) {
  ((others ? others->begin_stop() : void()), ...);
  stop_if_present(first);
  (stop_if_present(others), ...);
}

} // namespace

using namespace std::chrono_literals;

void node::impl::stop_serving(std::chrono::steady_clock::time_point deadline) {
  progress->wait_for("the ports of the gateway");
  // True if this node can serve its clients, and another member can take them.
  const auto serves_with_peers = [this] {
    return member_ && replicas_->slots()->cache_validity->serves()
           && std::ranges::any_of(peers_->status().links,
                                  &peer::link_status::up);
  };
  auto in_waves = gateway_ && serves_with_peers();
  if (gateway_)
    gateway_->stop_accepting();
  if (gateway_ && !in_waves)
    gateway_->stop_reading();
  // A node that joins or was removed leads no group.
  if (member_ && requested_ == request::none) {
    progress->wait_for("the responses to webhooks");
    back_end_.drain(deadline); // the next leaders go on from its positions
    progress->wait_for("other members to take over its Raft groups");
    member_->hand_over();
  }
  progress->wait_for("clients to move to other members");
  if (in_waves) // The other half is for the last responses and for HTTP.
    gateway_->close_in_waves(
      ms(deadline - std::chrono::steady_clock::now()) / 2, serves_with_peers);
  progress->wait_for("HTTP requests");
  stop_listeners(http_, moderators_, client_api_);
  progress->wait_for("the requests of clients");
  auto quiet
    = !users_ || wait_until_quiet(deadline, users_, channels_, pushers_);
  if (!gateway_)
    return;
  progress->wait_for("the connections of clients to close");
  // After the waves, each session closes itself behind its last response.
  if (!in_waves || !quiet)
    gateway_->close_all(wire::reason::unknown,
                        actors::close_texts::node_stopping, 0ms);
  gateway_->join(2s);
}

void node::impl::stop() {
  if (std::exchange(stopped_, true) || !system_)
    return;
  auto deadline = std::chrono::steady_clock::now()
                  + ms(config_->node.shutdown_time) * 8 / 10;
  stopping_ = true;
  stop_watched(*progress, services_.get(), actors::node_part::listeners,
               deadline);
  spdlog::info("[node-stopping] node is shutting down and finishing the "
               "requests in progress");
  stop_serving(deadline);
  progress->wait_for("shell commands");
  if (shell_relay_)
    shell_relay_->answer_by(nullptr);
  shells_ = nullptr; // its answers come from what ends now
  // Watching must store "last seen", also if the clients have used up the time.
  stop_watched(*progress, services_.get(), actors::node_part::pools,
               std::max(deadline, std::chrono::steady_clock::now() + 2s));
  progress->wait_for("the actors of users and channels");
  end_actor(std::exchange(sweeper_, nullptr));
  change_router_->close();
  jwt_.close();
  end_all(users_);
  end_all(channels_);
  progress->wait_for("the responses to webhooks");
  back_end_.drain(deadline); // the log-outs
  stop_watched(*progress, services_.get(), actors::node_part::store, deadline);
  services_ = nullptr;
  progress->wait_for("the file admin-actions");
  close_if_present(actions_);
  progress->wait_for("the requests to the back end");
  back_end_.close();
  stop_replicas();
  spdlog::info("[node-stopped] node has written all data and stopped");
  progress->wait_for("the end of the process");
}

void node::impl::stop_replicas() {
  progress->wait_for("the pushers");
  presence_ = nullptr;
  port_ = nullptr;
  probe_ = nullptr;
  http_probe_ = nullptr;
  stop_if_present(pushers_);
  if (replicas_)
    replicas_->stop(*system_, [this](const char* x) { progress->wait_for(x); });
  progress->wait_for("the links to other members");
  close_if_present(member_);
  close_if_present(peers_); // of a start that failed; receivers hold actors
  progress->wait_for("the threads of the HTTP ports");
  for (auto* listener : {&http_, &client_api_, &moderators_})
    listener->reset();
  progress->wait_for("the store to close");
  user_services_ = nullptr;
  channel_services_ = nullptr;
  replicas_ = nullptr;
  pushers_ = nullptr;
  progress->wait_for("the remaining actors");
  system_ = nullptr;
}

} // namespace jindou::app
