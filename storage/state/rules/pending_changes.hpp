#pragma once

#include "messages/catalog/command.hpp"
#include "messages/tables/pending_change_row.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

/// Writes the `pending_change_row`s of the entry that is being applied. The
/// rows follow the second steps in
/// `actors/pools/channel/members/list_effects.cpp`.
///
/// Below feature level 4, the functions do nothing. They find no channel, so a
/// pointer to one stays valid.
class pending_changes {
public:
  pending_changes(state& in, const record::head& head)
      : state_(in), head_(head) {
    // nop
  }

  result<void> on(const command::pending_put& x);
  result<void> on(const command::pending_drop& x);

  /// Call it when `by` puts `uid` on a list.
  void added(const command::members_add& by, const std::string& uid);

  /// Call it after `group_silence` has put `uid` on the deny list.
  void silenced(const channel_key& in, const std::string& uid);

  /// Call it for each user that a change of a list names, also if the user is
  /// already on the list. The second step of that change overrides a silence.
  void named(const channel_key& in, command::list list, const std::string& uid);

  /// Call it when `uid` leaves a list.
  void removed(const channel_key& from, command::list list,
               const std::string& uid);

  /// Call it when `uid` stops observing a group.
  void observer_removed(const channel_key& from, const std::string& uid);

  /// Call it when `uid` gains or loses the notes of a ticket. An entry has one
  /// row for each user, so a row for the ticket also stands for its notes.
  result<void> notes_changed(const channel_key& notes, const std::string& uid,
                             bool gains);

  /// Call it when `uid` gets a `due_alert_row`.
  void alert_due(const channel_key& in, const std::string& uid);

  /// Call it before a list is emptied.
  result<void> before_clear(const channel_row& of, command::list list);

  /// Call it when a list change deletes a conversation. That step can arrive
  /// after another node has made the user a member again.
  void unlisted(const channel_key& channel, const std::string& uid);

  /// Call it for the first message of a channel.
  void first_message(const channel_key& channel);

  /// Call it when the setting `mute` changes.
  void muted(const channel_key& channel, const std::string& uid);

  /// Call it when the group has reached feature level 4.
  result<void> request_sweep();

  /// Call it when the group has left feature level 8.
  result<void> request_sweep_of_notes();

private:
  bool are_kept() const;
  bool keeps_silences() const;
  void add(keyed::pending_check check, const channel_key& channel,
           const std::string& uid);

  state& state_;
  const record::head& head_;
};

/// True if every subscriber of such a channel gets a conversation.
bool lists_all_subscribers(const channel_key& x);

/// True if the user is on the deny list of the channel, and not merely
/// silenced.
result<bool> is_shut_out(state& in, const channel_row& of,
                         const std::string& uid);

} // namespace jindou::storage
