#include "messages/basics/try.hpp"
#include "storage/chat/users/device_token_rules.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/rules/applying.hpp"

// Applies the commands that erase a user. `apply` moves the deletion mark for
// each of them, so their rows are overwritten and the log is trimmed past them.

namespace jindou::storage {

namespace {

/// True if nothing of the message `seq` names its sender any more.
result<bool> has_lost_sender(state& in, channel& of, message_seq seq) {
  if (seq <= of.row.removed_to)
    return true;
  TRY(gone, expired_seqs{in.rows(), of.row}.contains(seq));
  if (!gone)
    return false;
  TRY(tombstone, in.rows().find<revision_row>(of.row.chan_no, seq));
  if (!tombstone)
    return true;
  auto body = command::decode_append(tombstone->record);
  return !body || body->from_uid.empty();
}

} // namespace

result<void> applying::on(const command::user_drop& x) {
  TRY(found, state_.rows().find<user_row>(x.uid));
  if (!found)
    return {};
  res_.changed = 1;
  user_changed(x.uid);
  state_.rows().drop<device_row>(x.uid);
  drop_device_tokens(state_, x.uid);
  state_.rows().drop<user_row>(x.uid);
  return {};
}

/// Keeps the row if the user has sent another message since the scan, because
/// the next scan finds the channel by this row. The result does not say so: for
/// messages from before store format 4, the rows differ from node to node.
result<void> applying::on(const command::sender_drop& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr || found->head.last_seq == 0 || x.uid.empty())
    return {};
  TRY(last, state_.channels().last_of(*found, x.uid));
  TRY(lost, last.exact ? has_lost_sender(state_, *found, last.seq)
                       : result<bool>{true});
  if (lost)
    state_.channels().drop_sender(*found, x.uid);
  return {};
}

result<void> applying::on(const command::allowed_drop& x) {
  constexpr auto allow = command::list::allow;
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return {};
  res_.chan_no = found->row.chan_no;
  if (found->row.counts[static_cast<std::size_t>(allow)] <= 1)
    return {};
  return on(command::members_remove{x.channel, allow, {x.uid}});
}

/// Group 0 rejects the command, because its values have copies in memory.
result<void> applying::on(const command::control_drop& x) {
  if (head_.group == 0)
    return refuse(errc::not_allowed);
  TRY(found, control_value(state_.rows(), x.name));
  if (!found)
    return {};
  state_.rows().drop<control_row>(x.name);
  res_.changed = 1;
  return {};
}

} // namespace jindou::storage
