#include "storage/chat/pins/apply_pins.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

using keyed::pin_row;

void raise_pin_version(state& in, raft::log_index index,
                       keyed::pin_state_row x) {
  ++x.version;
  x.position = index;
  in.rows().put(x);
  change_marks{in, index}.pins(x.channel);
}

/// Ascending by their messages.
result<std::vector<pin_row>> pins_of(state& in, const channel_key& channel) {
  TRY(now, pin_state_of(in, channel));
  if (now.version == 0)
    return std::vector<pin_row>{};
  return in.rows().list(rows_with<pin_row>(channel));
}

} // namespace

result<void> pin_rules::on(const command::pin_put& x) {
  if (x.uid.empty())
    return change(x);
  TRY(why, check_not_frozen(state_, x.channel));
  return why == errc::none ? change(x) : refuse(why);
}

result<void> pin_rules::change(const command::pin_put& x) {
  TRY(now, pin_state_of(state_, x.channel));
  TRY(old, state_.rows().find<pin_row>(x.channel, x.seq));
  const auto is_pinned = old.has_value();
  const auto takes_over = is_pinned && x.pinned
                          && is_protected(x.channel, x.uid)
                          && !old->uid.empty();
  if (is_pinned == x.pinned && !takes_over) {
    res_.duplicate = true;
    return {};
  }
  if (!x.pinned && !may_remove(x, *old))
    return refuse(errc::vetoed);
  if (!x.pinned)
    state_.rows().drop<pin_row>(x.channel, x.seq);
  else if (takes_over)
    store(x);
  else
    REFUSE_IF(add(x));
  res_.changed = 1;
  raise_pin_version(state_, head_.index, std::move(now));
  return {};
}

/// Returns why the pin is rejected. A deleted message is marked like an expired
/// one.
result<errc> pin_rules::add(const command::pin_put& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  auto* in = found;
  if (in == nullptr || x.seq <= in->row.hidden_to || x.seq > in->head.last_seq)
    return errc::not_found;
  if ((in->row.flags & command::channel_flags::disband) != 0)
    return errc::disbanded;
  TRY(gone, expired_seqs{state_.rows(), in->row}.contains(x.seq));
  if (gone)
    return errc::not_found;
  TRY(all, pins_of(state_, x.channel));
  if (all.size() >= pin_row::per_channel_max) {
    const auto oldest = std::ranges::find_if(
      all, [&](const pin_row& one) { return may_remove(x, one); });
    if (oldest == all.end() || oldest->seq > x.hidden_to)
      return errc::too_large;
    state_.rows().drop<pin_row>(x.channel, oldest->seq);
  }
  store(x);
  return errc::none;
}

void pin_rules::store(const command::pin_put& x) {
  state_.rows().put(pin_row{x.channel, x.seq, x.message_id, x.uid, head_.time});
}

/// True for a pin of the back end in a one-to-one chat.
bool pin_rules::is_protected(const channel_key& channel,
                             const std::string& pinned_by) const {
  return pinned_by.empty() && channel.type == channel_type::person
         && state_.mark().feature_level >= seventh_feature_level;
}

bool pin_rules::may_remove(const command::pin_put& by, const pin_row& x) const {
  return by.uid.empty() || !is_protected(x.channel, x.uid);
}

result<keyed::pin_state_row> pin_state_of(state& in,
                                          const channel_key& channel) {
  if (in.mark().feature_level < sixth_feature_level)
    return keyed::pin_state_row{channel};
  TRY(found, in.rows().find<keyed::pin_state_row>(channel));
  return std::move(found).value_or(keyed::pin_state_row{channel});
}

result<void> note_changed_pins(state& in, raft::log_index index,
                               const channel_key& channel) {
  TRY(now, pin_state_of(in, channel));
  if (now.version != 0)
    raise_pin_version(in, index, std::move(now));
  return {};
}

result<void> note_edit_of_pin(state& in, raft::log_index index,
                              const channel_key& channel, message_seq seq) {
  TRY(all, pins_of(in, channel));
  return std::ranges::binary_search(all, seq, {}, &pin_row::seq)
           ? note_changed_pins(in, index, channel)
           : result<void>{};
}

result<void> drop_pins(state& in, raft::log_index index,
                       const channel_key& channel, message_seq first,
                       message_seq last) {
  TRY(all, pins_of(in, channel));
  std::erase_if(all,
                [=](const auto& x) { return x.seq < first || x.seq > last; });
  for (const auto& x : all)
    in.rows().drop<pin_row>(channel, x.seq);
  return all.empty() ? result<void>{} : note_changed_pins(in, index, channel);
}

result<void> drop_message_rows(table_tag<pin_row>, const leaving_messages& x) {
  return drop_pins(x.in, x.head.index, x.of.row.key, x.first, x.last);
}

} // namespace jindou::storage
