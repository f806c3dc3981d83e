#include "actors/chat/conversations/api/catch_up/chat_pages.hpp"

#include "actors/chat/conversations/api/archived_chats.hpp"
#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <functional>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// The page of the client API. One `fetch_chat_news` can read that many.
constexpr std::size_t chat_page_rows_max = 100;
static_assert(chat_page_rows_max <= fetch_chat_news::channels_max);

/// Three numbers of up to 20 digits, and two dots.
constexpr std::size_t chat_rank_bytes_max = 62;

/// Each chat needs a read of its newest message, which can have 1 MiB.
constexpr std::size_t unread_candidates_at_once = 16;

/// A chat that can reach the page.
struct page_candidate {
  ranked_chat chat;
  /// Its conversation without the messages that the user may not see.
  conversation_view visible;
  bool muted = false;
};

/// Adds those of `all` that are unread. It begins with the highest, and so
/// reads no message of a chat that the full page would not take.
waiting<result<void>> add_unread(http_call& call, const chat_page_request& by,
                                 std::vector<page_candidate> all,
                                 ranked_chats& to) {
  std::ranges::sort(all, std::greater{}, [](auto& x) { return x.chat.rank; });
  for (std::span left{all}; !left.empty() && to.wants(left[0].chat.rank);) {
    const auto some
      = left.first(std::min(unread_candidates_at_once, left.size()));
    left = left.subspan(some.size());
    std::vector<history_range> ranges;
    for (const auto& x : some)
      ranges.push_back(deciding_range(by.rows.uid, x.visible, 0, 1));
    call.renew_deadline();
    const auto found = co_await read_applied_all(call, ranges);
    std::vector<ranked_chat> unread;
    for (std::size_t i = 0; i < some.size(); ++i) {
      CO_TRY(found[i]);
      if (passes(by.filter,
                 reading_of(some[i].visible, *found[i], some[i].muted)))
        unread.push_back(std::move(some[i].chat));
    }
    to.add(std::move(unread));
  }
  co_return result<void>{};
}

waiting<result<void>> add_readable(http_call& call, const chat_page_request& by,
                                   std::vector<page_candidate> all,
                                   ranked_chats& to) {
  const auto only_unread
    = by.filter == chat_filter::unread || by.filter == chat_filter::alerting;
  const auto kept = co_await keep_readable(
    call, by.rows.uid, all,
    [](const auto& x) -> auto& { return x.visible.channel; },
    only_unread ? observed_chats::dropped : observed_chats::kept);
  if (!kept)
    co_return kept;
  if (only_unread)
    co_return co_await add_unread(call, by, std::move(all), to);
  std::vector<ranked_chat> chats(all.size());
  std::ranges::transform(all, chats.begin(), &page_candidate::chat);
  to.add(std::move(chats));
  co_return kept;
}

/// Offers `some` to the page. Only those that can reach it get the check of the
/// read rule, which is the most expensive read.
waiting<result<void>> rank_some(http_call& call, const chat_page_request& by,
                                std::vector<conversation_view> some,
                                ranked_chats& to) {
  CO_TRY(ends, co_await read_ends(call, some));
  std::vector<channel_key> channels;
  channels.reserve(some.size());
  for (const auto& x : some)
    channels.push_back(x.channel);
  CO_TRY(settings,
         co_await read_settings(call, by.rows.uid, std::move(channels)));
  auto visible = some;
  CO_TRY(co_await hide_before_join(call, by.rows.uid, visible));
  if (by.filter != chat_filter::all)
    CO_TRY(co_await skip_system_lines(call, by.rows.uid, visible));
  const keyed::settings_row none;
  std::vector<page_candidate> wanted;
  for (std::size_t i = 0; i < some.size(); ++i) {
    const auto found = settings.find(some[i].channel);
    const auto& own = found != settings.end() ? found->second : none;
    const auto& end = ends[i];
    const auto rank = rank_chat(visible[i], end, own.stick);
    if (to.wants(rank) && reading_of(some[i], end).is_listed
        && passes(by.filter, reading_of(visible[i], end, own.mute)))
      wanted.push_back(
        {{std::move(some[i]), rank}, std::move(visible[i]), own.mute});
  }
  co_return co_await add_readable(call, by, std::move(wanted), to);
}

} // namespace

