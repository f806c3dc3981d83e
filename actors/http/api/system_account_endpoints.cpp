#include "actors/http/api/answers.hpp"
#include "actors/http/api/endpoints.hpp"
#include "actors/http/api/json_text.hpp"
#include "actors/http/api/node_calls.hpp"
#include "actors/http/api/orders.hpp"
#include "actors/system_accounts.hpp"

#include <nlohmann/json.hpp>

namespace jindou::actors::http {

namespace {

constexpr auto kept_as = command::list::allow;

/// `{"uids":[...]}`; none change nothing.
result<members_request, bad_request> parse_uids(std::string_view body) {
  nlohmann::json storage;
  auto x = json_fields::of(body, storage);
  members_request out{.channel = system_accounts::kept_in(),
                      .uids = x.names("uids")};
  return done(x, std::move(out));
}

/// Has the list changed, then what is in force.
http_reply change_accounts(
  http_call& call,
  channel_order (*order)(const members_request&, command::list),
  void (system_accounts::*in_force)(const std::vector<std::string>&)) {
  auto request = parse_uids(call.body);
  if (!request)
    co_return failure(request.error().text);
  if (request->uids.empty())
    co_return ok();
  auto answer = co_await answer_order(call, order(*request, kept_as));
  if (answer.status == 200)
    (*call.options.accounts.*in_force)(request->uids);
  co_return answer;
}

} // namespace

http_reply system_accounts_add(http_call& call) {
  co_return co_await change_accounts(call, list_order, &system_accounts::add);
}

http_reply system_accounts_remove(http_call& call) {
  co_return co_await change_accounts(call, remove_order,
                                     &system_accounts::remove);
}

http_reply system_accounts_list(http_call& call) {
  auto members
    = co_await read_members(call, system_accounts::kept_in(), kept_as);
  if (!members)
    co_return failure(members.error());
  auto uids = nlohmann::json::array();
  for (auto& x : *members)
    uids.push_back(x.uid);
  co_return http_answer{200, json_text(uids)};
}

} // namespace jindou::actors::http
