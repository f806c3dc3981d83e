#include "apps/node/wiring/channel_links.hpp"

#include "actors/pools/channel/delivery/push_relay.hpp"
#include "actors/sessions/close_texts.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "messages/catalog/look_up.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

/// Adds the stored system accounts that follow the uid `after` to `to`, page by
/// page. The uids are added in the applier's thread, so the list cannot change
/// between the read of a page and the update.
void load_accounts(const std::shared_ptr<actors::system_accounts>& to,
                   const applier_actor& from, const std::string& after,
                   const reply_ptr<void>& done) {
  auto add = [to, from, done](const result<std::vector<list_member>>& page) {
    if (!page)
      return done->answer(page.error());
    if (page->empty())
      return done->answer({});
    std::vector<std::string> uids;
    uids.reserve(page->size());
    for (auto& x : *page)
      uids.push_back(x.uid);
    to->add(uids);
    load_accounts(to, from, uids.back(), done);
  };
  fetch_members query{actors::system_accounts::kept_in(), command::list::allow,
                      after, limits::uids_per_command_max,
                      make_reply<std::vector<list_member>>(add)};
  caf::anon_send(from, std::make_shared<look_up>(look_up{std::move(query)}));
}

/// Closes the sessions of `uid` on one node without a DISCONNECT. The request
/// travels in the control lane, which flow control never blocks.
void disconnect_at(const actors::online_users& online, node_id node,
                   std::string_view uid) {
  actors::kick_request x{.uid = std::string{uid},
                         .why = wire::reason::unknown,
                         .text = std::string{actors::close_texts::push_lost}};
  if (node == 0)
    return online.kick_here(x);
  for (auto& device : online.devices(uid))
    if (device.node() == node) {
      x.connection = device.connection;
      online.kick(x, make_reply<void>([](const result<void>&) {}));
    }
}

void report_accounts(const result<void>& loaded) {
  if (!loaded)
    spdlog::warn("[no-system-accounts] cannot load system accounts: {}. Only "
                 "____system is treated as a system account.",
                 to_string(loaded.error()));
}

} // namespace

void link_pushes(actors::channel_services& to,
                 cluster::link::transport_port& peers,
                 const std::shared_ptr<actors::change_router>& router,
                 const actors::online_users& online) {
  actors::push_relay_options options{
    peers.sender(),
    [online](std::string_view uid) { return online.other_nodes(uid); },
    [router](const channel_delivery_ptr& x) { router->on_push(x); }, to.stats,
    to.steady_ms};
  options.disconnect = [online](node_id node, std::string_view uid) {
    disconnect_at(online, node, uid);
  };
  options.take_counts = to.take_counts;
  auto relay = std::make_shared<actors::push_relay>(std::move(options));
  peers.subscribe(peer::service::push,
                  {[relay](const peer::link_state& x) { relay->on_link(x); },
                   [relay](const peer::batch& x) { relay->on_batch(x); }});
  to.relay = [relay](const remote_push& x) { relay->send(x); };
  to.share_counts
    = [relay](byte_vector x) { relay->share_counts(std::move(x)); };
  to.confirm_relayed
    = [relay](const channel_key& x, const reply_ptr<void>& done) {
        relay->confirm(x, done);
      };
}

result<void, start_error>
follow_system_accounts(const std::shared_ptr<actors::system_accounts>& accounts,
                       actors::change_router& router,
                       const local_replicas& replicas) {
  router.watch(
    [accounts](const command::any& x, bool) { accounts->follow(x); });
  auto key = actors::system_accounts::kept_in();
  auto group = replicas.slots()->group_of_owner(data_owner::channel(key));
  const auto& from = replicas.appliers().of_group(group);
  router.watch_replacements([accounts, group, from](group_id x) {
    if (x != group)
      return;
    accounts->change(true, {}, {});
    load_accounts(accounts, from, {}, make_reply<void>(report_accounts));
  });
  auto loaded = await_reply<void>(
    [&](const auto& done) { load_accounts(accounts, from, {}, done); });
  if (!loaded && loaded.error() == errc::unknown)
    return start_error{
      .text = "timeout while reading the system accounts from the store"};
  report_accounts(loaded);
  return {};
}

} // namespace jindou::app
