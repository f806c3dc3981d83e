#include "storage/chat/conversations/apply_activations.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>

namespace jindou::storage {

result<void> activation_rules::on(const command::activation_put& x) {
  using keyed::activation_order_row;
  using keyed::activation_rank;
  if (x.uid.empty() || x.channel.id.empty())
    return refuse(errc::invalid_argument);
  auto& rows = state_.rows();
  TRY(latest, rows.list(rows_with<activation_order_row>(x.uid), 1));
  TRY(dropped, drop_activation(state_, x.uid, x.channel));
  res_.changed = dropped || x.is_active ? 1 : 0;
  if (!x.is_active)
    return {};
  // The log decides the order, also within a millisecond or if a clock is set.
  const auto earliest
    = latest.empty() ? 1 : activation_rank(latest.front().rank) + 1;
  const auto time_us = std::max<std::uint64_t>(head_.time * 1'000, earliest);
  rows.put(keyed::activation_row{x.uid, x.channel, time_us});
  rows.put(activation_order_row{x.uid, activation_rank(time_us), x.channel});
  return {};
}

result<bool> drop_activation(state& in, const std::string& uid,
                             const channel_key& channel) {
  if (in.mark().feature_level < eleventh_feature_level)
    return false;
  TRY(old, in.rows().find<keyed::activation_row>(uid, channel));
  if (!old)
    return false;
  in.rows().drop<keyed::activation_row>(uid, channel);
  in.rows().drop<keyed::activation_order_row>(
    uid, keyed::activation_rank(old->time_us));
  return true;
}

} // namespace jindou::storage