chat_page_request parse_chat_page(json_fields& x) {
  chat_page_request res;
  res.rows.uid = parse_uid(x);
  res.rows.msg_count = 1;
  res.rows.brief = read_preview_form(x, res.rows.uid);
  const auto limit = x.number("limit", 0, chat_page_rows_max);
  res.rows.page_size
    = limit == 0 ? chat_page_rows_max : static_cast<std::size_t>(limit);
  if (const auto after = x.text("after", chat_rank_bytes_max); !after.empty()) {
    res.after = chat_rank::parse(after);
    x.refuse_if(!res.after, "after must be the field next of a page");
  }
  const auto filter = chat_filter_named(x.text("filter", 16));
  x.refuse_if(!filter, "filter must be inbox, unread, alerting or archived");
  res.filter = filter.value_or(chat_filter::all);
  res.rows.labels = read_label_filter(x);
  auto named = x.objects("channels");
  x.refuse_if(named.size() > chat_page_rows_max,
              "field channels has more than 100 elements");
  if (!named.empty())
    res.channels.emplace();
  for (std::size_t i = 0; i < named.size() && x.good(); ++i) {
    auto channel = read_removable_channel(named[i]);
    if (!x.skip_fault()) // No chat has such an id.
      res.channels->insert(
        stored_channel(std::move(channel), res.rows.uid, channel_use::read));
  }
  return res;
}

waiting<result<ranked_chats>> rank_chats(http_call& call,
                                         const chat_page_request& by) {
  constexpr auto at_once = fetch_settings::channels_max;
  ranked_chats res{by.after, by.rows.page_size};
  channel_key passed;
  for (auto more = true; more;) {
    call.renew_deadline();
    auto reading
      = by.channels
          ? read_named_chats(call, by.rows.uid, by.rows.labels, *by.channels)
          : read_chats_with(call, by.rows.uid, by.rows.labels, passed, at_once);
    CO_TRY(some, co_await std::move(reading));
    more = !by.channels && some.size() == at_once;
    if (more)
      passed = some.back().channel;
    std::erase_if(some, [&by](auto& x) { return is_left_out(x, by.rows); });
    CO_TRY(co_await rank_some(call, by, std::move(some), res));
  }
  co_return res;
}

waiting<result<std::vector<changed_chat>>>
removed_chats(http_call& call, const chat_page_request& by) {
  CO_TRY(known, co_await read_named_chats(call, by.rows.uid, by.rows.labels,
                                          *by.channels));
  fetch_access query{by.rows.uid, {}, false, {}};
  query.channels.assign(by.channels->begin(), by.channels->end());
  std::vector<conversation_view> all;
  for (const auto& key : *by.channels)
    all.push_back({key});
  CO_TRY(ends, co_await read_ends(call, all, last_ids::left_out));
  CO_TRY(access, co_await call.read(std::move(query)));
  std::vector<changed_chat> res;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto e = access[i];
    if (e != errc::none && e != errc::not_subscribed)
      co_return e;
    const auto own
      = std::ranges::find(known, all[i].channel, &conversation_view::channel);
    const auto& end = ends[i];
    // A conversation is written shortly after the first message of its chat.
    if (e != errc::none || is_left_out(all[i], by.rows)
        || (own == known.end() && end.last_at == 0))
      res.push_back({.of = all[i], .fate = chat_fate::left});
    else if (own != known.end() && !reading_of(*own, end).is_listed)
      res.push_back({.of = all[i], .fate = chat_fate::deleted});
  }
  co_return res;
}

} // namespace jindou::actors::http
