#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/move_state.hpp"
#include "actors/node_api/writes.hpp"

#include <algorithm>
#include <array>
#include <chrono>

// The endpoint that completes a move from WuKongIM v2, and the rules for all
// other endpoints until then.

namespace jindou::actors::http {

namespace {

/// The POST calls that do not change the data of a move. Any other POST call
/// counts as a write, so a new endpoint cannot spoil a move by mistake.
constexpr auto keep_moved_data
  = std::to_array<std::string_view>({"/backup",
                                     "/channel/get",
                                     "/channel/members",
                                     "/channel/messagesync",
                                     "/channel/messageupdates",
                                     "/channel/receipts",
                                     "/conversation/channels",
                                     "/conversation/sync",
                                     "/conversation/syncByChannels",
                                     "/file/limits",
                                     "/file/link",
                                     "/import/complete",
                                     "/import/state",
                                     "/message",
                                     "/message/eventsync",
                                     "/message/extra/sync",
                                     "/message/sync",
                                     "/messages",
                                     "/plugins/wk.plugin.search/usersearch",
                                     "/reaction/sync",
                                     "/retention/get",
                                     "/tokens/remove",
                                     "/tokens/set",
                                     "/user/erase_status",
                                     "/user/export",
                                     "/user/onlinestatus",
                                     "/user/presence"});

bool writes_moved_data(std::string_view method, std::string_view path) {
  return method == "POST"
         && std::ranges::find(keep_moved_data, path) == keep_moved_data.end();
}

/// jindou-move sets tokens and lists with the same calls as a back end, so only
/// the caller's name distinguishes them. This prevents mistakes, not attacks.
bool belongs_to_move(const http_request& x) {
  return x.path.starts_with("/import/")
         || x.user_agent.starts_with("jindou-move");
}

http_answer unavailable_during_move(std::string_view text) {
  return {503, json_object{}.text("msg", text).number("status", 503).end()};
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

/// Marks the move as unfinished before the handler writes, so that no store
/// holds a part of a run together with the mark of an earlier run.
waiting<http_answer> write_after_mark(http_handler handler, http_call& call) {
  const auto& node = call.options.node;
  // The mark would stop the members that serve these clients.
  if (!node.online.page_of_others({}, 1).empty())
    co_return failure("clients are connected to other members of this "
                      "cluster, so it cannot receive a move");
  const move_mark unfinished{move_phase::unfinished};
  if (auto done = co_await store_mark(call, unfinished); !done)
    co_return failure(done.error(), node);
  call.renew_deadline();
  co_return co_await handler(call);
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

waiting<http_answer> answer_during_move(http_handler handler, http_call& call) {
  auto path = without_last_slash(call.request.path);
  auto writes = writes_moved_data(call.request.method, path);
  if (path.starts_with("/route") || (writes && !belongs_to_move(call.request)))
    return ready_answer(unavailable_during_move(
      "this node only receives a move from WuKongIM v2. It serves clients and "
      "back ends when `jindou-move --final` has succeeded and it runs without "
      "node.receive-move"));
  if (writes && !is_marked_unfinished(call))
    return write_after_mark(handler, call);
  return handler(call);
}

std::span<const route> move_routes() {
  static constexpr route rows[]{
    {"POST", "/import/complete",
     steps<parse_any_object, complete_move, ok_json>},
  };
  return rows;
}

} // namespace jindou::actors::http
