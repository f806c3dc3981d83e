#include "actors/chat/conversations/api/conversation_endpoints.hpp"

#include "actors/chat/conversations/api/active_chats.hpp"
#include "actors/chat/conversations/api/archived_chats.hpp"
#include "actors/chat/conversations/api/catch_up/catch_up_action.hpp"
#include "actors/chat/conversations/api/chat_counts.hpp"
#include "actors/chat/conversations/api/conversation_rows.hpp"
#include "actors/chat/conversations/api/misnamed_chats.hpp"
#include "actors/chat/conversations/api/newest_conversations.hpp"
#include "actors/chat/conversations/api/unread_total.hpp"
#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/chat/groups/labels.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <span>
#include <utility>

// What users see of their channels: lists with the newest messages, and how far
// they have read.

namespace jindou::actors::http {

namespace {

/// Conversations of one look into the store: all that is to be applied waits
/// for it, some 2 ms.
constexpr std::size_t conversations_at_once = 500;

/// Moves the positions of conversations past what does not count for the user.
waiting<result<std::vector<conversation_view>>>
as_shown(http_call& call, std::string uid,
         result<std::vector<conversation_view>> page) {
  if (!page)
    co_return page;
  if (auto done = co_await hide_before_join(call, uid, *page); !done)
    co_return done.error();
  if (auto done = co_await skip_system_lines(call, uid, *page); !done)
    co_return done.error();
  co_return page;
}

/// The conversations of a user, page by page.
class conversation_pages {
public:
  conversation_pages(http_call& call, std::string uid, std::string labels = {})
      : call_(call), uid_(std::move(uid)), labels_(std::move(labels)) {
    // nop
  }

  /// Reads the next page; behind the last one it is empty.
  waiting<result<std::vector<conversation_view>>> next() {
    if (!std::exchange(more_, false))
      co_return std::vector<conversation_view>{};
    call_.renew_deadline();
    auto page = co_await read_chats_with(call_, uid_, labels_, after_,
                                         conversations_at_once);
    if (page && page->size() == conversations_at_once) {
      more_ = true;
      after_ = page->back().channel;
    }
    co_return co_await as_shown(call_, uid_, std::move(page));
  }

private:
  http_call& call_;
  std::string uid_;
  std::string labels_;
  channel_key after_;
  bool more_ = true;
};

/// Offers the conversations of one page. Only for those that the client has up
/// to their newest message, it asks whether that message was edited.
waiting<errc> offer_page(http_call& call, const conversation_sync_request& by,
                         std::vector<conversation_view> page,
                         newest_conversations& to) {
  auto ends = co_await read_ends(call, page);
  if (!ends)
    co_return ends.error();
  fetch_readable question;
  std::vector<std::size_t> covered;
  for (std::size_t i = 0; i < page.size(); ++i) {
    if (covers_newest(by, page[i], (*ends)[i])) {
      question.messages.push_back({page[i].channel, (*ends)[i].newest()});
      covered.push_back(i);
    } else {
      to.add(std::move(page[i]), (*ends)[i]);
    }
  }
  if (covered.empty())
    co_return errc::none;
  auto as_sent = co_await call.read(std::move(question));
  if (!as_sent)
    co_return as_sent.error();
  for (std::size_t n = 0; n < covered.size(); ++n)
    if (!(*as_sent)[n])
      to.add(std::move(page[covered[n]]), (*ends)[covered[n]], true);
  co_return errc::none;
}

/// Adds the facts of each conversation, and drops those that are not unread.
waiting<errc> keep_unread(http_call& call, const conversation_sync_request& by,
                          std::vector<listed_conversation>& all) {
  std::vector<history_range> ranges;
  ranges.reserve(all.size());
  for (const auto& x : all)
    ranges.push_back(deciding_range(by.uid, x.of, x.end.last_seq, 1));
  auto found = co_await read_applied_all(call, ranges);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!found[i] && !is_down(found[i].error()))
      co_return found[i].error();
    all[i].facts = found[i] ? facts_of(*found[i])
                            : policy::attention_facts{.may_read = false};
    all[i].labels = found[i] ? std::move(found[i]->labels) : "";
  }
  std::erase_if(all, [&by](const auto& x) {
    const auto shown = policy::attention_of(x.of, x.facts);
    return by.with_counts ? !shown.is_unread() : shown.unread == 0;
  });
  co_return errc::none;
}

