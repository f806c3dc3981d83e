#pragma once

#include <array>
#include <cstdint>
#include <string_view>

/// The flag bits of a channel record, in ascending order. They are written to
/// disk, so never renumber them.
namespace jindou::command::channel_flags {

constexpr std::uint32_t large = 1;
constexpr std::uint32_t ban = 2;
constexpr std::uint32_t disband = 4;
/// It has an effect only in the channel (uid, person). See `chat_send_ban`.
constexpr std::uint32_t send_ban = 8;
constexpr std::uint32_t allow_stranger = 16;
/// The channel has a stored record of its settings. A channel that has only
/// messages or member lists does not have this flag.
constexpr std::uint32_t exists = 32;
/// The erasure of a user has deleted conversations that only the first message
/// of this channel creates. So later messages create them too. It needs feature
/// level 2.
constexpr std::uint32_t lost_conversations = 64;
/// Only the owner and the administrators of a group may write. Only
/// `group_settings` changes this flag and the next one.
constexpr std::uint32_t read_only = 128;
/// Users can join a group by themselves.
constexpr std::uint32_t open = 256;
/// These *marks* say that a moderator has set `send_ban` or `ban`, by resolving
/// a report. Any other write of that flag clears its mark. They need feature
/// level 5.
constexpr std::uint32_t muted_by_moderator = 512;
constexpr std::uint32_t banned_by_moderator = 1'024;
/// No user can change anything in a group. Only `group_freeze` changes this
/// flag.
constexpr std::uint32_t frozen = 2'048;
/// The group has labels, so the reads of other groups need not look for any.
constexpr std::uint32_t labelled = 4'096;
/// The channel has had a message with `detail_flags::expires`, so the reads of
/// other channels need not look for any. No channel actor caches this flag.
constexpr std::uint32_t has_lifetimes = 8'192;
/// The group has observers. Without this flag, no code looks for one.
constexpr std::uint32_t observed = 16'384;
/// The channel has an `erased_group_row`. This flag and the next one need
/// feature level 7.
constexpr std::uint32_t was_erased = 32'768;
/// The erasure of the group has not freed its id yet.
constexpr std::uint32_t erasing = 65'536;
/// The observers get unread counts, pushes and reminders. Only `alerts_put`
/// changes this flag, and no channel actor caches it.
constexpr std::uint32_t alerts_observers = 131'072;
/// The group is the notes of a ticket. A group that an earlier release has
/// stored with such an id lacks this flag. Both flags need feature level 8.
constexpr std::uint32_t notes = 262'144;
/// The group has notes. Without this flag, no code looks for them.
constexpr std::uint32_t has_notes = 524'288;
/// No user can edit or remove a message of the group. Only `finality_put`
/// changes this flag.
constexpr std::uint32_t final_messages = 1'048'576;
/// Every user may listen to the channel. Only `flags_put` changes this flag and
/// the next three.
constexpr std::uint32_t public_read = 2'097'152;
/// With `public_read`, every user may also write in the group.
constexpr std::uint32_t public_write = 4'194'304;
/// The readers of a group with `read_only` may react and vote.
constexpr std::uint32_t readers_react = 8'388'608;
/// The group has a `slow_mode_row`. Without this flag, no code looks for it.
constexpr std::uint32_t slowed = 16'777'216;
/// Nobody can write in the channel, not even the back end. Only `send_ban_put`
/// changes this flag.
constexpr std::uint32_t chat_send_ban = 33'554'432;

enum class setter : std::uint8_t { back_end, administrators };

/// Says when /channel/get has a flag.
enum class shown : std::uint8_t { always, if_set, by_own_rule };

/// A setting of groups. Requests, responses and the shell follow from its row.
struct group_flag {
  std::string_view name;
  std::uint32_t bit = 0;
  /// Replicas apply it, so it cannot change after a release.
  setter set_by = setter::back_end;
  shown in_profile = shown::if_set;
};

constexpr auto group_flags = std::to_array<group_flag>({
  {"frozen", frozen},
  {"final_messages", final_messages},
  {"alert_observers", alerts_observers, setter::back_end, shown::by_own_rule},
  {"read_only", read_only, setter::administrators, shown::always},
  {"open", open, setter::administrators, shown::always},
  {"public_read", public_read},
  {"public_write", public_write},
  {"readers_react", readers_react, setter::administrators},
  {"send_ban", chat_send_ban},
});

/// Returns the `group_flags` that `who` may set.
constexpr std::uint32_t settable_by(setter who) {
  std::uint32_t res = 0;
  for (const auto& x : group_flags)
    res |= who == setter::back_end || who == x.set_by ? x.bit : 0;
  return res;
}

/// The flags of `flags_put`. The others have their own commands.
constexpr std::uint32_t switches
  = settable_by(setter::back_end) & ~(public_read - 1) & ~chat_send_ban;

/// Returns the marks that belong to the bits of `flags`.
constexpr std::uint32_t marks_of(std::uint32_t flags) {
  return ((flags & send_ban) != 0 ? muted_by_moderator : 0)
         | ((flags & ban) != 0 ? banned_by_moderator : 0);
}

/// Returns `before` with `flag` set or cleared. If `flag` includes its mark,
/// the change is a moderator's, and leaves a flag that somebody else has set.
constexpr std::uint32_t after_change(std::uint32_t before, std::uint32_t flag,
                                     bool on) {
  const auto mark = marks_of(flag);
  if ((flag & mark) != 0 && (before & flag) == (flag & ~mark))
    return before | exists;
  return (before & ~(flag | mark)) | (on ? flag : 0) | exists;
}

constexpr bool is_erasing(std::uint32_t flags) {
  return (flags & erasing) != 0;
}

/// Returns the flags of a channel after a `channel_put` with the flags `put`.
/// An erasure puts `lost_conversations` alone, which changes no other flag. A
/// back end does not know that flag or those of user groups, so its settings
/// never clear them.
constexpr std::uint32_t after_put(std::uint32_t before, std::uint32_t put) {
  if (put == lost_conversations)
    return before | put;
  return put | exists
         | (before
            & (lost_conversations | was_erased | observed | labelled | has_notes
               | has_lifetimes | slowed | settable_by(setter::back_end)));
}

} // namespace jindou::command::channel_flags
