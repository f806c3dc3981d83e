#pragma once

#include "messages/basics/hash.hpp"
#include "messages/basics/ids.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/users/device_tokens.hpp"
#include "messages/limits.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/tables/channel_rows.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// What actors read of the applied state, as immutable values.
namespace jindou {

/// A user as CONNECT and SEND need it: the record of the channel (uid, person)
/// and, if a flag was asked for, the device record.
struct user_view {
  bool exists = false;
  /// `command::channel_flags` of the channel (uid, person). A kept ban
  /// (`kept_ban.hpp`) also sets `ban`.
  std::uint32_t channel_flags = 0;
  struct device {
    device_level level = device_level::slave;
    std::string token;
  };
  std::optional<device> asked_device;
  /// Of all devices, if they were asked for; emptied ones count as none.
  std::vector<std::string> tokens;
  /// The time of the last logout, erasure or restore, if it was asked for,
  /// or 0.
  /// Units: seconds since 1970.
  std::int64_t revoked_s = 0;
  /// The claims that have last changed the profile; see `keyed::profile_row`.
  /// They are read together with `revoked_s`.
  std::string claimed_name = {};
  std::string claimed_logo = {};
  std::uint64_t claimed_at_s = 0;
  /// The device flag of each element of `tokens`.
  std::vector<std::uint8_t> token_flags = {};
  /// The user has no record and no `last_seen_row`. It is read together with
  /// `revoked_s`, and is false below feature level 4.
  bool never_seen = false;
  /// The name of the profile is still `claimed_name`.
  bool shows_claimed_name = false;
  /// Those of the asked flag, or of all flags with `fetch_user::with_tokens`.
  /// The next two fields have the same flags.
  std::vector<keyed::device_token_row> device_tokens = {};
  bool has_revoked_devices = false;
  bool is_revoked_device = false;
};

/// A channel as its actor needs it.
/// Shape: lists sorted, without duplicates.
struct channel_view {
  std::uint32_t flags = 0;
  std::uint32_t chan_no = 0;
  message_seq last_seq = 0;
  std::vector<std::string> subscribers;
  std::vector<std::string> denied;
  std::vector<std::string> allowed;
  /// It rises with each change of a list.
  std::uint64_t list_version = 0;
  /// As in `member_facts`. It is read together with the lists.
  bool has_roles = false;
  /// They are read together with the lists, also if there is no record.
  keyed::channel_rows rows = {};
  /// None of them is among `subscribers`.
  std::vector<std::string> observers = {};
  /// As in `member_facts`. It is read together with the lists.
  std::uint32_t slow_seconds = 0;
};

/// What a user has of one channel: how far it has read.
struct conversation_view {
  /// The stored id.
  channel_key channel;
  message_seq read_to = 0;
  message_seq deleted_at = 0;
  std::uint64_t updated = 0; // milliseconds since 1970
  /// Those of `inbox_mark_row`. `inbox_marks.hpp` says whether they still hold.
  message_seq archived_until = 0;
  message_seq unread_until = 0;
  /// `deleted_at` was raised to the user's join. The user has not deleted it.
  bool is_hidden_by_join = false;
};

/// `channel_end::last_id` can cost the read of a message. It stays 0 if it is
/// left out.
enum class last_ids : std::uint8_t { wanted, left_out };

/// Where a channel ends. All zero: it has no message, or cannot be read.
struct channel_end {
  message_seq last_seq = 0;
  /// Place of the newest message among those of all channels of this node: the
  /// greater, the newer.
  std::uint64_t last_at = 0;
  /// Says the same on every node, and of moved messages; 0: it is damaged.
  message_id last_id = 0;
  /// So many at the end have expired.
  message_seq expired = 0;

  /// Returns the seq of the newest message that has not.
  message_seq newest() const {
    return last_seq - expired;
  }
};

/// Somebody on a list of a channel.
struct list_member {
  std::string uid;
  std::uint64_t since = 0; // milliseconds of log time

  friend bool operator==(const list_member&, const list_member&) = default;
};

/// What the lists of the channel (`owner`, person) say of one sender.
struct person_view {
  bool denied = false;
  bool allowed = false;
  /// Whether anybody stands on the allow list.
  bool allows_some = false;
  /// The sender's role, if the channel is a group.
  keyed::member_role role = keyed::member_role::member;
  /// The channel has `command::channel_flags::allow_stranger`.
  bool allows_strangers = false;
};

/// One stored message; views point into `record`.
struct stored_message {
  shared_bytes record;
  command::append_message body;
  message_seq seq = 0;
  std::uint64_t time = 0; // milliseconds since 1970
  /// The time of the last edit or of the deletion, or 0. Units: ms since 1970.
  std::uint64_t updated = 0;
  /// 0 as sent. Each edit and the deletion add 1. The removal of a quote does
  /// not.
  std::uint32_t version = 0;
  /// True for a tombstone. Its body has only the id and the sender.
  bool deleted = false;
};

} // namespace jindou