/// Accepts the candidates that the user may read and has asked for. The rows
/// are checked again when they are complete.
waiting<errc> check_candidates(http_call& call,
                               const conversation_sync_request& by,
                               newest_conversations& list) {
  for (auto some = list.take_candidates(); !some.empty();
       some = list.take_candidates()) {
    call.renew_deadline();
    auto kept = co_await keep_readable(
      call, by.uid, some, [](const auto& x) -> auto& { return x.of.channel; },
      by.only_unread ? observed_chats::dropped : observed_chats::kept);
    if (!kept)
      co_return kept.error();
    if (by.only_unread)
      if (auto e = co_await keep_unread(call, by, some); e != errc::none)
        co_return e;
    list.accept(std::move(some));
  }
  co_return errc::none;
}

/// Fills in what the user has of these channels.
waiting<errc> fill_in(http_call& call, std::string uid,
                      std::vector<conversation_view>& asked) {
  constexpr auto key = &conversation_view::channel;
  std::set<channel_key> channels;
  for (const auto& x : asked)
    channels.insert(x.channel);
  auto found = co_await read_named_chats(call, uid, {}, std::move(channels));
  if (!found)
    co_return found.error();
  for (auto& x : asked)
    for (const auto& one : std::ranges::equal_range(*found, x.channel, {}, key))
      x = one;
  // A member has a floor also while the conversation is missing.
  CO_TRY(shown, co_await as_shown(call, uid, std::move(asked)));
  asked = std::move(shown);
  co_return errc::none;
}

/// Carries out `what` of one conversation; of a channel without messages there
/// is nothing to read or to delete. `commands` go into the same proposal.
waiting<result<void>>
change_one(http_call& call, const conversation_request& request,
           std::vector<command::any> commands,
           void (*what)(const conversation_request&, message_seq last,
                        command::conversation_put& to)) {
  CO_TRY(view, co_await fetch_view(call, request.channel));
  if (view.last_seq == 0 && commands.empty())
    co_return result<void>{};
  if (view.last_seq == 0)
    co_return co_await propose_for(call, request.uid, std::move(commands));
  command::conversation_put put;
  put.uid = request.uid;
  put.channel = request.channel;
  put.how = command::conversation_put::mode::raise;
  what(request, view.last_seq, put);
  if (put.read_to != 0 && put.read_to < view.last_seq) {
    // Some are to stay unread, which expired ones cannot.
    fetch_read_to question{request.channel,
                           view.last_seq,
                           view.last_seq - put.read_to,
                           {},
                           request.uid};
    auto read_to = co_await call.read(std::move(question));
    if (!read_to)
      co_return read_to.error();
    put.read_to = *read_to;
  }
  commands.emplace_back(std::move(put));
  co_return co_await propose_for(call, request.uid, std::move(commands));
}

waiting<result<std::string>> sync_by_channels(http_call& call,
                                              conversations_asked request) {
  std::vector<conversation_view> asked;
  asked.reserve(request.channels.size());
  for (auto& channel : request.channels)
    asked.push_back({std::move(channel), 0, 0, 0});
  if (auto e = co_await fill_in(call, request.uid, asked); e != errc::none)
    co_return e;
  auto ends = co_await read_ends(call, asked);
  if (!ends)
    co_return ends.error();
  std::vector<shown_conversation> shown;
  for (std::size_t i = 0; i < asked.size(); ++i) {
    recent_messages show{asked[i].deleted_at, request.msg_count,
                         call.shows_peer(request.peer_channel_id), call.ids()};
    shown.push_back({std::move(asked[i]), (*ends)[i].last_seq, show});
  }
  co_return co_await conversation_rows(call, std::move(request.uid),
                                       std::move(shown), empty_rows::kept);
}

waiting<result<std::vector<conversation_view>>>
all_conversations(http_call& call, std::string uid) {
  std::vector<conversation_view> all;
  for (conversation_pages pages{call, uid};;) {
    auto page = co_await pages.next();
    if (!page)
      co_return page.error();
    if (page->empty())
      break;
    if (auto kept
        = co_await keep_readable(call, uid, *page, &conversation_view::channel);
        !kept)
      co_return kept.error();
    std::ranges::move(*page, std::back_inserter(all));
  }
  co_return all;
}

waiting<result<void>> leave_unread(http_call& call, conversation_request x) {
  CO_TRY(more, co_await activation_by_reading(call, x.uid, x.channel));
  co_return co_await change_one(
    call, x, std::move(more), [](const auto& by, message_seq last, auto& to) {
      to.read_to = read_to_leave(by.unread, last);
    });
}

auto clear_unread(http_call& call, conversation_request x) {
  x.unread = 0;
  return leave_unread(call, std::move(x));
}

waiting<result<void>> delete_one(http_call& call, conversation_request x) {
  CO_TRY(more, co_await end_of_activation(call, x.uid, x.channel));
  co_return co_await change_one(
    call, x, std::move(more), [](const auto&, message_seq last, auto& to) {
      to.deleted_at = last;
      to.how = command::conversation_put::mode::raise_existing;
    });
}

