#pragma once

#include "messages/raft/feature_level.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// False if a new or edited message needs a higher level than its group has.
/// Earlier releases cannot decode its record, and all replicas must agree.
inline bool fits_level(const command::append_message& x, const cut_row& mark) {
  if ((x.flags & command::append_flags::has_details) != 0)
    return mark.feature_level >= eighth_feature_level;
  if ((x.flags & command::append_flags::has_reply) != 0)
    return mark.feature_level >= seventh_feature_level;
  if ((x.flags & command::append_flags::file_keys) != 0)
    return mark.feature_level >= fifth_feature_level;
  if ((x.flags & command::append_flags::list_version) != 0)
    return mark.feature_level >= fourth_feature_level;
  return (x.flags & command::append_flags::of_third_level) == 0
         || mark.feature_level >= third_feature_level;
}

/// Applies edits and deletions.
class revision_rules : rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::message_edit& x);
  result<void> on(const command::messages_delete& x);

  /// Stores the next revision of a message. Its log row stays while other
  /// members may need it. Units: `time` is that of the message.
  result<void> revise(channel& of, revision_row x, std::uint64_t time);

  /// Makes a tombstone of the imported message `x`, which this entry has
  /// stored.
  result<void> import_deletion(channel& in, const command::append_message& x);

private:
  result<void> edit(channel& in, const command::message_edit& x,
                    const command::append_message& body);
  result<void> repeat_edit(const command::message_edit& x,
                           const edit_request_row& first);
  result<void> delete_message(channel& in, const command::deleted_message& x,
                              std::size_t item, bool has_expired);
  result<void> forget_sender(const channel& in,
                             const command::deleted_message& x,
                             revision_row tombstone);
};

/// Moves the deletion mark to the entry `index`, which is being applied. Unlike
/// after `request_trim`, the leader then waits only briefly for absent members,
/// and all nodes erase at `retention.delete-rate`.
void mark_deletion(state& in, raft::log_index index);

/// Releases the log rows of edited and deleted messages for erasure, as far as
/// a trim of the log up to the index `to` passes them.
/// Shape: call it before `keep_from` moves.
result<void> release_revised_rows(state& in, raft::log_index to);

} // namespace jindou::storage
