#include "actors/chat/conversations/inspection/user_conversations.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The store has no index for the order, so each page reads all conversations.
/// This limit keeps that to 25 pages of the applier.
constexpr std::size_t sorted_conversations_max = 5'000;

/// Conversations by their cursor, which is the id of the last message with this
/// number of digits, a dash and the cursor of the order by channel.
constexpr std::size_t message_id_digits = 20;
using newest_chats
  = std::map<std::string, browsed_conversation, std::greater<>>;

bool is_newest_chats_cursor(std::string_view x) {
  return x.find('-') == message_id_digits
         && parse_number<std::uint64_t>(x.substr(0, message_id_digits))
         && parse_browse_cursor(x.substr(message_id_digits + 1));
}

std::string marks_of(const browsed_conversation& x) {
  std::string res = x.archived ? "archived" : "";
  if (x.marked_unread)
    res += res.empty() ? "unread" : ",unread";
  return res;
}

table conversations_table(const std::string& uid, const char* order,
                          const browsed& found) {
  table res;
  res.facts = {{"uid", uid},
               {"exists", yes_or_no(!found.users.empty())},
               {"order", order}};
  res.columns = {{"channel"},
                 {"id"},
                 {"type", kind::number},
                 {"peer"},
                 {"kind"},
                 {"unread", kind::number},
                 {"read_to", kind::number},
                 {"deleted_to", kind::number},
                 {"last_seq", kind::number},
                 {"updated", kind::time},
                 {"marks"}};
  for (const auto& x : found.conversations) {
    const auto& key = x.view.channel;
    const auto peer = peer_channel_id(key, uid);
    res.rows.push_back(
      {spell(key), key.id, std::to_string(key.type),
       std::string{without_command_suffix(peer)},
       x.kind == command::conversation_kind::chat ? "chat" : "command",
       std::to_string(x.unread), std::to_string(x.view.read_to),
       std::to_string(x.view.deleted_at), std::to_string(x.last_seq),
       unless_zero(x.view.updated), marks_of(x)});
  }
  return res;
}

/// `next` of the result is set if the user has too many conversations.
waiting<result<browsed>> browse_all_conversations(shell_call& call,
                                                  browse query) {
  browsed res;
  query.limit = browsed_rows_max;
  while (res.conversations.size() < sorted_conversations_max) {
    CO_TRY(page, co_await call.read(query));
    res.users = page.users;
    res.partial = res.partial || page.partial;
    res.conversations.insert(res.conversations.end(),
                             page.conversations.begin(),
                             page.conversations.end());
    res.next = page.next;
    if (!res.next)
      break;
    query.after = *res.next;
  }
  co_return res;
}

waiting<result<newest_chats>>
sort_conversations(shell_call& call, std::vector<browsed_conversation> all) {
  std::vector<conversation_view> views(all.size());
  std::ranges::transform(all, views.begin(), &browsed_conversation::view);
  CO_TRY(ends, co_await read_ends(call, views));
  newest_chats res;
  for (std::size_t i = 0; i < all.size(); ++i)
    res.emplace(fmt::format("{:0{}}-{}", ends[i].last_id, message_id_digits,
                            cursor_text({all[i].kind, views[i].channel})),
                all[i]);
  co_return res;
}

/// Returns the page of `found` after the cursor, with the time of each last
/// message.
waiting<table> newest_conversations_page(shell_call& call, std::string uid,
                                         browsed found, std::string after) {
  auto unsorted = std::exchange(found.conversations, {});
  CO_TRY_READ(sorted, co_await sort_conversations(call, std::move(unsorted)));
  std::vector<history_range> ranges;
  auto i = after.empty() ? sorted.begin() : sorted.upper_bound(after);
  const auto limit = std::min(call.asked.limit, browsed_rows_max);
  for (; i != sorted.end() && ranges.size() < limit; ++i) {
    after = i->first;
    found.conversations.push_back(i->second);
    ranges.push_back({.channel = i->second.view.channel, .limit = 1});
  }
  const auto last = co_await read_applied_all(call, ranges);
  auto res = conversations_table(uid, "last_message", found);
  res.columns.push_back({"last_message", kind::time});
  for (std::size_t n = 0; n < last.size(); ++n)
    res.rows[n].push_back(last[n] && !last[n]->messages.empty()
                            ? unless_zero(last[n]->messages.back().time)
                            : "");
  add_next_fact(res, i == sorted.end() ? "" : after);
  co_return with_read_facts(std::move(res), found, call.stale());
}

} // namespace

waiting<table> list_conversations(shell_call& call, std::string uid) {
  const browse query{browse::subject::conversations, {0, uid}};
  const auto given = call.asked.options.find(after_option.name);
  const auto after = given == call.asked.options.end() ? "" : given->second;
  // `browse_table` rejects `--sort` and a malformed cursor.
  if (call.asked.sort.empty()
      && (after.empty() || is_newest_chats_cursor(after))) {
    CO_TRY_READ(all, co_await browse_all_conversations(call, query));
    if (!all.next)
      co_return co_await newest_conversations_page(call, uid, std::move(all),
                                                   after);
  }
  const browsed_view view
    = std::bind_front(conversations_table, uid, "channel");
  co_return co_await browse_table(call, query, view);
}

} // namespace jindou::actors::inspection
