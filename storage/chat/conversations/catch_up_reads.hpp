#pragma once

#include "messages/chat/conversations/catch_up_queries.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <string>

/// Reads what `change_marks` has stored. Each `after` is a position of the
/// replica's group. If it is 0, everything counts as changed.
namespace jindou::storage {

/// Returns what has changed in a channel itself. The result lacks the user's
/// conversation and the `extra_version`.
result<chat_news> channel_news_of(state& of, const channel_key& channel,
                                  std::uint64_t after);

/// A user's change of the profile is no news to a `reader` on the deny list.
result<bool> has_new_profile(state& of, const channel_key& channel,
                             std::string_view reader, std::uint64_t after);

result<bool> has_changed_conversation(state& of, const std::string& uid,
                                      const channel_key& channel,
                                      std::uint64_t after);

/// Returns `extras_page::latest`.
result<change_number> extra_version_of(state& of, const channel_key& channel);

/// Returns how often a group was erased.
result<std::uint64_t> generation_of(state& of, const channel_key& channel);

result<left_chats> view_of(const fetch_left_chats& what, state& of);
result<extras_page> view_of(const fetch_extras& what, state& of);

} // namespace jindou::storage
