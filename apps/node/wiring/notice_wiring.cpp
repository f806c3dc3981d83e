#include "apps/node/wiring/notice_wiring.hpp"

#include "actors/chat/marks/api/mark_requests.hpp"
#include "actors/chat/marks/service/mark_inlet.hpp"
#include "actors/chat/presence/service/watch_service.hpp"
#include "actors/services/notices/notice_service.hpp"
#include "apps/node/node_impl.hpp"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

using actors::watching::watch_inlet;
using notice_handle = actors::service_handle<actors::notice_service>;

/// Passes the changes of the applier to both services that send notices.
class shared_changes final : public chat_change_listener {
public:
  shared_changes(std::shared_ptr<watch_inlet> watches, notice_handle notices,
                 actors::notice_ports ports)
      : watches_(std::move(watches)),
        notices_(std::move(notices)),
        ports_(std::move(ports)) {
    // nop
  }

  void on_changes(std::vector<chat_change> all) override {
    watches_->on_changes(all);
    pass_changes(notices_, ports_, std::move(all));
  }

private:
  std::shared_ptr<watch_inlet> watches_;
  notice_handle notices_;
  actors::notice_ports ports_;
};

std::shared_ptr<actors::mark_port>
add_mark_service(actors::service_host& to, const notice_handle& notices,
                 actors::mark_options options) {
  options.tell_notices = [notices](actors::expected_changes::update x) {
    const auto weight = std::max<std::size_t>(x.changes.size(), 1);
    return notices.tell([all = std::move(x)](auto& self) { self.expect(all); },
                        weight);
  };
  return std::make_shared<actors::mark_inlet>(
    to.add<actors::mark_service>(actors::service_id::marks, std::move(options)),
    actors::http::parse_mark_command);
}

} // namespace

void notice_inlets::attach(actors::user_services& to) const {
  if (!watches)
    return;
  to.marks = marks;
  to.watch = std::bind_front(&watch_inlet::watch, watches);
  to.on_online = [inlet = watches, webhooks = to.on_online](const auto& x) {
    inlet->on_own_change(x);
    if (webhooks)
      webhooks(x);
  };
}

void notice_inlets::attach(actors::channel_services& to) const {
  using actors::notice_service;
  to.count_watchers = [of = notices](const std::string& id, std::uint32_t n) {
    of.tell([id, n](notice_service& x) { x.count_watchers(id, n); });
  };
  to.take_counts = [of = notices](node_id node, byte_vector counts) {
    of.tell([node, all = std::move(counts)](notice_service& x) {
      x.count_watchers_of(node, all);
    });
  };
}

/// Presence must see every login, so this comes before the pools and the links.
/// The services use the pools only when a client is connected.
void node::impl::start_notices() {
  if (!config_->client_api.addr.empty()) {
    // The router gets a copy of these ports, so they must not hold it.
    const actors::notice_ports ports{
      sessions_,
      stats_,
      [this] { return channel_services_->next_id(); },
      cluster_clock(),
      [this](const auto& x) { pushers_->push(x); },
      [this](const auto& x) { change_router_->on_push(x); },
      is_since_join(*config_),
      config_->moderation.on,
      !config_->client_api.member_lists_on,
      !config_->auth.whitelist_off_of_person,
      replicas_->appliers().all().size(),
      [this](byte_vector x) { channel_services_->share_counts(std::move(x)); }};
    const auto notices = notices_.notices
      = add_notice_service(*services_, ports);
    notices_.marks = add_mark_service(
      *services_, notices, {stats_, config_->receipts.members_max, nullptr});
    notices_.watches = actors::watching::add_watch_service(
      *services_, ports, *config_, replicas_->node(), replicas_->boot() > 1);
    change_router_->make_notices(
      std::make_shared<shared_changes>(notices_.watches, notices, ports));
  }
  const auto watches = notices_.watches;
  // The service holds the metrics, so these must not hold its handle.
  stats_->gauge("jindou_presence_watches",
                "Number of entries in the watch lists of this node's "
                "connections. The option client-api.watches-max limits it.",
                "", [weak = std::weak_ptr{watches}] {
                  const auto of = weak.lock();
                  return of ? static_cast<double>(of->weight()) : 0.0;
                });
  if (watches && presence_)
    presence_->parts()->presence->watch(
      {[watches](node_id from, const auto& x) { watches->on_update(from, x); },
       [watches](node_id node) { watches->on_link_down(node); }});
}

} // namespace jindou::app
