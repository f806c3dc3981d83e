#include "apps/node/wiring/notice_wiring.hpp"

#include "actors/http/api/marks/mark_requests.hpp"
#include "apps/node/node_impl.hpp"

#include <chrono>
#include <functional>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

class shared_changes final : public chat_change_listener {
public:
  shared_changes(std::shared_ptr<actors::watching::watch_inlet> watches,
                 std::shared_ptr<chat_change_listener> notices)
      : watches_(std::move(watches)), notices_(std::move(notices)) {
    // nop
  }

  void on_changes(std::vector<chat_change> all) override {
    watches_->on_changes(all);
    notices_->on_changes(std::move(all));
  }

private:
  std::shared_ptr<actors::watching::watch_inlet> watches_;
  std::shared_ptr<chat_change_listener> notices_;
};

} // namespace

notice_services::notice_services(actors::node_port& node,
                                 actors::service_host& host,
                                 const actors::notice_ports& ports,
                                 const option_values& config, node_id self,
                                 bool restarted)
    : changes_(node, ports),
      marks_(std::make_shared<actors::mark_inlet>(
        host.add<actors::mark_service>(
          actors::service_id::marks,
          actors::mark_options{ports.stats, config.receipts.members_max,
                               [this](const auto& x) {
                                 changes_.loop().gate()->post(
                                   [this, x] { changes_.expect(x); });
                                 return true;
                               }}),
        actors::http::parse_mark_command)),
      watches_(actors::watching::add_watch_service(host, ports, config, self,
                                                   restarted)) {
  // nop
}

std::shared_ptr<chat_change_listener> notice_services::changes() const {
  return std::make_shared<shared_changes>(watches(), changes_.listener());
}

void notice_services::attach(actors::user_services& to) const {
  to.marks = marks_;
  to.watch = std::bind_front(&actors::watching::watch_inlet::watch, watches());
  to.on_online = [inlet = watches(), webhooks = to.on_online](const auto& x) {
    inlet->on_own_change(x);
    if (webhooks)
      webhooks(x);
  };
}

/// Presence must see every login, so this comes before the pools and the links.
/// The services use the pools only when a client is connected.
void node::impl::start_notices() {
  std::shared_ptr<actors::watching::watch_inlet> watches;
  if (!config_->client_api.addr.empty()) {
    const actors::notice_ports ports{
      sessions_,
      stats_,
      [this] { return channel_services_->next_id(); },
      cluster_clock(),
      [this](const auto& x) { pushers_->push(x); },
      [to = change_router_](const auto& x) { to->on_push(x); },
      is_since_join(*config_),
      config_->moderation.on,
      !config_->client_api.member_lists_on};
    notices_ = std::make_unique<notice_services>(*port_, *services_, ports,
                                                 *config_, replicas_->node(),
                                                 replicas_->boot() > 1);
    change_router_->make_notices(notices_->changes());
    watches = notices_->watches();
  }
  stats_->gauge("jindou_presence_watches",
                "Number of entries in the watch lists of this node's "
                "connections. The option client-api.watches-max limits it.",
                "", [watches] {
                  return watches ? static_cast<double>(watches->weight()) : 0.0;
                });
  if (watches && presence_)
    presence_->parts()->presence->watch(
      {[watches](node_id from, const auto& x) { watches->on_update(from, x); },
       [watches](node_id node) { watches->on_link_down(node); }});
}

} // namespace jindou::app
