#pragma once

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/history/retention.hpp"
#include "messages/chat/users/user_export.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/views.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The query that lists and shows stored users and channels. Times are in
/// ms since 1970. No response contains a token.
namespace jindou {

/// The maximum number of rows in one page. The applier applies no entries while
/// it reads a page.
constexpr std::size_t browsed_rows_max = 200;

/// The last row of a page. It is valid on every node.
struct browse_cursor {
  /// For conversations, one of `command::conversation_kind`.
  std::uint8_t kind = 0;
  /// A channel, or a uid with the type 0.
  channel_key key = {};

  bool operator==(const browse_cursor&) const = default;
};

struct browsed_user {
  std::string uid;
  std::uint64_t created = 0;
  /// The `command::channel_flags` of the channel (uid, person). Only the list
  /// of users has them, and only if their group can be read.
  std::optional<std::uint32_t> flags = {};
};

struct browsed_conversation {
  conversation_view view;
  std::uint8_t kind = 0;
  /// These two are 0 if the group of the channel cannot be read.
  message_seq last_seq = 0;
  message_seq unread = 0;
  bool archived = false;
  bool marked_unread = false;
};

struct browsed_channel {
  channel_key key;
  std::uint32_t flags = 0;
  /// The sizes of the lists, by `command::list`.
  std::array<std::uint64_t, 3> counts{};
  std::uint64_t created = 0;
  std::uint64_t updated = 0;
  /// The first message that retention has not hidden, or 0.
  message_seq first_seq = 0;
  message_seq last_seq = 0;
  message_seq hidden_to = 0;
  /// The messages that are neither hidden nor marked as expired or deleted.
  message_seq messages = 0;

  /// True if it is an erased group whose id has not been used again. Its row
  /// stays, because sequence numbers must continue.
  bool is_erased() const {
    namespace bits = command::channel_flags;
    return (flags & (bits::was_erased | bits::exists)) == bits::was_erased
           && messages == 0 && counts == decltype(counts){};
  }
};

struct browsed_profile {
  /// A user has the channel (uid, person).
  channel_key key;
  std::string name;
};

struct browsed {
  std::vector<browsed_user> users;
  std::vector<exported_device> devices;
  std::vector<browsed_conversation> conversations;
  std::vector<browsed_channel> channels;
  std::vector<list_member> members;
  retention_view retention;
  std::vector<std::string> ids;
  std::vector<browsed_profile> profiles;
  /// It is empty after the last page.
  std::optional<browse_cursor> next;
  /// True if data of a corrupt group is missing.
  bool partial = false;
};

/// Errors: those of a replica, if it stores the user or channel in `key`.
struct browse {
  /// What `key` means, and which members of the response are filled in. A user
  /// or channel that is not stored is left out.
  enum class subject : std::uint8_t {
    /// A page of `users` whose uid begins with `key.id`.
    users,
    /// The user `key.id`: `users`, `devices`, and the channel (uid, person).
    user,
    /// The user `key.id`: `users` and a page of `conversations`.
    conversations,
    /// A page of `channels` whose id begins with `key.id`. They have the type
    /// `key.type`, unless that is 0. Empty chats are left out.
    channels,
    /// The channel `key`: `channels` and `retention`.
    channel,
    /// The channel `key`: `channels` and a page of `members` of `list`.
    members,
    /// The `users` and `channels` of any type whose id is `key.id`.
    name,
    /// A page of `ids` that begin with `key.id`: those of groups, or of users
    /// if `key.type` is `channel_type::person`. It leaves out erased ones, so
    /// it can be empty although it has a `next`.
    ids,
    /// A page of `profiles` whose name contains the words in `key.id`: those of
    /// users, and then those of channels. It can be empty although it has a
    /// `next`.
    profiles,
  };

  subject what = subject::users;
  channel_key key = {};
  command::list list = command::list::subscriber;
  browse_cursor after = {};
  /// It is taken as at least 1 and at most `browsed_rows_max`.
  std::size_t limit = 0;
  reply_ptr<browsed> answer = {};
};

} // namespace jindou
