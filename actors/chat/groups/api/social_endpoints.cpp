#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

// The routes of user groups, and what their actions share.

namespace jindou::actors::http {

api_error social_failure(const http_call& call, errc e) {
  return social_failure(call, e, {});
}

api_error social_failure(const http_call& call, errc e,
                         std::string_view limit) {
  auto res = social_error_of(e, limit);
  if (res.code == "limit_reached")
    call.options.counters->add(counter::social_limits_reached);
  if (has_node_detail(e))
    return error_of(e, call.options.node);
  return res;
}

json_response propose_change(http_call& call, data_owner owner, command::any x,
                             std::string_view limit) {
  if (auto done = co_await call.apply(owner, std::move(x)); !done)
    co_return social_failure(call, done.error(), limit);
  co_return ok_json();
}

constexpr user_field channel_list_fields[]{{"channels", 100}};
constexpr user_field member_page_fields[]{
  {"channel_id"}, {"channel_type"}, {"after"}, {"limit", 100}};
constexpr user_field new_group_fields[]{
  {"request_id"}, {"subscribers", 500}, {"name"}, {"logo"}, {"extra"}};
constexpr user_field role_fields[]{
  {"channel_id"}, {"channel_type"}, {"member_uid"}, {"role"}};

std::span<const route> social_routes() {
  static constexpr route rows[]{
    route::read("/channel/get", steps<parse_channels, describe_channels>)
      .coded()
      .also_for_guests()
      .for_users(policy::action::own_data, channel_list_fields)
      .failures(social_failure),
    route::read("/channel/members", steps<parse_members, list_members>)
      .coded()
      .for_users(policy::action::read, member_page_fields)
      .failures(social_failure),
    route::write("/channel/create", steps<parse_group_create, create_group>)
      .coded()
      .for_users(policy::action::create_group, new_group_fields)
      .failures(social_failure),
    route::write("/channel/role", steps<parse_role, put_role>)
      .coded()
      .for_users(policy::action::set_roles, role_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
