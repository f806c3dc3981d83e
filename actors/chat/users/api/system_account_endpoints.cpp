#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/chat/groups/api/channel_requests.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"

// The endpoints that manage system accounts. The list is stored in the log, and
// each node updates its own copy when it applies a change.

namespace jindou::actors::http {

namespace {

using account_uids = std::vector<std::string>;

constexpr auto kept_as = command::list::allow;

/// Parses `{"uids":[...]}`. An empty list is valid and changes nothing.
account_uids parse_accounts(json_fields& x) {
  return x.names("uids");
}

std::string accounts_in_words(const account_uids& uids) {
  if (uids.empty())
    return "no system account";
  auto first = "system account " + uids.front();
  return uids.size() == 1
           ? first
           : first + " and " + std::to_string(uids.size() - 1) + " more";
}

void describe_account_order(http_call& call, const char* verb,
                            const account_uids& uids) {
  call.order = verb + accounts_in_words(uids);
  if (!uids.empty())
    call.order_names = {{channel_type::person, uids.front()}};
}

auto add_accounts(http_call& call, const account_uids& uids) {
  describe_account_order(call, "add ", uids);
  return carry_out(call, add_order(system_accounts::kept_in(), kept_as, uids));
}

auto remove_accounts(http_call& call, const account_uids& uids) {
  describe_account_order(call, "remove ", uids);
  return carry_out(call,
                   remove_order(system_accounts::kept_in(), kept_as, uids));
}

auto read_accounts(http_call& call, std::monostate) {
  return read_members(call, system_accounts::kept_in(), kept_as);
}

} // namespace

std::span<const route> system_account_routes() {
  static constexpr route rows[]{
    route::write("/user/systemuids_add",
                 steps<parse_accounts, add_accounts, ok_json>),
    route::write("/user/systemuids_remove",
                 steps<parse_accounts, remove_accounts, ok_json>),
    route::get("/user/systemuids",
               steps<parse_nothing, read_accounts, uids_json>),
  };
  return rows;
}

} // namespace jindou::actors::http
