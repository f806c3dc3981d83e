#pragma once

#include "messages/chat/conversations/catch_up_tables.hpp"
#include "messages/log/changes/chat_change.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Records that the entry which is being applied changes a chat. Each function
/// stores the position for the catch-up, and reports the change for a notice.
/// Its work does not depend on the number of members.
///
/// Below feature level 3, the functions do nothing. They find no channel, so a
/// pointer to one stays valid.
class change_marks {
public:
  change_marks(state& in, raft::log_index index) : state_(in), index_(index) {
    // nop
  }

  /// False below feature level 3.
  bool are_kept() const;

  // -- in the group of the channel --------------------------------------------

  result<void> extras(const channel_key& channel);

  /// Only makes the notice, because `reaction_state_row` has the position.
  /// `number` is the reaction number of the change.
  void reactions(const channel_key& channel, std::uint32_t number);

  /// Only makes the notice, because `pin_state_row` has the position.
  void pins(const channel_key& channel);

  /// The profile of a user is that of the channel (uid, person).
  result<void> profile(const channel_key& channel);

  /// For added subscribers and changed roles.
  result<void> members(const channel_key& channel);

  /// For removed subscribers. `uids` is needed only for their notices.
  result<void> removal(const channel_key& channel,
                       std::vector<std::string> uids);

  /// For a changed deny list or allow list, which decide who may write. It
  /// stores a position only from feature level 6 on.
  result<void> list_changed(const channel_key& channel, command::list list);

  /// For a user who has entered or left a list. It only makes a notice, for the
  /// allow list of a person and the deny list of a group.
  void listed(const channel_key& channel, command::list list,
              const std::string& uid);

  /// For a user who has become an observer, or is none any more, and for one
  /// who is assigned, or has gained or lost notes or alerts. It only makes a
  /// notice, for that user.
  void observer(chat_change::kind what, const channel_key& group,
                const std::string& uid);

  /// For changed bans of a user. It only makes a notice, for that user.
  void bans(const channel_key& user);

  /// For a receipt that has risen.
  void receipt(const channel_key& channel, raised_receipt x);

  // -- in the group of the user -----------------------------------------------

  result<void> settings(const std::string& uid, const channel_key& channel);

  /// For a new conversation.
  result<void> opened(const conversation_row& x);

  /// For a conversation whose read position or deletion has changed.
  result<void> read(const conversation_row& x);

  /// For a conversation that a change of the channel's lists has deleted.
  result<void> left(const conversation_row& x);

  /// For a deleted conversation that must leave no trace, because it can name
  /// an erased user or group. The older cursors of its user become too old.
  result<void> forgotten(const conversation_row& x);

  /// The same for a deleted `left_chat_row`.
  result<void> forgotten(const std::string& uid, const channel_key& channel);

private:
  using channel_row = keyed::channel_change_row;

  result<void> mark(const channel_key& channel,
                    std::uint64_t channel_row::* what);
  bool marks(const conversation_row& x) const;
  void mark(const std::string& uid, const channel_key& channel);
  result<void> drop_rows_of(const conversation_row& x);
  result<void> end_cursors(std::string_view uid, std::uint64_t before);
  void report(chat_change::kind what, const channel_key& channel,
              std::string uid = {}) const;
  void report(chat_change x) const;

  state& state_;
  raft::log_index index_;
};

/// Returns the lowest position from which a cursor of `uid` can be continued.
result<std::uint64_t> oldest_cursor_of(state& in, std::string_view uid);

} // namespace jindou::storage
