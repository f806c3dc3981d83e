#include "actors/http/api/edits/edit_steps.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/social/social_actions.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

// The routes of this folder, and what its actions share.

namespace jindou::actors::http {

edit_error social_failure(http_call& call, errc e, std::string_view limit) {
  auto res = social_error_of(e, limit);
  if (res.code == "limit_reached")
    call.options.counters->add(counter::social_limits_reached);
  if (e == errc::unavailable)
    res.text = refusal_of(e, call.options.node).text;
  return res;
}

social_response propose_change(http_call& call, data_owner owner,
                               command::any x, std::string_view limit) {
  std::vector<command::any> one;
  one.push_back(std::move(x));
  if (auto done = first_error(co_await call.propose(owner, one)); !done)
    co_return social_failure(call, done.error(), limit);
  co_return ok_json();
}

waiting<http_answer> add_as_client(http_call& call) {
  return edit_steps<parse_group_add, add_to_group>(call);
}

waiting<http_answer> remove_as_client(http_call& call) {
  return edit_steps<parse_group_remove, remove_from_group>(call);
}

std::span<const route> social_routes() {
  static constexpr route rows[]{
    {"POST", "/channel/profile", edit_steps<parse_profile, put_profile>},
    {"POST", "/channel/get", edit_steps<parse_channels, describe_channels>},
    {"POST", "/channel/members", edit_steps<parse_members, list_members>},
    {"POST", "/channel/create", edit_steps<parse_group_create, create_group>},
    {"POST", "/channel/role", edit_steps<parse_role, put_role>},
    {"POST", "/conversation/settings",
     edit_steps<parse_settings, put_settings>},
  };
  return rows;
}

} // namespace jindou::actors::http
