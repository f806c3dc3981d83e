#include "actors/chat/history/api/message_details.hpp"

#include "actors/chat/conversations/api/short_recents.hpp"
#include "actors/chat/groups/sanctions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/polls/api/shown_polls.hpp"
#include "actors/chat/reactions/api/shown_reactions.hpp"
#include "actors/chat/streams/api/stream_calls.hpp"
#include "actors/chat/threads/api/hidden_quotes.hpp"
#include "actors/chat/threads/api/shown_presses.hpp"
#include "actors/chat/threads/api/shown_threads.hpp"
#include "actors/http/api/render_aside.hpp"
#include "messages/basics/try.hpp"
#include "messages/dialects.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The HTTP thread makes the previews of this much in less than a millisecond.
constexpr std::size_t small_previews_bytes_max = 64 << 10;

/// `long_bytes` is the size of the payloads that get a preview.
waiting<result<void>> shorten_payloads(http_call& call,
                                       std::span<stored_message> messages,
                                       std::size_t bytes_max,
                                       std::size_t long_bytes) {
  std::function work{[all = std::vector(messages.begin(), messages.end()),
                      bytes_max] { return with_previews(all, bytes_max); }};
  CO_TRY(shortened,
         co_await render_by_size(call, long_bytes > small_previews_bytes_max,
                                 std::move(work)));
  std::ranges::move(shortened, messages.begin());
  co_return result<void>{};
}

/// Marks the senders who are barred or silenced, and returns them. They could
/// otherwise reach the group through a new name or picture.
waiting<result<std::vector<std::string>>>
mark_hidden_senders(http_call& call, const channel_key& group,
                    std::span<const stored_message> messages,
                    shown_streams& to) {
  std::vector<std::string> senders;
  for (const auto& x : messages)
    if (x.body.from_uid != call.caller.user().uid)
      senders.emplace_back(x.body.from_uid);
  auto res = co_await read_prevented_users(call, group, std::move(senders),
                                           policy::occasion::showing_profile);
  for (const auto& x : messages)
    if (res && std::ranges::binary_search(*res, x.body.from_uid))
      add_shown_members(to, x.seq, R"({"from_hidden":1})");
  co_return res;
}

/// A watcher cannot ask for roles, and a guest cannot ask for profiles either.
waiting<result<void>> add_senders(http_call& call, const channel_key& group,
                                  std::span<const stored_message> messages,
                                  bool may_hide, shown_streams& to) {
  result<std::vector<std::string>> hidden = std::vector<std::string>{};
  if (may_hide)
    hidden = co_await mark_hidden_senders(call, group, messages, to);
  CO_TRY(hidden);
  if (!call.is_public)
    co_return result<void>{};
  std::vector<channel_key> senders;
  senders.reserve(messages.size());
  for (const auto& x : messages)
    senders.push_back({channel_type::person, std::string{x.body.from_uid}});
  CO_TRY(profiles, co_await read_profiles(call, std::move(senders)));
  CO_TRY(roles, co_await read_roles(call, group));
  for (std::size_t i = 0; i < messages.size(); ++i) {
    json_object sender;
    const auto is_hidden
      = std::ranges::binary_search(*hidden, messages[i].body.from_uid);
    sender.text("from_name", is_hidden ? "" : profiles[i].name);
    if (const auto x = std::ranges::find(roles, messages[i].body.from_uid,
                                         &keyed::role_row::uid);
        x != roles.end())
      sender.number("from_role", static_cast<unsigned>(x->role));
    add_shown_members(to, messages[i].seq, sender.end());
  }
  co_return result<void>{};
}

/// `expire` alone does not say whether the node will remove the message.
void add_expiry_times(const http_call& call,
                      std::span<const stored_message> messages,
                      shown_streams& to) {
  if (!call.caller.is_user())
    return;
  const auto all_expire = call.options.config->retention.expire_on;
  for (const auto& x : messages)
    if (const auto end = x.body.end_of_life(x.time, all_expire); end != 0)
      add_shown_members(to, x.seq,
                        json_object{}.number("expires_at_ms", end).end());
}

waiting<result<void>> hide_all_quotes(http_call& call,
                                      const channel_key& channel,
                                      std::span<stored_message> messages,
                                      std::optional<message_seq> hidden_to) {
  if (!has_rule(*call.options.config, dialect_rule::history_has_floor))
    co_return result<void>{};
  if (!hidden_to) {
    CO_TRY(floor, co_await hidden_up_to(call, channel));
    hidden_to = floor;
  }
  for (auto& x : messages)
    hide_quotes(call, x, *hidden_to);
  co_return result<void>{};
}

} // namespace

waiting<result<shown_streams>>
prepare_messages(http_call& call, const channel_key& channel,
                 std::span<stored_message> messages, wanted_details wanted) {
  CO_TRY(co_await hide_all_quotes(call, channel, messages, wanted.hidden_to));
  result<shown_streams> members = shown_streams{};
  if (wanted.streams)
    members = co_await read_streams(call, channel, messages, wanted.snapshots);
  if (!members)
    co_return members;
  const auto most = wanted.brief.payload_bytes_max;
  const auto long_bytes = mark_previews(messages, *members, most);
  add_expiry_times(call, messages, *members);
  result<void> done;
  if (wanted.reactions)
    done
      = co_await add_reactions(call, channel, messages, *members, wanted.brief);
  if (done)
    done = co_await add_polls(call, channel, messages, *members);
  if (done && wanted.replies)
    done = co_await add_thread_roles(call, channel, messages, *members);
  if (done && call.caller.is_user())
    done = co_await add_own_choices(call, channel, messages, *members);
  if (done && call.caller.is_user())
    done = co_await mark_quiet_presses(call, channel, messages, *members);
  if (done)
    done = co_await add_press_states(call, channel, messages, *members);
  if (done && call.caller.is_user())
    done = co_await add_senders(call, channel, messages, wanted.hidden_senders,
                                *members);
  if (done && long_bytes != 0)
    done = co_await shorten_payloads(call, messages, most, long_bytes);
  CO_TRY(done);
  co_return members;
}

} // namespace jindou::actors::http
