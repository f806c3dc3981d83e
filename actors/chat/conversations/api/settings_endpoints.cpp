#include "actors/chat/conversations/api/archived_chats.hpp"
#include "actors/chat/conversations/api/settings_requests.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

// Changes a user's settings for a chat, and lists the drafts.

namespace jindou::actors::http {

namespace {

/// Returns the message that ends the archive mark, or 0.
waiting<result<message_seq>> end_of_archive(http_call& call,
                                            const command::settings_put& x) {
  using keyed::inbox_mark_row;
  CO_TRY(row, co_await call.find<inbox_mark_row>(x.uid, x.channel));
  std::vector<conversation_view> one{{x.channel}};
  if (row)
    one.front().archived_until = row->archived_until;
  CO_TRY(co_await skip_system_lines(call, x.uid, one));
  co_return one.front().archived_until;
}

/// Returns how many messages at the end the user has not seen. Deleted and
/// hidden ones do not count, because the user's device does not know them.
waiting<result<message_seq>>
count_unseen(http_call& call, const settings_request& x, message_seq last) {
  if (!x.seen || *x.seen >= last)
    co_return message_seq{0};
  CO_TRY(hidden, co_await hidden_up_to(call, x.put.channel));
  const std::vector<conversation_view> one{{x.put.channel}};
  CO_TRY(ends, co_await read_ends(call, one));
  const auto& end = ends.front();
  const auto seen = std::max(*x.seen, hidden);
  co_return end.last_at == 0 || end.newest() <= seen
    ? 0
    : last - std::min(seen, last);
}

/// Returns the command for the archive and unread marks of a request, if one is
/// needed. A change of `mute` needs one in an archived chat, or it would move
/// the chat into the archive or out of it. Propose it before the settings.
/// Errors: those of a read.
waiting<result<std::optional<command::inbox_marks_put>>>
inbox_marks_change_of(http_call& call, const settings_request& x) {
  std::optional<command::inbox_marks_put> res;
  if (!x.archived && !x.unread && !x.put.mute)
    co_return res;
  // This read comes first, so that the next one covers all lines up to it.
  CO_TRY(view, co_await fetch_view(call, x.put.channel));
  auto archived = x.archived;
  if (!archived) {
    CO_TRY(end, co_await end_of_archive(call, x.put));
    if (end == 0 && !x.unread)
      co_return res;
    // The rule cannot know that only system lines have followed the mark.
    if (view.last_seq < end)
      archived = true;
  }
  CO_TRY(unseen, co_await count_unseen(call, x, view.last_seq));
  res = {x.put.uid, x.put.channel, view.last_seq, archived, x.unread, unseen};
  co_return res;
}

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
    CO_TRY(now, co_await read_settings(later, x.uid, channels));
    const auto wanted = now[x.channel].mute;
    if (std::exchange(muted, wanted) == wanted)
      co_return done;
  }
  co_return social_failure(call, errc::busy);
}

waiting<result<std::vector<settings_row>>>
read_settings_after(http_call& call, const std::string& uid, channel_key last) {
  co_return co_await call.list(keyed::rows_with<settings_row>(uid).after(last),
                               settings_at_once);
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
  CO_TRY(put, co_await inbox_marks_change_of(call, x));
  if (!put)
    co_return result<void, api_error>{};
  const auto done
    = co_await call.apply(data_owner::user(x.put.uid), *std::move(put));
  if (!done && done.error() == errc::not_found)
    co_return api_error{404, "conversation_not_found",
                        "the chat is not in the user's list"};
  CO_TRY(done);
  co_return result<void, api_error>{};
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
    co_return access.error();
  if (!access) {
    // A stranger must cause no write in the Raft group of the channel.
    std::vector<channel_key> one{x.put.channel};
    CO_TRY(stored, co_await read_settings(call, x.put.uid, std::move(one)));
    if (stored.empty())
      co_return ok_json();
  }
  co_return co_await put_settings(call, std::move(x));
}

json_response list_drafts(http_call& call, own_page_request request) {
  channel_key last{channel_type::person, {}};
  if (!request.after.empty())
    last.id = person_channel_id(request.uid, request.after);
  CO_TRY(page, co_await read_drafts(call, request.uid, std::move(last),
                                    request.limit + 1));
  const auto more = page.size() > request.limit;
  if (more)
    page.pop_back();
  co_return json_object{}
    .array("drafts", page, draft_json)
    .number("more", more ? 1 : 0)
    .end();
}

constexpr user_field settings_fields[]{
  {"channel_id"},    {"channel_type"}, {"mute"},
  {"stick"},         {"draft"},        {"archived"},
  {"marked_unread"}, {"message_seq"},  {"draft_reply_seq"}};

std::span<const route> settings_routes() {
  static constexpr route rows[]{
    route::write("/conversation/settings", steps<parse_settings, put_settings>)
      .coded()
      .for_users(policy::action::own_chat_data, settings_fields)
      .with_user_handler(steps<parse_settings, put_own_settings>)
      .failures(social_failure),
    route::read("/conversation/drafts", steps<parse_own_page, list_drafts>)
      .coded()
      .for_users(policy::action::own_data, own_page_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
