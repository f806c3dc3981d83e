#include "actors/chat/history/api/message_details.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/history/api/wanted_messages.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/v3/history/read_checks.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <functional>

// The endpoints that look up individual messages.

namespace jindou::actors::http {

namespace {

using message_texts = std::vector<std::string>;

std::string all_found_json(const message_texts& all) {
  return json_object{}
    .number("start_message_seq", 0)
    .number("end_message_seq", 0)
    .number("more", 0)
    .array("messages", all, std::identity{})
    .end();
}

/// Returns the JSON of the message. As in v2, a missing message is reported as
/// status 404 in the body of an HTTP 200 response.
std::string one_found_json(const message_texts& all) {
  return all.empty() ? R"({"status":404})" : all.front();
}

using found_json = std::string (*)(const message_texts&);

waiting<result<std::string>> show_messages(http_call& call,
                                           const wanted_messages& wanted,
                                           std::vector<stored_message> all,
                                           found_json json) {
  const wanted_details details{wanted.brief};
  CO_TRY(streams,
         co_await prepare_messages(call, wanted.channel, all, details));
  const auto is_large = is_large_for_user(call, all);
  std::function work{
    [json, shown = std::move(all), members = std::move(streams),
     channel = wanted.channel, ids = call.ids(),
     reader = call.shows_peer(wanted.peer_channel_id) ? wanted.login_uid : ""] {
      message_texts out;
      out.reserve(shown.size());
      for (const auto& x : shown)
        out.push_back(message_json(channel, x, members, reader, ids));
      return json(out);
    }};
  co_return co_await render_by_size(call, is_large, std::move(work));
}

template <found_json Json>
waiting<result<std::string>> show_wanted(http_call& call,
                                         wanted_messages wanted) {
  wanted.with_deleted = call.shows_tombstones(wanted.with_deleted);
  CO_TRY(found, co_await find_visible(call, wanted));
  co_return co_await show_messages(call, wanted, std::move(found), Json);
}

json_response show_listed(http_call& call, wanted_messages wanted) {
  CO_TRY(check_as_v3(call, wanted));
  CO_TRY(json, co_await show_wanted<all_found_json>(call, std::move(wanted)));
  co_return std::move(json);
}

waiting<result<std::string>> show_last(http_call& call,
                                       const wanted_messages& wanted) {
  CO_TRY(hidden, co_await hidden_up_to(call, wanted.channel));
  history_range newest{
    .channel = wanted.channel, .first = hidden + 1, .limit = 1};
  CO_TRY(found, co_await read_applied(call, std::move(newest)));
  co_return co_await show_messages(call, wanted, std::move(found.messages),
                                   one_found_json);
}

} // namespace

std::span<const route> search_routes() {
  // It lacks `client_msg_nos`, because that search reads the whole channel.
  static constexpr user_field shown_messages_fields[]{{"channel_id"},
                                                      {"channel_type"},
                                                      {"message_ids", 100},
                                                      {"message_seqs", 100},
                                                      {"reactions_max"}};
  static constexpr route rows[]{
    route::read("/messages", steps<parse_wanted_messages, show_listed>)
      .with_epoch()
      .with_reader()
      .for_users(policy::action::watch, shown_messages_fields),
    route::read("/message",
                steps<parse_wanted_message, show_wanted<one_found_json>>)
      .with_reader(),
    route::get("/message/byclientmsgno",
               steps<parse_wanted_number, show_wanted<one_found_json>>)
      .with_reader(),
    route::get("/channel/last_message", steps<parse_wanted_last, show_last>)
      .with_reader(),
  };
  return rows;
}

} // namespace jindou::actors::http
