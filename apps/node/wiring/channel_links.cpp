#include "apps/node/wiring/channel_links.hpp"

#include "actors/channel/push_relay.hpp"
#include "apps/node/start/start_deadline.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

/// Reads the page of system accounts that follows the uid `after`, and adds it
/// to `to`. Replies with the last uid of the page, or with "" if there are no
/// more. The uids are added in the applier's thread, so the list cannot change
/// between the read and the update.
void add_page_of_accounts(const std::shared_ptr<actors::system_accounts>& to,
                          const slot_map& slots, const std::string& after,
                          const reply_ptr<std::string>& done) {
  auto add = [to, done](const result<std::vector<list_member>>& page) {
    if (!page)
      return done->answer(page.error());
    std::vector<std::string> uids;
    uids.reserve(page->size());
    for (auto& x : *page)
      uids.push_back(x.uid);
    to->add(uids);
    done->answer(uids.empty() ? std::string{} : uids.back());
  };
  auto key = actors::system_accounts::kept_in();
  caf::anon_send(slots.ports_of_hash(hash_of_channel(key.type, key.id)).applier,
                 std::make_shared<fetch_members>(
                   fetch_members{key, command::list::allow, after,
                                 limits::uids_per_command_max,
                                 make_reply<std::vector<list_member>>(add)}));
}

} // namespace

std::function<void(const remote_push&)>
link_pushes(cluster::link::transport_port& peers,
            const std::shared_ptr<actors::change_router>& router,
            const actors::online_users& online, metrics_ptr stats) {
  auto relay = std::make_shared<actors::push_relay>(actors::push_relay_options{
    peers.sender(),
    [online](std::string_view uid) { return online.other_nodes(uid); },
    [router](const channel_delivery_ptr& x) { router->on_push(x); },
    std::move(stats)});
  peers.subscribe(peer::service::push,
                  {[relay](const peer::link_state& x) { relay->on_link(x); },
                   [relay](const peer::batch& x) { relay->on_batch(x); }});
  return [relay](const remote_push& x) { relay->send(x); };
}

result<void, start_error>
follow_system_accounts(const std::shared_ptr<actors::system_accounts>& accounts,
                       actors::change_router& router, const slot_map& slots) {
  router.watch(
    [accounts](const command::any& x, bool) { accounts->follow(x); });
  result<std::string> last = std::string{};
  do {
    last = await_reply<std::string>([&](const auto& done) {
      add_page_of_accounts(accounts, slots, *last, done);
    });
  } while (last && !last->empty());
  if (!last && last.error() == errc::unknown)
    return start_error{
      .text = "timeout while reading the system accounts from the store"};
  if (!last)
    spdlog::warn("[no-system-accounts] cannot load system accounts: {}. Only "
                 "____system is treated as a system account.",
                 to_string(last.error()));
  return {};
}

} // namespace jindou::app
