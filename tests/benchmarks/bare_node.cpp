#include "tests/benchmarks/bare_node.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/basics/type_ids.hpp"

#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <string>
#include <utility>

namespace jindou::bench {

namespace {

read_port::behavior_type bare_applier(read_port::pointer, int) {
  return {
    [](const fetch_user_ptr& x) { x->answer->answer(user_view{}); },
    [](const fetch_channel_ptr& x) { x->answer->answer(channel_view{}); },
    [](const fetch_person_ptr& x) { x->answer->answer(person_view{}); },
    [](const fetch_unopened_ptr& x) { x->answer->answer(errc::lost); },
    [](const history_request_ptr& x) { x->answer->answer(history{}); },
  };
}

} // namespace

configs::node_config make_bare_config() {
  configs::node_config x{configs::options{}};
  x.add_message_types<caf::id_block::jindou_messages>();
  x.add_error_category(caf::atom("jindou"), render_errc);
  return x;
}

configs::options whole_node_options(const std::string& data_dir) {
  configs::options x;
  x.node.data_dir = data_dir;
  x.gateway.tcp_addr = "127.0.0.1:0";
  x.gateway.ws_addr = "127.0.0.1:0";
  x.http.addr = "127.0.0.1:0";
  x.monitor.addr = "127.0.0.1:0";
  x.inspection.addr = "";
  x.auth.token_auth_on = false;
  x.auth.disable_encryption = true;
  x.log.level = "warn";
  return x;
}

slot_map_ptr make_bare_slots(caf::actor_system& system) {
  auto x = std::make_shared<slot_map>();
  x->cache_validity = std::make_shared<cache_validity>();
  x->groups.push_back({{}, system.spawn(bare_applier, 0)}); // group 0 for all
  return x;
}

std::shared_ptr<actors::user_services>
make_bare_user_services(slot_map_ptr slots, const option_values& config) {
  auto x = std::make_shared<actors::user_services>();
  x->slots = std::move(slots);
  x->stats = std::make_shared<metrics>();
  x->ids = std::make_shared<id_generator>(1, 0);
  x->sessions = std::make_shared<actors::session_table>();
  x->now_ms = actors::steady_ms;
  x->steady_ms = actors::steady_ms;
  x->config.replace(config);
  return x;
}

void end_bare_slots(const slot_map& slots) {
  caf::anon_send_exit(slots.groups.front().applier,
                      caf::exit_reason::user_shutdown);
}

} // namespace jindou::bench
