// POST /user/presence: the state that watchers get, for the back end.

#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/presence/service/presence_store.hpp"
#include "actors/chat/presence/service/watch_inlet.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"

#include <chrono>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

using presence_states = std::vector<watching::user_presence>;

std::vector<std::string> parse_presence_uids(json_fields& x) {
  auto res = x.names("uids");
  x.refuse_if(res.empty() || res.size() > watching::watch_entries_max,
              "field uids must have 1 to 200 elements");
  return res;
}

/// Without the client API, the node keeps no delays and no times.
waiting<result<presence_states>>
current_presence(http_call& call, std::vector<std::string> uids) {
  const auto& node = call.options.node;
  if (node.watches) {
    const auto replies = call.expect<presence_states>();
    node.watches->ask(std::move(uids), replies.reply());
    co_return co_await replies.one();
  }
  presence_states res;
  for (const auto& uid : uids)
    res.push_back(watching::presence_of(node.online.devices(uid)));
  co_return res;
}

json_response describe_presence(http_call& call,
                                std::vector<std::string> uids) {
  CO_TRY(states, co_await current_presence(call, uids));
  std::vector<presence_question> questions;
  questions.reserve(uids.size());
  for (const auto& uid : uids)
    questions.push_back({.uid = uid, .with_times = true});
  const auto facts
    = co_await watching::read_presence_facts(call, std::move(questions));
  const auto now = call.options.port->cluster_ms() / 1'000;
  std::vector<std::string> users;
  for (std::size_t i = 0; i < uids.size(); ++i) {
    if (facts[i].error != errc::none)
      co_return social_failure(call, facts[i].error);
    json_object user;
    watching::add_presence(
      user, uids[i], watching::with_stored_time(states[i], facts[i], now));
    users.push_back(
      user.number("hide_presence", facts[i].hidden ? 1 : 0).end());
  }
  co_return json_object{}.array("users", users, std::identity{}).end();
}

} // namespace

std::span<const route> presence_routes() {
  static constexpr route rows[]{
    route::read("/user/presence", steps<parse_presence_uids, describe_presence>)
      .coded()
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
