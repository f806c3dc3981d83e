#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

// Avoids a crash of GCC 16 (cmake/toolchain.cmake).
#ifndef __clang__
#pragma GCC system_header
#endif

/// Applies the read rule (`may_read`) with the subscribers that the store has
/// at the time of the call. Use these functions in every call that chooses the
/// channels for a user, or that a client makes itself.
namespace jindou::actors {

/// Checks whether `uid` may read one channel.
/// Errors: `errc::not_subscribed` if the user may not.
waiting<result<void>> need_read_access(node_call& call, std::string uid,
                                       channel_key channel);

/// Says whether the groups that a user only observes count as readable.
/// `dropped` keeps those with `alert_observers`, which count as unread.
enum class observed_chats : std::uint8_t { kept, dropped, all_dropped };

/// Returns for each channel whether `uid` may read it. `kind` is that of the
/// user's conversations with them. A corrupt replica gives false.
waiting<result<std::vector<bool>>>
readable_among(node_call& call, std::string uid, std::uint8_t kind,
               std::vector<channel_key> all,
               observed_chats observed = observed_chats::kept);

/// Removes from `all` the chats whose channels `uid` may not read.
template <class Chat, class ChannelOf>
waiting<result<void>>
keep_readable(node_call& call, std::string uid, std::vector<Chat>& all,
              ChannelOf channel_of,
              observed_chats observed = observed_chats::kept) {
  std::vector<channel_key> channels;
  channels.reserve(all.size());
  for (const auto& x : all)
    channels.push_back(std::invoke(channel_of, x));
  CO_TRY(readable, co_await readable_among(call, std::move(uid),
                                           command::conversation_kind::chat,
                                           std::move(channels), observed));
  std::vector<Chat> kept;
  kept.reserve(all.size());
  for (std::size_t i = 0; i < all.size(); ++i)
    if (readable[i])
      kept.push_back(std::move(all[i]));
  all = std::move(kept);
  co_return result<void>{};
}

} // namespace jindou::actors
