#include "actors/chat/history/api/message_details.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

// The endpoint that reads a page of a thread.

namespace jindou::actors::http {

namespace {

constexpr std::size_t replies_per_page = 50;
constexpr std::int64_t replies_per_page_max = 100;

struct thread_request {
  std::string login_uid;
  fetch_thread query;
  brief_form brief = {};
  std::optional<bool> peer_channel_id = {};
};

thread_request parse_thread(json_fields& x) {
  thread_request res{x.user("login_uid"), {read_channel_of_user(x)}};
  auto& to = res.query;
  x.refuse_if(is_command_channel(to.channel.id), "commands have no threads");
  to.seq = static_cast<message_seq>(x.number("message_seq", 0, UINT32_MAX));
  x.refuse_if(to.seq == 0, "message_seq must not be 0");
  to.after = static_cast<message_seq>(x.number("after_seq", 0, UINT32_MAX));
  const auto limit = x.number("limit", 0, replies_per_page_max);
  to.limit = limit == 0 ? replies_per_page : static_cast<std::size_t>(limit);
  res.peer_channel_id = x.optional_flag("peer_channel_id");
  res.brief = read_reactions_form(x, res.login_uid);
  return res;
}

struct visible_thread {
  thread_page page;
  /// It begins with the root, if the caller may see that.
  std::vector<stored_message> messages = {};
  shown_streams details = {};
};

waiting<result<void>> load_thread(http_call& call,
                                  const thread_request& request,
                                  visible_thread& to) {
  const auto root = to.page.root;
  message_query wanted{request.query.channel, to.page.seqs};
  wanted.with_deleted = true;
  if (root > request.query.hidden_to)
    wanted.seqs.insert(wanted.seqs.begin(), root);
  CO_TRY(found, co_await find_messages(call, wanted));
  to.messages = std::move(found);
  std::erase_if(to.messages,
                [root](const auto& x) { return x.deleted && x.seq != root; });
  CO_TRY(co_await hide_member_lines(call, wanted.channel, to.messages));
  const wanted_details shown{request.brief};
  CO_TRY(details,
         co_await prepare_messages(call, wanted.channel, to.messages, shown));
  to.details = std::move(details);
  co_return result<void>{};
}

/// The read rule is checked last, so the page has nothing from after a removal.
waiting<result<visible_thread>> read_thread(http_call& call,
                                            thread_request& request) {
  auto& query = request.query;
  CO_TRY(hidden, co_await hidden_up_to(call, query.channel));
  query.hidden_to = hidden;
  CO_TRY(page, co_await call.read(query));
  visible_thread res{std::move(page)};
  auto& seqs = res.page.seqs;
  auto done = co_await load_thread(call, request, res);
  // Large replies shorten a page, so that they cannot make it unreadable.
  while (!done && done.error() == errc::too_large && seqs.size() > 1) {
    seqs.resize(seqs.size() / 2);
    res.page.more = true;
    done = co_await load_thread(call, request, res);
  }
  if (done && !request.login_uid.empty())
    done = co_await need_watch_access(call, request.login_uid, query.channel);
  CO_TRY(done);
  co_return res;
}

std::string thread_json(const thread_request& request, const visible_thread& x,
                        bool shows_peer, id_form ids) {
  const auto json_of = [&](const stored_message& one) {
    return message_json(request.query.channel, one, x.details,
                        shows_peer ? request.login_uid : "", ids);
  };
  json_object res;
  res.number("root_seq", x.page.root);
  std::span replies{x.messages};
  if (!replies.empty() && replies.front().seq == x.page.root) {
    res.json("root", json_of(replies.front()));
    replies = replies.subspan(1);
  }
  return res.number("reply_count", x.page.replies)
    .array("messages", replies, json_of)
    .number("more", x.page.more ? 1 : 0)
    .number("next_after_seq",
            x.page.seqs.empty() ? request.query.after : x.page.seqs.back())
    .end();
}

json_response list_thread(http_call& call, thread_request request) {
  if (is_foreign_chat(request.query.channel))
    co_return not_accessible();
  CO_TRY(found, co_await read_thread(call, request));
  const auto is_large = is_large_for_user(call, found.messages);
  const auto peer = call.shows_peer(request.peer_channel_id);
  std::function work{
    [asked = std::move(request), all = std::move(found), peer,
     ids = call.ids()] { return thread_json(asked, all, peer, ids); }};
  CO_TRY(json, co_await render_by_size(call, is_large, std::move(work)));
  co_return std::move(json);
}

} // namespace

std::span<const route> thread_routes() {
  static constexpr user_field fields[]{{"channel_id"},
                                       {"channel_type"},
                                       {"message_seq"},
                                       {"after_seq"},
                                       {"limit", replies_per_page_max},
                                       {"reactions_max"}};
  static constexpr route rows[]{
    route::read("/message/thread", steps<parse_thread, list_thread>)
      .coded()
      .with_epoch()
      .for_users(policy::action::watch, fields)
      .failures(message_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
