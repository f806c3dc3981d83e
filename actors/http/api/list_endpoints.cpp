#include "actors/http/api/answers.hpp"
#include "actors/http/api/endpoints.hpp"
#include "actors/http/api/node_calls.hpp"
#include "actors/http/api/orders.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

using command::list;

http_reply clear_list(http_call& call, list which) {
  auto channel = parse_list_clear(call.body);
  if (!channel)
    co_return failure(channel.error().text);
  auto order = clear_order(*channel, which);
  co_return co_await answer_order(call, std::move(order));
}

} // namespace

http_reply blacklist_add(http_call& call) {
  auto request = parse_list_change(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = list_order(*request, list::deny);
  co_return co_await answer_order(call, std::move(order));
}

http_reply blacklist_set(http_call& call) {
  auto request = parse_list_set(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = list_order(*request, list::deny);
  co_return co_await answer_order(call, std::move(order));
}

http_reply blacklist_remove(http_call& call) {
  auto request = parse_list_change(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = remove_order(*request, list::deny);
  co_return co_await answer_order(call, std::move(order));
}

http_reply blacklist_remove_all(http_call& call) {
  co_return co_await clear_list(call, list::deny);
}

http_reply whitelist_add(http_call& call) {
  auto request = parse_whitelist_add(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = list_order(*request, list::allow);
  co_return co_await answer_order(call, std::move(order));
}

http_reply whitelist_set(http_call& call) {
  auto request = parse_list_set(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = list_order(*request, list::allow);
  co_return co_await answer_order(call, std::move(order));
}

http_reply whitelist_remove(http_call& call) {
  auto request = parse_list_change(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = remove_order(*request, list::allow);
  co_return co_await answer_order(call, std::move(order));
}

http_reply whitelist_remove_all(http_call& call) {
  co_return co_await clear_list(call, list::allow);
}

http_reply whitelist(http_call& call) {
  auto channel = parse_list_query(call.query);
  if (!channel)
    co_return failure(channel.error().text);
  auto members = co_await read_members(call, *channel, list::allow);
  if (!members)
    co_return failure(members.error());
  co_return http_answer{200, members_json(*members)};
}

} // namespace jindou::actors::http
