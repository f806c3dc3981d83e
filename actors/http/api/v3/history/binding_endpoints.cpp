// The calls that decide of which channels a user gets the missed commands.

#include "actors/chat/history/command_bindings.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/http/api/v3/history/history_routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// The limit of WuKongIM v3.
constexpr std::size_t bound_users_max = 1'000;

/// Returns the command channel of the chat that `uid` calls `named`.
channel_key command_channel_for(channel_key named, const std::string& uid) {
  named.id = std::string{without_command_suffix(named.id)};
  auto res
    = in_stored_order(stored_channel(std::move(named), uid, channel_use::send));
  res.id = command_channel_id(res.id);
  return res;
}

command_bindings parse_bindings(json_fields& x) {
  const auto uid = x.name("uid");
  auto uids = x.names("uids");
  const auto listed = read_receivers(x, "subscribers");
  const auto forms = !is_blank(uid) + !uids.empty() + !listed.empty();
  x.refuse_if(forms != 1, "give one of uid, uids and subscribers");
  x.refuse_if(uids.size() + listed.size() > bound_users_max,
              "one call takes at most 1000 users");
  channel_key named;
  if (listed.empty()) {
    named = read_stored_channel(x);
    x.refuse_if(named.type == 0, "channel_type must not be 0");
  } else {
    x.refuse_if(read_channel(x) != channel_key{},
                "subscribers name their own channel, so leave out channel_id "
                "and channel_type");
    named = {channel_type::temp, temp_channel_id(listed)};
    uids = listed;
  }
  if (!is_blank(uid))
    uids.push_back(uid);
  command_bindings res;
  for (const auto& one : x.good() ? uids : std::vector<std::string>{}) {
    res.push_back({one, command_channel_for(named, one)});
    x.refuse_if(has_two_ends(named) && !may_read(res.back().channel, one),
                "the user is not one of the two users of this chat");
    x.refuse_if(!is_storable(res.back().channel.id),
                "field channel_id is too long");
  }
  return res;
}

auto bind_users(http_call& call, command_bindings all) {
  return bind_commands(call, *call.options.config, std::move(all));
}

auto unbind_users(http_call& call, command_bindings all) {
  return unbind_commands(call, *call.options.config, std::move(all));
}

} // namespace

std::span<const route> binding_routes() {
  static constexpr route rows[]{
    route::write("/message/cmd/bind",
                 steps<parse_bindings, bind_users, ok_json>)
      .coded(),
    route::write("/message/cmd/unbind",
                 steps<parse_bindings, unbind_users, ok_json>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