waiting<result<void>> delete_conversation(http_call& call,
                                          conversation_request x) {
  auto all = co_await find_misnamed_chats(call, x.channel);
  if (!all)
    co_return all.error();
  all->push_back(x.channel);
  for (auto& channel : *all) {
    call.renew_deadline();
    x.channel = std::move(channel);
    if (auto done = co_await delete_one(call, x); !done)
      co_return done;
  }
  co_return result<void>{};
}

json_response answer_sync(http_call& call, conversation_sync_request request) {
  if (request.cursor)
    co_return co_await answer_catch_up(call, std::move(request));
  auto rows = co_await sync_conversations(call, std::move(request));
  if (!rows)
    co_return error_of(rows.error(), call.options.node);
  co_return *std::move(rows);
}

constexpr user_field conversation_sync_fields[]{
  {"version"},
  {"last_msg_seqs", 256 << 10},
  {"msg_count", 100},
  {"only_unread"},
  {"exclude_channel_types", 256},
  {"page"},
  {"page_size", 100},
  {"cursor"},
  {"preview_bytes"},
  {"reactions_max"},
};

constexpr user_field chat_page_fields[]{{"after"},
                                        {"limit", 100},
                                        {"channels", 100},
                                        {"filter"},
                                        {"preview_bytes"},
                                        {"reactions_max"},
                                        {"labels", filter_labels_max}};

constexpr user_field unread_total_fields[]{
  {"per_chat"}, {"per_label"}, {"labels", filter_labels_max}};

constexpr user_field chat_counts_fields[]{
  {"sets", counted_sets_max}, {"per_chat"}, {"alerting"}};

} // namespace

waiting<result<std::vector<listed_conversation>>>
find_conversations(http_call& call, const conversation_sync_request& by) {
  auto most = call.options.config->conversation.user_max_count;
  newest_conversations all{by, conversations_needed(by, most)};
  conversation_pages pages{call, by.uid, by.labels};
  for (auto more = true; more;) {
    auto page = co_await pages.next();
    if (!page)
      co_return page.error();
    more = !page->empty();
    auto e = co_await offer_page(call, by, *std::move(page), all);
    if (e == errc::none && (!more || all.is_full()))
      e = co_await check_candidates(call, by, all);
    if (e != errc::none)
      co_return e;
  }
  auto found = all.take();
  keep_page(found, by, most);
  co_return found;
}

waiting<result<std::string>>
sync_conversations(http_call& call, conversation_sync_request request) {
  if (request.msg_count == 0)
    co_return std::string{"[]"};
  if (call.caller.is_user() && request.page == 0)
    request.page = 1;
  request.outdated
    = request.version > 0 && request.version < call.options.restored_at_ns;
  auto found = co_await find_conversations(call, request);
  if (!found)
    co_return found.error();
  std::vector<shown_conversation> shown;
  for (auto& x : *found) {
    recent_messages show{x.shown_after, request.msg_count,
                         call.shows_peer(request.peer_channel_id), call.ids(),
                         request.brief};
    shown.push_back({std::move(x.of), x.end.last_seq, show});
  }
  co_return co_await conversation_rows(call, std::move(request.uid),
                                       std::move(shown), empty_rows::dropped);
}

std::span<const route> conversation_routes() {
  static constexpr user_field set_unread_fields[]{
    {"channel_id"}, {"channel_type"}, {"unread"}};
  static constexpr route rows[]{
    route::read("/conversation/sync",
                steps<parse_conversation_sync, answer_sync>)
      .with_epoch()
      .for_users(policy::action::own_data, conversation_sync_fields),
    route::read("/conversation/page", steps<parse_chat_page, answer_chat_page>)
      .coded()
      .with_epoch()
      .for_users(policy::action::own_data, chat_page_fields),
    route::read("/conversation/unread",
                steps<parse_unread_total, answer_unread_total>)
      .coded()
      .for_users(policy::action::own_data, unread_total_fields),
    route::read("/conversation/counts",
                steps<parse_chat_counts, answer_chat_counts>)
      .coded()
      .for_users(policy::action::own_data, chat_counts_fields),
    route::read("/conversation/syncByChannels",
                steps<parse_conversations_asked, sync_by_channels>),
    route::read("/conversation/channels",
                steps<parse_uid, all_conversations, channels_json>),
    route::write("/conversations/clearUnread",
                 steps<parse_conversation_request, clear_unread, ok_json>)
      .for_users(policy::action::read, channel_fields),
    route::write("/conversations/setUnread",
                 steps<parse_conversation_request, leave_unread, ok_json>)
      .for_users(policy::action::read, set_unread_fields),
    route::write(
      "/conversations/delete",
      steps<parse_conversation_request, delete_conversation, ok_json>)
      .for_users(policy::action::read, channel_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
