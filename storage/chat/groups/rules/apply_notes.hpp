#pragma once

#include "storage/state/rules/rule_context.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

class applying;

/// Applies `staff_put`, and reserves the ids of notes. It keeps this invariant
/// in every entry: the subscribers of the notes are the staff who are members
/// or observers of the ticket. From feature level 9 on, they must also not be
/// shut out by its deny list. It changes nothing that the other readers of the
/// ticket could see.
class notes_rules : public rule_context {
public:
  /// `lists` applies the same entry.
  notes_rules(state& in, const record::head& head, command::applied& res,
              applying& lists)
      : rule_context(in, head, res), lists_(lists) {
    // nop
  }

  result<void> on(const command::staff_put& x);

  /// Call it before every command. It rejects a change of the lists, the flags
  /// or the profile of notes. It erases the notes of a group that `x` erases.
  result<void> prepare(const command::any& x);

  /// Call it after every command. It lets the notes follow their ticket.
  result<void> follow(const command::any& x);

private:
  using uid_list = std::vector<std::string>;

  result<std::uint32_t> flags_of(const channel_key& x);
  result<void> set_flag(const channel_key& of, std::uint32_t flag, bool on);
  result<void> create(const channel_key& ticket, const channel_key& notes);
  result<void> replace_staff(const channel_key& ticket, uid_list uids);
  result<uid_list> reading_staff(const channel_key& ticket);
  result<void> follow_lists(const channel_key& ticket,
                            const channel_key& notes);
  result<void> move_subscriber(channel& notes, const channel_key& ticket,
                               const std::string& uid, bool joins);
  result<void> copy_description(const channel_key& ticket,
                                const channel_key& notes);
  result<void> prepare_erasure(const channel_key& erased);
  void report(subscriber_change x);

  applying& lists_;
};

/// Returns the group whose record, lists, roles or description `x` changes, or
/// null. The commands of an erasure do not count.
const channel_key* group_changed_by(const command::any& x);

/// Returns the error with which another group at the id of the notes would
/// reject a `staff_put`, or `errc::none`.
result<errc> objection_to_notes(state& in, const channel_key& ticket);

/// True if only the notes of a ticket can get this id, and they do not
/// exist. `stored` is the channel with that id, or null. An id that a group of
/// an earlier release uses is not reserved.
bool is_kept_for_notes(const state& in, std::uint8_t type, std::string_view id,
                       const channel* stored);

} // namespace jindou::storage
