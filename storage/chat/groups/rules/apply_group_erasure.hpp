#pragma once

#include "messages/chat/groups/tables/erased_group_row.hpp"
#include "storage/state/rules/rule_context.hpp"

#include <concepts>

namespace jindou::storage {

class applying;

/// Applies the commands of `group_erasure_commands.hpp`. Their work does not
/// depend on the number of members.
class group_erasure_rules : public rule_context {
public:
  /// `lists` applies the same entry.
  group_erasure_rules(state& in, const record::head& head,
                      command::applied& res, applying& lists)
      : rule_context(in, head, res), lists_(lists) {
    // nop
  }

  result<void> on(const command::group_erase& x);
  result<void> on(const command::group_erase_end& x);

private:
  result<void> begin_generation(channel& of);
  result<void> drop_owned_rows(const channel_key& of);
  void replace_flags(channel& of, std::uint32_t flags);

  applying& lists_;
};

/// Returns a row with the generation 0 for a channel that was never erased.
/// Finds no channel, so a pointer to one stays valid.
result<keyed::erased_group_row> last_erasure_of(state& in,
                                                const channel_row& x);

/// True if `x` is a group whose erasure is still hiding its data.
result<bool> is_being_erased(state& in, const channel_key& x);

template <class Command, class... Others>
concept is_none_of = (!std::same_as<Command, Others> && ...);

/// True for the commands that such a group rejects: all that name a channel,
/// except those of the erasure itself and those for the Raft group of a user.
template <class Command>
concept waits_for_erasure
  = std::same_as<decltype(Command::channel), channel_key>
    && is_none_of<Command, command::group_erase, command::group_erase_end,
                  command::messages_hide, command::messages_delete,
                  command::sender_drop, command::conversation_put,
                  command::conversation_drop, command::conversation_read,
                  command::conversations_open, command::conversations_drop,
                  command::settings_put, command::inbox_marks_put,
                  command::activation_put, command::pending_put>;

} // namespace jindou::storage
