#include "actors/chat/conversations/api/inbox_marks_change.hpp"
#include "actors/chat/groups/api/social/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>
#include <vector>

// Changes a user's settings for a chat, and lists the drafts.

namespace jindou::actors::http {

namespace {

using keyed::settings_row;

/// A row can have 4 KiB, so the applier reads only this many at once.
constexpr std::size_t settings_at_once = 200;

command::any copy_of_mute(const command::settings_put& x, bool muted) {
  if (muted)
    return keyed::put_row(keyed::muted_row{x.channel, x.uid});
  return keyed::drop_rows<keyed::muted_row>(x.channel, x.uid);
}

/// Copies the setting `mute` to the channel's Raft group. Another device can
/// change it meanwhile, so the copy is repeated until it matches the setting.
json_response copy_mute(http_call& call, const command::settings_put& x) {
  // Each further round needs another simultaneous change.
  constexpr int rounds_max = 4;
  const std::vector channels{x.channel};
  auto muted = *x.mute;
  for (int round = 0; round < rounds_max; ++round) {
    auto done = co_await propose_change(call, data_owner::channel(x.channel),
                                        copy_of_mute(x, muted));
    if (!done)
      co_return done;
    auto later = call.next_call();
    auto now = co_await read_settings(later, x.uid, channels);
    if (!now)
      co_return social_failure(call, now.error());
    const auto wanted = (*now)[x.channel].mute;
    if (std::exchange(muted, wanted) == wanted)
      co_return done;
  }
  co_return social_failure(call, errc::busy);
}

waiting<result<std::vector<settings_row>>>
read_settings_after(http_call& call, const std::string& uid, channel_key last) {
  auto query = keyed::query_rows(
    keyed::rows_with<settings_row>(uid).after(last), settings_at_once);
  CO_TRY(found, co_await call.read(std::move(query)));
  co_return keyed::rows_as<settings_row>(std::move(found));
}

/// Returns some of the channels for which the user has settings, but which the
/// user may no longer read. One-to-one chats sort first, and nobody leaves one.
waiting<result<std::vector<channel_key>>>
find_left_channels(http_call& call, const std::string& uid) {
  std::vector<channel_key> res;
  channel_key last{channel_type::group, {}};
  for (auto more = true; more && res.empty();) {
    CO_TRY(rows, co_await read_settings_after(call, uid, last));
    more = rows.size() == settings_at_once;
    std::vector<channel_key> channels(rows.size());
    std::ranges::transform(rows, channels.begin(), &settings_row::channel);
    CO_TRY(readable, co_await readable_among(
                       call, uid, command::conversation_kind::chat, channels));
    for (std::size_t i = 0; i < channels.size(); ++i) {
      last = channels[i];
      if (!readable[i])
        res.push_back(last);
    }
  }
  co_return res;
}

command::any settings_command(const settings_request& x) {
  if (x.draft_reply_seq != 0)
    return command::draft_put{x.put, x.draft_reply_seq};
  return x.put;
}

/// At the limit, the settings of channels that the user has left make room.
waiting<result<void>> store_settings(http_call& call,
                                     const settings_request& request) {
  const auto& x = request.put;
  std::vector<command::any> all;
  all.push_back(settings_command(request));
  const auto done = co_await propose_for(call, x.uid, all);
  if (done || done.error() != errc::too_large)
    co_return done;
  CO_TRY(left, co_await find_left_channels(call, x.uid));
  if (left.empty())
    co_return done;
  all.clear();
  for (const auto& channel : left)
    all.emplace_back(command::settings_put{x.uid, channel, false, false, ""});
  all.push_back(settings_command(request));
  co_return co_await propose_for(call, x.uid, std::move(all));
}

waiting<result<void, api_error>> store_inbox_marks(http_call& call,
                                                   const settings_request& x) {
  auto change = co_await inbox_marks_change_of(call, x);
  if (!change)
    co_return social_failure(call, change.error());
  auto& put = *change;
  if (!put)
    co_return result<void, api_error>{};
  std::vector<command::any> one;
  one.emplace_back(*std::move(put));
  const auto done = co_await propose_for(call, x.put.uid, std::move(one));
  if (done)
    co_return result<void, api_error>{};
  if (done.error() == errc::not_found)
    co_return api_error{404, "conversation_not_found",
                        "the chat is not in the user's list"};
  co_return social_failure(call, done.error());
}

bool only_clears(const settings_request& x) {
  return x.put.mute != true && x.put.stick != true && x.archived != true
         && x.unread != true && x.put.draft.value_or("").empty();
}

/// Returns the first `limit` one-to-one chats after `last` that have a draft.
waiting<result<std::vector<settings_row>>> read_drafts(http_call& call,
                                                       const std::string& uid,
                                                       channel_key last,
                                                       std::size_t limit) {
  std::vector<settings_row> res;
  for (auto more = true; more && res.size() < limit;) {
    CO_TRY(rows, co_await read_settings_after(call, uid, last));
    std::erase_if(rows, [](const settings_row& x) {
      return x.channel.type != channel_type::person;
    });
    more = rows.size() == settings_at_once;
    for (auto& x : rows) {
      last = x.channel;
      if (!x.draft.empty() && res.size() < limit)
        res.push_back(std::move(x));
    }
  }
  co_return res;
}

std::string draft_json(const settings_row& x) {
  return json_object{}
    .text("channel_id", profile_channel_of(x.channel, x.uid).id)
    .number("channel_type", x.channel.type)
    .text("draft", x.draft)
    .end();
}

} // namespace

json_response put_settings(http_call& call, settings_request x) {
  CO_TRY(co_await store_inbox_marks(call, x));
  if ((x.archived || x.unread) && !x.put.mute && !x.put.stick && !x.put.draft)
    co_return ok_json();
  if (const auto done = co_await store_settings(call, x); !done)
    co_return social_failure(call, done.error(),
                             "a user has settings for at most 2000 chats. "
                             "Clear those of another chat");
  if (!x.put.mute)
    co_return ok_json();
  co_return co_await copy_mute(call, x.put);
}

json_response put_own_settings(http_call& call, settings_request x) {
  const auto access = co_await need_read_access(call, x.put.uid, x.put.channel);
  if (!access && (access.error() != errc::not_subscribed || !only_clears(x)))
    co_return social_failure(call, access.error());
  if (!access) {
    // A stranger must cause no write in the Raft group of the channel.
    std::vector<channel_key> one{x.put.channel};
    const auto stored = co_await read_settings(call, x.put.uid, std::move(one));
    if (!stored)
      co_return social_failure(call, stored.error());
    if (stored->empty())
      co_return ok_json();
  }
  co_return co_await put_settings(call, std::move(x));
}

json_response list_drafts(http_call& call, own_page_request request) {
  channel_key last{channel_type::person, {}};
  if (!request.after.empty())
    last.id = person_channel_id(request.uid, request.after);
  auto page = co_await read_drafts(call, request.uid, std::move(last),
                                   request.limit + 1);
  if (!page)
    co_return social_failure(call, page.error());
  const auto more = page->size() > request.limit;
  if (more)
    page->pop_back();
  co_return json_object{}
    .array("drafts", *page, draft_json)
    .number("more", more ? 1 : 0)
    .end();
}

} // namespace jindou::actors::http
