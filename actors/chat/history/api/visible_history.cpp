#include "actors/chat/history/api/visible_history.hpp"

#include "actors/chat/history/message_search.hpp"
#include "actors/http/api/guards/login_uid_rule.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/dialects.hpp"
#include "messages/policy/attention.hpp"
#include "messages/policy/guests.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

bool reads_since_join(const http_call& call) {
  const auto& config = *call.options.config;
  return is_since_join(config)
         && (call.caller.is_user()
             || has_rule(config, dialect_rule::history_has_floor));
}

namespace {

/// A floor that hides every message.
constexpr message_seq all_messages = UINT32_MAX;

waiting<result<std::vector<reader_range>>>
read_ranges(http_call& call, std::string uid,
            std::vector<channel_key> channels) {
  return call.read(fetch_reader_ranges{
    std::move(uid), std::move(channels), reads_since_join(call), {}});
}

message_seq floor_of_reader(const reader_range& x) {
  return std::max(x.deleted_at, x.is_public ? 0 : x.joined_after);
}

/// For a user who may not read the channel as a member.
waiting<result<void>> need_public_access(http_call& call, std::string uid,
                                         channel_key channel) {
  if (channel.type != channel_type::group || !is_named_by_token(call, channel))
    co_return errc::not_subscribed;
  access_case x{std::move(uid), std::move(channel)};
  CO_TRY(res, co_await ask_policy(call, x, policy::action::watch,
                                  *call.options.config));
  if (res.why != errc::none)
    co_return errc::not_subscribed;
  co_return result<void>{};
}

/// It rejects a stranger itself, although the read rule follows. Otherwise a
/// user who joins in between would get the whole history.
waiting<result<message_seq>> floor_for_manager(http_call& call, std::string uid,
                                               channel_key channel) {
  std::vector one{channel};
  CO_TRY(found, co_await read_ranges(call, uid, std::move(one)));
  const auto& x = found.front();
  // The position of a join says nothing about the numbers of commands.
  if (x.access == errc::none)
    co_return is_command_channel(channel.id) ? all_messages
                                             : floor_of_reader(x);
  if (x.access != errc::not_subscribed)
    co_return x.access;
  CO_TRY(reads_all, co_await is_system_reader(call, uid));
  if (!reads_all)
    CO_TRY(co_await need_public_access(call, uid, channel));
  co_return message_seq{0};
}

waiting<result<bool>> reader_only_watches(http_call& call,
                                          channel_key channel) {
  if (call.caller.is_user())
    co_return call.only_watches;
  std::vector one{std::move(channel)};
  CO_TRY(reads, co_await allowed_for_reader(call, claimed_uid_of(call.request),
                                            std::move(one)));
  co_return !reads.front();
}

} // namespace

bool is_named_by_token(const http_call& call, const channel_key& channel) {
  if (call.caller.is_manager() || !is_guest(call.caller.user().uid))
    return true;
  return channel.type == channel_type::group
         && std::ranges::count(call.caller.user().guest_of, channel.id) != 0;
}

waiting<result<void>> need_watch_access(http_call& call, std::string uid,
                                        channel_key channel) {
  const auto reads = co_await need_read_access(call, uid, channel);
  if (reads || reads.error() != errc::not_subscribed)
    co_return reads;
  co_return co_await need_public_access(call, std::move(uid),
                                        std::move(channel));
}

waiting<result<message_seq>> hidden_up_to(http_call& call,
                                          const channel_key& channel) {
  if (!channel.id.empty() && call.checked == channel)
    co_return call.hidden_to;
  if (call.caller.is_manager()) {
    CO_TRY(reader, floored_reader(call));
    if (reader.empty())
      co_return message_seq{0};
    CO_TRY(floor, co_await floor_for_manager(call, reader, channel));
    call.checked = channel;
    co_return call.hidden_to = floor;
  }
  const auto& uid = call.caller.user().uid;
  if (!is_named_by_token(call, channel))
    co_return errc::not_subscribed;
  std::vector<channel_key> one{channel};
  CO_TRY(found, co_await read_ranges(call, uid, std::move(one)));
  const auto& x = found.front();
  const auto watches
    = x.access == errc::not_subscribed && policy::admits_watchers(call.action);
  if (watches) {
    CO_TRY(co_await need_public_access(call, uid, channel));
  } else if (x.access != errc::none) {
    co_return x.access;
  }
  call.checked = channel;
  call.only_watches = watches;
  call.is_public = watches || x.is_public;
  call.hidden_to = watches ? 0 : floor_of_reader(x);
  co_return call.hidden_to;
}

waiting<result<std::vector<message_seq>>>
hide_member_lines(http_call& call, const channel_key& channel,
                  std::vector<stored_message>& from) {
  std::vector<message_seq> res;
  for (const auto& x : from)
    if (is_member_line(x.body))
      res.push_back(x.seq);
  if (res.empty())
    co_return res;
  CO_TRY(watches, co_await reader_only_watches(call, channel));
  if (!watches)
    co_return std::vector<message_seq>{};
  std::erase_if(from, [](const auto& x) { return is_member_line(x.body); });
  co_return res;
}

waiting<result<std::vector<stored_message>>>
find_visible(http_call& call, const message_query& wanted) {
  if (call.caller.is_user()
      && wanted.ids.size() + wanted.seqs.size() > client_rows_max)
    co_return errc::too_large;
  CO_TRY(hidden, co_await hidden_up_to(call, wanted.channel));
  auto found = co_await find_messages(call, wanted);
  if (!found)
    co_return found;
  std::erase_if(*found, [&](const auto& x) { return x.seq <= hidden; });
  CO_TRY(co_await hide_member_lines(call, wanted.channel, *found));
  co_return found;
}

waiting<result<void>> hide_before_join(http_call& call, std::string uid,
                                       std::vector<conversation_view>& page) {
  if (!reads_since_join(call) || page.empty() || uid == well_known::system_uid)
    co_return result<void>{};
  std::vector<channel_key> channels;
  channels.reserve(page.size());
  for (const auto& x : page)
    channels.push_back(x.channel);
  CO_TRY(found, co_await read_ranges(call, uid, std::move(channels)));
  // The user may join before the caller's own access check.
  for (std::size_t i = 0; i < page.size(); ++i) {
    const auto& x = found[i];
    policy::hide_up_to_join(page[i], x.access == errc::none ? x.joined_after
                                                            : all_messages);
  }
  co_return result<void>{};
}

waiting<result<std::uint64_t>>
commands_hidden_until(http_call& call, channel_key channel,
                      std::span<const keyed::membership_row> periods) {
  if (call.caller.is_manager() || !reads_since_join(call))
    co_return std::uint64_t{0};
  if (!periods.empty())
    co_return periods[0].from_version == 0 ? periods[0].joined_at_ms : 0;
  std::vector<channel_key> one{std::move(channel)};
  CO_TRY(found,
         co_await read_ranges(call, call.caller.user().uid, std::move(one)));
  co_return std::uint64_t{found.front().joined_at_ms};
}

} // namespace jindou::actors::http
