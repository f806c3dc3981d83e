#include "actors/basics/control_state/move_state.hpp"
#include "actors/chat/imports/api/move_gate.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/writes.hpp"

#include <chrono>

// The endpoint that completes a move from WuKongIM v2, and the rules for all
// other endpoints until then.

namespace jindou::actors::http {

namespace {

bool receives_move(const http_options& x) {
  return x.move && x.move->only_receives();
}

/// jindou-move sets tokens and lists with the same calls as a back end, so only
/// the caller's name distinguishes them. This prevents mistakes, not attacks.
bool belongs_to_move(const http_request& x) {
  return x.path.starts_with("/import/")
         || x.user_agent.starts_with("jindou-move");
}

/// Stores the mark, and waits until it is visible on all nodes.
waiting<result<void>> store_mark(http_call& call, move_mark x) {
  return put_control(
    call, command::control_put{std::string{move_mark::name}, x.value()});
}

bool is_marked_unfinished(const http_call& call) {
  return call.options.move->phase() == move_phase::unfinished
         && call.has_read_lease(data_owner::cluster());
}

std::monostate parse_any_object(json_fields&) {
  return {};
}

auto complete_move(http_call& call, std::monostate) {
  call.order = "mark the move as complete";
  return store_mark(call,
                    {move_phase::complete, call.options.port->cluster_ms()});
}

} // namespace

std::optional<http_answer> objection_of_move(const http_context& x,
                                             bool writes) {
  if (!receives_move(x.options)
      || (!x.request.path.starts_with("/route")
          && (!writes || belongs_to_move(x.request))))
    return std::nullopt;
  return plain_rejection(
    503,
    "this node only receives a move from WuKongIM v2. It serves clients and "
    "back ends when `jindou-move --final` has succeeded and it runs without "
    "node.receive-move");
}

waiting<result<void, api_error>> note_write_of_move(http_call& call) {
  if (!receives_move(call.options) || is_marked_unfinished(call))
    co_return result<void, api_error>{};
  const auto& node = call.options.node;
  // The mark would stop the members that serve these clients.
  if (!node.online.page_of_others({}, 1).empty())
    co_return invalid_request("clients are connected to other members of this "
                              "cluster, so it cannot receive a move");
  const move_mark unfinished{move_phase::unfinished};
  if (auto done = co_await store_mark(call, unfinished); !done)
    co_return error_of(done.error(), node);
  call.renew_deadline();
  co_return result<void, api_error>{};
}

std::span<const route> move_routes() {
  static constexpr route rows[]{
    route::write("/import/complete",
                 steps<parse_any_object, complete_move, ok_json>)
      .also_during_move(),
  };
  return rows;
}

} // namespace jindou::actors::http
