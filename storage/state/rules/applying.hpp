#pragma once

#include "messages/catalog/command.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/state/rules/pending_changes.hpp"
#include "storage/state/state.hpp"

#include <vector>

namespace jindou::storage {

class applying;
struct deferred_alerts;

/// Applies a command with the rules of its family, and with nothing else.
struct rule_dispatch {
  static result<void> run(applying& to, const command::any& x);
};

/// One command on its way into the state.
class applying {
public:
  applying(state& s, const record::head& head, position pos,
           std::vector<slot_id>& changed)
      : state_(s), head_(head), pos_(pos), changed_(changed) {
    res_.time = head.time;
  }

  result<command::applied> run(byte_span rec);

  /// Seq that the log's own block notes for this entry.
  message_seq stored_seq() const {
    return stored_seq_;
  }

private:
  friend class device_token_rules;
  friend class group_erasure_rules;
  friend class group_put_rules;
  friend class join_rules;
  friend class notes_rules;
  friend class observer_rules;
  friend class social_rules;
  friend struct rule_dispatch;

  // Each returns a fault of the store; what else goes wrong is in `res_`.
  using done = result<void>;

  done on(const command::append_message& x);
  done on(const command::channel_put& x);
  done on(const command::channel_disband& x);
  done on(const command::members_add& x);
  done on(const command::members_remove& x);
  done on(const command::members_clear& x);
  done on(const command::user_put& x);
  done on(const command::device_put& x);
  done on(const command::conversation_put& x);
  done on(const command::conversation_drop& x);
  done on(const command::control_put& x);
  done on(const command::conversations_open& x);
  done on(const command::conversation_read& x);
  done on(const command::conversations_drop& x);
  done on(const command::event_put& x);
  done on(const command::user_drop& x);
  done on(const command::sender_drop& x);
  done on(const command::control_drop& x);
  done on(const command::allowed_drop& x);
  done move_in(const command::append_message& x);
  done move_in_again(channel& to, const command::append_message& x);

  done refuse(errc why) {
    res_.error = why;
    return {};
  }

  /// Of a message's number; 0 if there is none, or none to be checked.
  struct number_hashes {
    /// For hints, and to find records that cover no more.
    std::uint64_t number = 0;
    /// With the sender.
    std::uint64_t sent = 0;
    /// With the payload: of the record that a new message leaves.
    std::uint64_t message = 0;
  };

  /// In a former entry a number makes a repeat, whatever the payload: what was
  /// decided by that rule is decided again at each start.
  bool by_number_alone() const {
    return head_.format == record::former_format;
  }

  number_hashes hashes_of(const command::append_message& x,
                          const channel* to) const;

  result<channel*> find(const command::append_message& x);
  result<channel*> find_or_make(const channel_key& key);
  result<bool> is_duplicate(channel& to, const command::append_message& x,
                            const number_hashes& hash);
  result<bool> is_stored(channel& to, const command::append_message& x,
                         std::uint64_t hash);
  result<bool> is_same(channel& to, const command::append_message& x,
                       message_seq seq);
  result<bool> is_same_row(channel& to, const command::append_message& x,
                           message_seq seq);
  void repeats(const channel& to, message_seq seq, message_id id);
  void store(channel& to, const command::append_message& x,
             const number_hashes& hash);
  done drop_list(channel& of, command::list list, std::uint64_t reset_id);
  done close_list_change(channel& of, command::list list);
  void channel_changed(const channel_key& key);
  void user_changed(std::string_view uid);

  state& state_;
  const record::head& head_;
  position pos_;
  std::vector<slot_id>& changed_;
  change_marks marks_{state_, head_.index};
  pending_changes pending_{state_, head_};
  command::applied res_;
  message_seq stored_seq_ = 0;
  /// The change numbers of this entry that earlier steps may have used.
  std::size_t earlier_events_ = 0;
  /// Null unless the command is a step of a `group_put`.
  deferred_alerts* deferred_ = nullptr;
};

} // namespace jindou::storage
