// The list of chats of WuKongIM v3, and the call that orders it.

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/http/api/v3/history/chat_list_page.hpp"
#include "actors/http/api/v3/history/history_routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/conversations/catch_up_queries.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The limits of WuKongIM v3.
constexpr std::int64_t list_rows_usual = 50;
constexpr std::int64_t list_rows_max = 200;

/// A cursor has two digits for each byte of a channel with two uids.
constexpr std::size_t list_cursor_bytes_max = 5 * limits::name_bytes_max;

/// The HTTP thread writes payloads of this size in about a millisecond.
constexpr std::size_t small_list_bytes_max = 256 << 10;

struct chat_list_request {
  std::string uid;
  std::size_t limit = 0;
  list_place after = {};
  /// Units: ns since 1970.
  std::int64_t completed_ns = 0;
};

chat_list_request parse_chat_list(json_fields& x) {
  chat_list_request res{parse_uid(x)};
  const auto limit = x.number("limit", 0, list_rows_max);
  res.limit = static_cast<std::size_t>(limit == 0 ? list_rows_usual : limit);
  res.completed_ns = x.number("completed_coverage", 0, INT64_MAX);
  const auto cursor = x.text("cursor", list_cursor_bytes_max);
  const auto after = list_place::parse(cursor);
  x.refuse_if(!cursor.empty() && !after, "cursor is malformed");
  res.after = after.value_or(list_place{});
  return res;
}

json_object named_for(std::string_view uid, const channel_key& x) {
  return channel_json({x.type, std::string{shown_to(uid, x)}});
}

std::string last_message_json(const stored_message& x) {
  json_object res;
  add_message_id(res, x.body.message_id, id_form::number);
  res.number("message_seq", x.seq)
    .text("from_uid", x.body.from_uid)
    .text("client_msg_no", x.body.client_msg_no)
    .number("server_timestamp_ms", x.time)
    .base64("payload", x.body.payload);
  if (x.version != 0)
    res.text("version", std::to_string(x.version))
      .number("updated_at_ms", x.updated);
  return res.end();
}

/// Returns the members of the response that do not depend on the clock.
json_object chat_list_json(std::string_view uid, const chat_list_page& page) {
  const auto row_json = [uid](const chat_list_row& x) {
    return named_for(uid, x.chat.of.channel)
      .number("active_at", x.chat.activated_us * 1'000)
      .number("read_seq", x.chat.of.read_to)
      .number("deleted_to_seq", x.chat.of.deleted_at)
      .number("unread", x.unread)
      .json("last_message", x.last ? last_message_json(*x.last) : "null")
      .end();
  };
  json_object res;
  res.array("conversations", page.rows, row_json)
    .array("deletes", page.lost,
           [uid](const auto& x) { return named_for(uid, x).end(); })
    .text("next_cursor", page.passed.cursor())
    .json("done", page.is_last ? "true" : "false");
  return res;
}

waiting<result<std::string>> list_chats(http_call& call, chat_list_request by) {
  const auto now_ns = call.options.port->cluster_ms() * 1'000'000;
  CO_TRY(page, co_await read_chat_list(call, by.uid, by.after, by.limit));
  fetch_left_chats query{by.uid, 0, {}};
  CO_TRY(left, co_await call.read(std::move(query)));
  // The store does not know when it has forgotten a chat.
  const auto since_ns
    = left.complete ? call.options.restored_at_ns : now_ns + 1'000'000;
  const auto resets = by.completed_ns != 0 && by.completed_ns < since_ns;
  const auto is_large = page.bytes > small_list_bytes_max;
  std::function work{[=, uid = std::move(by.uid), all = std::move(page)] {
    return chat_list_json(uid, all)
      .number("coverage", now_ns)
      .number("tombstones_retained_since", since_ns)
      .json("reset_required", resets ? "true" : "false")
      .end();
  }};
  co_return co_await render_by_size(call, is_large, std::move(work));
}

waiting<result<void, api_error>> activate_chat(http_call& call,
                                               conversation_request x) {
  if (is_command_channel(x.channel.id))
    co_return invalid_request("a command channel is in no list of chats");
  x.channel = in_stored_order(std::move(x.channel));
  const auto reads = co_await need_read_access(call, x.uid, x.channel);
  if (!reads && reads.error() == errc::not_subscribed)
    co_return invalid_request("the user may not read this channel");
  CO_TRY(reads);
  command::activation_put put{x.uid, std::move(x.channel)};
  CO_TRY(co_await call.apply(data_owner::user(x.uid), std::move(put)));
  co_return result<void, api_error>{};
}

} // namespace

std::span<const route> chat_list_routes() {
  static constexpr route rows[]{
    route::read("/conversation/list", steps<parse_chat_list, list_chats>)
      .coded()
      .with_epoch(),
    route::write("/conversations/activate",
                 steps<parse_conversation_request, activate_chat, ok_json>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
