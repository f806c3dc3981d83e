#include "actors/http/api/v3/history/chat_list_page.hpp"

#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/threads/api/hidden_quotes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/social_queries.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The last messages of so many chats are read at once.
constexpr std::size_t last_messages_at_once = 16;

/// A page ends early once its payloads have this size.
constexpr std::size_t list_bytes_enough = 4 << 20;

/// A chat that the user may read, and that is not disbanded.
struct readable_chat {
  placed_chat stored;
  /// Its `deleted_at` also covers the messages from before the join.
  conversation_view visible;
};

/// Returns the chats that can be listed, and adds the others to `lost`.
waiting<result<std::vector<readable_chat>>>
sort_out_lost(http_call& call, const std::string& uid,
              std::vector<placed_chat> all, std::set<channel_key>& lost) {
  fetch_reader_ranges query{uid, {}, reads_since_join(call), {}};
  std::vector<fetch_member_facts> groups;
  for (const auto& x : all) {
    query.channels.push_back(x.of.channel);
    groups.push_back({x.of.channel, uid, {}});
  }
  CO_TRY(ranges, co_await call.read(std::move(query)));
  CO_TRY(facts, co_await call.read_each(std::move(groups)));
  std::vector<readable_chat> res;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto access = ranges[i].access;
    if (access != errc::none && access != errc::not_subscribed)
      co_return access;
    if (access != errc::none
        || (facts[i].flags & command::channel_flags::disband) != 0) {
      lost.insert(all[i].of.channel);
      continue;
    }
    res.push_back({all[i], all[i].of});
    policy::hide_up_to_join(res.back().visible, ranges[i].joined_after);
  }
  co_return res;
}

/// A chat without a visible message is listed only if it is activated.
waiting<result<void>> add_list_rows(http_call& call, const std::string& uid,
                                    std::span<const readable_chat> some,
                                    chat_list_page& to) {
  std::vector<history_range> ranges;
  for (const auto& x : some)
    ranges.push_back(deciding_range(uid, x.visible, 0, 1));
  call.renew_deadline();
  auto found = co_await read_applied_all(call, ranges);
  for (std::size_t i = 0; i < some.size(); ++i) {
    CO_TRY(page, std::move(found[i]));
    const auto& [stored, visible] = some[i];
    chat_list_row row{stored, reading_of(visible, page).unread};
    if (auto& all = page.messages;
        !all.empty() && all.back().seq > visible.deleted_at) {
      hide_quotes(call, all.back(), visible.deleted_at);
      to.bytes += all.back().body.payload.size();
      row.last = std::move(all.back());
    }
    if (row.last || stored.activated_us != 0)
      to.rows.push_back(std::move(row));
  }
  co_return result<void>{};
}

/// Adds the groups that the user has left, and has not joined again.
waiting<result<void>> add_left_chats(http_call& call, const std::string& uid,
                                     std::set<channel_key>& to) {
  using keyed::left_chat_row;
  call.renew_deadline();
  CO_TRY(left, co_await call.list(keyed::rows_with<left_chat_row>(uid),
                                  left_chat_row::kept_max));
  std::vector<fetch_member_facts> queries;
  queries.reserve(left.size());
  for (const auto& x : left)
    queries.push_back({x.channel, uid, {}});
  CO_TRY(facts, co_await call.read_each(std::move(queries)));
  for (std::size_t i = 0; i < left.size(); ++i)
    if (!may_read(
          left[i].channel, uid,
          {.subscribed = facts[i].subscribed, .observer = facts[i].observer}))
      to.insert(left[i].channel);
  co_return result<void>{};
}

} // namespace

waiting<result<chat_list_page>> read_chat_list(http_call& call, std::string uid,
                                               list_place after,
                                               std::size_t limit) {
  CO_TRY(found, co_await read_placed_chats(call, uid, std::move(after), limit));
  chat_list_page res{.passed = found.passed, .is_last = found.is_last};
  CO_TRY(all,
         co_await sort_out_lost(call, uid, std::move(found.chats), res.lost));
  for (std::span left{all}; !left.empty();) {
    const auto some = left.first(std::min(last_messages_at_once, left.size()));
    left = left.subspan(some.size());
    CO_TRY(co_await add_list_rows(call, uid, some, res));
    if (!left.empty() && res.bytes >= list_bytes_enough) {
      res.passed = some.back().stored.place();
      res.is_last = false;
      break;
    }
  }
  // The check follows the reads, so no row has anything from after a removal.
  CO_TRY(
    co_await keep_readable(call, uid, res.rows, [](const auto& x) -> auto& {
      return x.chat.of.channel;
    }));
  if (res.is_last)
    CO_TRY(co_await add_left_chats(call, uid, res.lost));
  co_return res;
}

} // namespace jindou::actors::http
