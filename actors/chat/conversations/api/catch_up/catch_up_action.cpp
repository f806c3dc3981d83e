#include "actors/chat/conversations/api/catch_up/catch_up_action.hpp"

#include "actors/chat/conversations/api/archived_chats.hpp"
#include "actors/chat/conversations/api/catch_up/changed_chats.hpp"
#include "actors/chat/conversations/api/catch_up/cursor_keys.hpp"
#include "actors/chat/conversations/api/catch_up/read_again.hpp"
#include "actors/chat/conversations/api/catch_up/rollback_check.hpp"
#include "actors/chat/conversations/api/conversation_rows.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

// The order of the reads matters: first the positions, then the data. So the
// data is at least as new as the next cursor says. In contrast to a sync
// without a cursor, a Raft group that is down fails the call, because a chat
// that is left out would never be named again.

namespace jindou::actors::http {

namespace {

/// The state of one call.
struct catch_up {
  conversation_sync_request request;
  sync_cursor cursor = {};
  /// It has a value if the call begins a full list.
  std::optional<reset_reason> reset = {};
  std::vector<channel_key> left = {};
  cursor_keys keys = {};
  /// See `node_positions::current`.
  group_positions current = {};
};

struct node_positions {
  group_positions applied;
  /// The same, but 0 for the groups in which the node may lag.
  group_positions current;
};

/// A group without a leader gets no barrier here, so that it fails only the
/// calls of users who have data in it.
waiting<result<node_positions>> read_positions(http_call& call,
                                               const std::string& uid) {
  const auto own = data_owner::user(uid);
  const auto all = call.data_groups();
  data_owners awaited{own};
  std::ranges::copy_if(all, std::back_inserter(awaited), [&call](auto group) {
    return call.has_read_lease(group);
  });
  CO_TRY(co_await call.catch_up(awaited));
  fetch_positions query{all.size(), {}};
  CO_TRY(applied, co_await call.read_local(std::move(query)));
  if (position_in(applied, call.group_of(own)) == 0)
    co_return errc::unavailable;
  node_positions res{applied, group_positions(all.size())};
  for (const auto owner : awaited)
    res.current[call.group_of(owner) - 1]
      = position_in(applied, call.group_of(owner));
  co_return res;
}

waiting<result<reset_reason>> check_history(http_call& call, data_owner home,
                                            const sync_cursor& given) {
  CO_TRY(lost, co_await is_rolled_back(call, home, given));
  co_return lost ? reset_reason::other_store : reset_reason::none;
}

/// Returns why the store cannot continue `given`, and reads the chats that the
/// user has left since.
waiting<result<reset_reason>> check_in_store(http_call& call, catch_up& x,
                                             const sync_cursor& given) {
  const auto home = data_owner::user(x.request.uid);
  // A full list names no left chats. The next round does.
  if (given.known.empty())
    co_return co_await check_history(call, home, given);
  // The query is sent now, so it shares the wait of the next ones.
  auto reading_left = call.read(fetch_left_chats{
    x.request.uid, position_in(given.known, call.group_of(home)), {}});
  const auto why = co_await check_history(call, home, given);
  auto left = co_await std::move(reading_left);
  if (!why || *why != reset_reason::none)
    co_return why;
  CO_TRY(left);
  x.left = std::move(left->channels);
  co_return left->complete ? reset_reason::none : reset_reason::too_old;
}

/// Makes `given` the cursor of the call, or returns why it cannot be continued.
/// Until then, the call has the first cursor of a device.
waiting<result<reset_reason>> take_cursor(http_call& call, catch_up& x,
                                          const given_cursor& given,
                                          const group_positions& reached) {
  auto opened = given.open(x.keys);
  const auto why = (opened ? *opened : given.visible).check(x.cursor, reached);
  if (why != reset_reason::none)
    co_return why;
  if (!opened)
    co_return reset_reason::other_store;
  const auto found = co_await check_in_store(call, x, *opened);
  if (found && *found == reset_reason::none)
    x.cursor = *std::move(opened);
  co_return found;
}

/// Sets the cursor from which the page is read.
waiting<result<void>> begin_page(http_call& call, catch_up& x,
                                 std::optional<given_cursor> given) {
  const auto& uid = x.request.uid;
  CO_TRY(epoch, co_await read_epoch(call));
  CO_TRY(here, co_await read_positions(call, uid));
  CO_TRY(keys,
         co_await need_cursor_keys(call, data_owner::user(uid), here.current));
  x.keys = std::move(keys);
  x.current = here.current;
  x.cursor
    = {hash_of_user(uid), hash64{}.add(call.options.cluster_id).value(), epoch};
  result<reset_reason> why = reset_reason::none;
  if (given)
    why = co_await take_cursor(call, x, *given, here.current);
  CO_TRY(why);
  x.cursor.begin_round(here.applied);
  if (!given || *why != reset_reason::none)
    x.reset = *why;
  co_return co_await mark_cursor(call, data_owner::user(uid), x.cursor);
}

/// Returns which of `channels` the user may read, and updates `news` with the
/// removals up to this moment. A user who was removed just now must learn of
/// it. Otherwise the page would skip the chat, and the device would miss its
/// news if the user returned before the next round.
waiting<result<std::vector<bool>>>
check_access(http_call& call, const catch_up& x,
             std::vector<channel_key> channels, std::vector<chat_news>& news) {
  auto readable = co_await readable_among(
    call, x.request.uid, command::conversation_kind::chat, channels);
  if (!readable || std::ranges::count(*readable, false) == 0)
    co_return readable;
  fetch_chat_news query{x.request.uid, std::move(channels), x.cursor.known, {}};
  CO_TRY(later, co_await call.read(std::move(query)));
  for (std::size_t i = 0; i < news.size(); ++i)
    news[i].removal = later[i].removal;
  co_return readable;
}

/// Adds those of `some` that have changed.
waiting<result<void>> add_changed(http_call& call, const catch_up& x,
                                  std::vector<conversation_view> some,
                                  changed_chats& to) {
  std::erase_if(some, [&x](auto& one) { return is_left_out(one, x.request); });
  if (some.empty())
    co_return result<void>{};
  fetch_chat_news query{x.request.uid, {}, x.cursor.known, {}};
  for (const auto& one : some)
    query.channels.push_back(one.channel);
  CO_TRY(news, co_await call.read(std::move(query)));
  std::vector<conversation_view> changed;
  std::vector<channel_key> channels;
  for (std::size_t i = 0; i < some.size(); ++i) {
    if (news[i].any()) {
      channels.push_back(some[i].channel);
      changed.push_back(std::move(some[i]));
    }
  }
  std::erase_if(news, [](const chat_news& one) { return !one.any(); });
  CO_TRY(ends, co_await read_ends(call, changed, last_ids::left_out));
  CO_TRY(readable, co_await check_access(call, x, std::move(channels), news));
  for (std::size_t i = 0; i < changed.size(); ++i)
    to.add({std::move(changed[i]), news[i], ends[i]}, readable[i]);
  co_return result<void>{};
}

/// Reads the conversations after the cursor, until the page is full.
waiting<result<void>> fill_page(http_call& call, const catch_up& x,
                                changed_chats& to) {
  fetch_chat_candidates query{
    x.request.uid, x.cursor.known, x.cursor.passed, {}};
  // The chats of a group in which the node may lag need a read with a barrier.
  for (group_id group = 1; group <= query.after.size(); ++group)
    if (position_in(x.current, group) == 0)
      query.after[group - 1] = 0;
  while (!to.has_more()) {
    call.renew_deadline();
    CO_TRY(some, co_await call.read(query));
    call.work.add_chats(some.rows_read);
    CO_TRY(co_await add_changed(call, x, std::move(some.chats), to));
    if (!some.next) {
      to.finish();
      break;
    }
    query.passed = *some.next;
    to.pass(query.passed);
  }
  co_return result<void>{};
}

waiting<result<rendered_rows>> rows_of(http_call& call,
                                       const conversation_sync_request& by,
                                       const std::vector<changed_chat>& page) {
  // Only now, or a group without a message since the join would look deleted.
  std::vector<conversation_view> views;
  views.reserve(page.size());
  for (const auto& x : page)
    views.push_back(x.of);
  CO_TRY(co_await hide_before_join(call, by.uid, views));
  CO_TRY(co_await skip_system_lines(call, by.uid, views));
  std::vector<shown_conversation> shown;
  for (std::size_t i = 0; i < page.size(); ++i)
    if (const auto& x = page[i]; x.fate == chat_fate::listed)
      shown.push_back(
        {views[i],
         x.end.last_seq,
         {shown_after(by, views[i], x.end.last_seq), by.msg_count,
          call.shows_peer(by.peer_channel_id), call.ids(), by.brief},
         change_members_json(x.news)});
  co_return co_await conversation_page(call, by.uid, std::move(shown));
}

waiting<result<std::string>> read_page(http_call& call, catch_up x,
                                       std::optional<given_cursor> given) {
  CO_TRY(co_await begin_page(call, x, std::move(given)));
  if (x.reset && *x.reset != reset_reason::none) {
    call.options.counters->add(counter::catch_up_resets);
    x.request.outdated = *x.reset != reset_reason::too_old;
  }
  std::erase_if(x.left, [&x](const channel_key& key) {
    return is_left_out({key}, x.request);
  });
  changed_chats chats{x.cursor, x.request.page_size, std::move(x.left)};
  CO_TRY(co_await fill_page(call, x, chats));
  const auto is_full = chats.has_more();
  const auto wanted = chats.take();
  CO_TRY(rows, co_await rows_of(call, x.request, wanted));
  const auto page = cut_after_rows(wanted, rows.count);
  const auto more = is_full || page.size() < wanted.size();
  if (more)
    x.cursor.passed = page.back().of.channel;
  else
    x.cursor.end_round();
  auto text = cursor_text(x.cursor, x.keys);
  if (!text)
    co_return errc::unavailable;
  const next_cursor next{*std::move(text), more};
  co_return catch_up_json(x.request.uid, rows.json, page, next, x.reset);
}

/// Adds the members `conversations`, `more` and `next` to `to`. Returns the
/// chats of `ranked` that are still listed.
waiting<result<std::vector<changed_chat>>>
add_ranked_rows(http_call& call, const catch_up& x, const ranked_chats& ranked,
                json_object& to) {
  const auto chosen = ranked.page();
  std::vector<conversation_view> views(chosen.size());
  std::ranges::transform(chosen, views.begin(), &ranked_chat::of);
  changed_chats chats{x.cursor, chosen.size(), {}};
  CO_TRY(co_await add_changed(call, x, std::move(views), chats));
  auto page = chats.take();
  const auto place = [&chosen](const changed_chat& one) {
    return std::ranges::find(chosen, one.of.channel,
                             [](auto& y) -> auto& { return y.of.channel; });
  };
  std::ranges::sort(page, {}, place);
  CO_TRY(rows, co_await rows_of(call, x.request, page));
  const auto is_cut = rows.count < page.size();
  to.json("conversations", rows.json)
    .number("more", is_cut || ranked.has_more() ? 1 : 0);
  if (is_cut)
    to.text("next", place(page[rows.count - 1])->rank.text());
  else if (ranked.has_more())
    to.text("next", chosen.back().rank.text());
  co_return page;
}

waiting<result<std::string>> read_ranked_page(http_call& call,
                                              chat_page_request by) {
  json_object res;
  catch_up x{by.rows};
  if (!by.after && !by.channels) {
    CO_TRY(co_await begin_page(call, x, std::nullopt));
    auto cursor = x.cursor;
    cursor.end_round();
    const auto text = cursor_text(cursor, x.keys);
    if (!text)
      co_return errc::unavailable;
    res.text("cursor", *text);
  }
  CO_TRY(ranked, co_await rank_chats(call, by));
  CO_TRY(co_await add_ranked_rows(call, x, ranked, res));
  co_return res.end();
}

/// Names each of `by.channels` as a row or as removed. The parts are read one
/// after the other, so a chat that changes in between can be in neither.
waiting<result<std::string>> look_up_chats(http_call& call,
                                           chat_page_request by, bool is_last) {
  CO_TRY(removed, co_await removed_chats(call, by));
  for (const auto& gone : removed)
    by.channels->erase(gone.of.channel);
  CO_TRY(ranked, co_await rank_chats(call, by));
  json_object res;
  const catch_up x{by.rows};
  CO_TRY(listed, co_await add_ranked_rows(call, x, ranked, res));
  for (const auto& one : listed)
    by.channels->erase(one.of.channel);
  if (!ranked.has_more() && !by.channels->empty()) {
    if (!is_last)
      co_return errc::not_subscribed;
    // The user may read these chats, but gets no conversation for them.
    for (const auto& key : *by.channels)
      removed.push_back({.of = {key}, .fate = chat_fate::left});
  }
  add_removed(res, by.rows.uid, removed);
  co_return res.end();
}

/// Returns why the request is rejected, if it is.
std::optional<api_error>
objection_to_catch_up(const conversation_sync_request& x,
                      const std::optional<given_cursor>& given) {
  if (x.only_unread || x.page > 1)
    return invalid_request("cursor cannot be used with only_unread or page");
  if (!given && x.cursor != "")
    return api_error{400, "invalid_cursor", "cursor is malformed"};
  if (given && given->visible.user != hash_of_user(x.uid))
    return api_error{400, "invalid_cursor", "cursor belongs to another user"};
  return std::nullopt;
}

} // namespace

json_response answer_catch_up(http_call& call,
                              conversation_sync_request request) {
  call.errors = error_form::coded; // WuKongIM v2 has no cursor.
  auto given = given_cursor::parse(request.cursor.value_or(""));
  if (auto why = objection_to_catch_up(request, given))
    co_return *std::move(why);
  const catch_up x{std::move(request)};
  co_return co_await read_until_stable(
    call, [&](bool) { return read_page(call, x, given); });
}

json_response answer_chat_page(http_call& call, chat_page_request request) {
  co_return co_await read_until_stable(call, [&](bool is_last) {
    return request.is_lookup() ? look_up_chats(call, request, is_last)
                               : read_ranked_page(call, request);
  });
}

} // namespace jindou::actors::http
