#pragma once

#include "apps/move/v2/old_state.hpp"

#include <string>
#include <string_view>
#include <vector>

/// Conclusions from what v2 shows, and the comparison with jindou. Pure.
namespace jindou::moving {

/// A response of v2's /conversation/sync, and the `msg_count` of its request.
struct shown_chats {
  const json& chats;
  std::size_t asked;
};

/// Sets `deleted_at` of the user's chats. v2 does not report this number, but
/// it hides the deleted messages. Where that does not decide, the log does.
void find_deleted(const std::string& uid, old_user& user, shown_chats shown,
                  const used_channels& used);

/// Removes the one-to-one chats that v2 does not have because it never created
/// them. With `allow_lists_on`, only an entry in an allow list creates a chat,
/// and v2 stores that chat at once. System `accounts` send without an entry.
void remove_omitted_chats(old_state& from, const uid_set& accounts,
                          bool allow_lists_on);

enum class version_support : std::uint8_t {
  full,    ///< v2.2.5
  earlier, ///< v2.2.1 to v2.2.4
  none,    ///< Any other version.
  unknown, ///< The text is no version. A self-built v2 has an empty one.
};

/// Shape: `version` is like "v2.2.5-20260422" or "2.2.5".
version_support support_of(std::string_view version);

/// True if v2 would trim `text` in a query.
bool has_outer_space(std::string_view text);

/// Returns the users for whom v2 may hold a command conversation in memory.
uid_set users_with_unstored_commands(const old_state& state);

/// The changes that make the conversations of a user in jindou equal to v2's.
struct conversation_changes {
  std::vector<channel_key> put;
  std::vector<channel_key> remove;
};

/// `there` is an element of `users` in a response of /import/state.
conversation_changes changes_for(const old_conversations& wanted,
                                 const json& there);

/// Returns the devices to write, so that jindou has the tokens of v2. An empty
/// token revokes a device that only jindou has.
std::map<std::uint64_t, old_device> devices_to_put(const old_user& wanted,
                                                   const json& there);

} // namespace jindou::moving
