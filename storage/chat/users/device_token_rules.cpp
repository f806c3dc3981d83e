#include "storage/chat/users/device_token_rules.hpp"

#include <algorithm>
#include <set>

namespace jindou::storage {

namespace {

using keyed::device_token_row;
using keyed::revoked_device_row;

/// Returns the flags with which a device can log in: the three usual ones, and
/// each other one that has a token for it.
result<std::set<std::uint8_t>> flags_of_device(keyed_tables& rows,
                                               const std::string& uid,
                                               const std::string& device_id) {
  std::set<std::uint8_t> res{0, 1, 2};
  TRY(shared, rows.list(rows_with<device_row>(uid)));
  for (const auto& x : shared)
    res.insert(x.flag);
  TRY(own, rows.list(rows_with<device_token_row>(uid)));
  for (const auto& x : own)
    if (x.device_id == device_id)
      res.insert(x.flag);
  return res;
}

} // namespace

result<void> device_token_rules::on(const command::device_token_put& x) {
  if (x.uid.empty() || x.device_id.empty()
      || x.device_id.size() > device_id_bytes_max
      || x.token_hash.size() != token_hash_bytes)
    return refuse(errc::invalid_argument);
  TRY(base_.on(command::user_put{x.uid, {}}));
  auto& rows = state_.rows();
  TRY(others, rows.list(rows_with<device_token_row>(x.uid, x.flag)));
  std::erase_if(others, [&x](auto& y) { return y.device_id == x.device_id; });
  std::ranges::sort(others, {}, &device_token_row::rank);
  if (others.size() >= device_tokens_per_flag_max)
    rows.drop<device_token_row>(x.uid, x.flag, others.front().device_id);
  const auto rank = others.empty() ? 0 : others.back().rank + 1;
  rows.put(device_token_row{x.uid, x.flag, x.device_id, x.level, x.token_hash,
                            rank, head_.time});
  ++res_.changed;
  base_.user_changed(x.uid);
  return {};
}

result<void> device_token_rules::on(const command::devices_log_out& x) {
  if (x.uid.empty() || x.device_id.size() > device_id_bytes_max
      || x.reason.size() > logout_reason_bytes_max)
    return refuse(errc::invalid_argument);
  auto& rows = state_.rows();
  // An unknown user has no token, and an erased one must not come back.
  TRY(exists, rows.has<user_row>(x.uid));
  if (!exists)
    return {};
  res_.changed = 1;
  base_.user_changed(x.uid);
  if (x.device_id.empty() && x.all_flags) {
    drop_device_tokens(state_, x.uid);
  } else if (x.device_id.empty()) {
    rows.drop<device_token_row>(x.uid, x.flag);
    rows.drop<revoked_device_row>(x.uid, x.flag);
  } else if (x.all_flags) {
    TRY(flags, flags_of_device(rows, x.uid, x.device_id));
    for (const auto flag : flags)
      TRY(revoke(x.uid, flag, x.device_id));
  } else {
    TRY(revoke(x.uid, x.flag, x.device_id));
  }
  return {};
}

/// At the limit, it forgets the revoked devices of the flag. The shared token
/// ends with them, because they may know it.
result<void> device_token_rules::revoke(const std::string& uid,
                                        std::uint8_t flag,
                                        const std::string& device_id) {
  auto& rows = state_.rows();
  rows.drop<device_token_row>(uid, flag, device_id);
  TRY(all, rows.list(rows_with<revoked_device_row>(uid, flag)));
  if (all.size() >= revoked_devices_per_flag_max
      && std::ranges::count(all, device_id, &revoked_device_row::device_id)
           == 0) {
    TRY(is_shared, rows.has<device_row>(uid, flag));
    if (is_shared)
      rows.put(device_row{uid, flag, device_level::master, {}, head_.time});
    rows.drop<revoked_device_row>(uid, flag);
  }
  rows.put(revoked_device_row{uid, flag, device_id, head_.time});
  return {};
}

void drop_device_tokens(state& in, const std::string& uid) {
  if (in.mark().feature_level < eleventh_feature_level)
    return;
  in.rows().drop<device_token_row>(uid);
  in.rows().drop<revoked_device_row>(uid);
}

/// It reads by the uid alone, so that the cache has one entry for each user,
/// and none for each device id that a client invents.
result<void> add_device_tokens(const fetch_user& what, state& in,
                               user_view& to) {
  if (!to.exists || (what.device_flag < 0 && !what.with_tokens))
    return {};
  const auto has_other_flag = [&what](const auto& x) {
    return !what.with_tokens && x.flag != what.device_flag;
  };
  TRY(tokens, in.rows().list(rows_with<device_token_row>(what.uid)));
  std::erase_if(tokens, has_other_flag);
  to.device_tokens = std::move(tokens);
  if (what.device_id.empty() && !what.with_tokens)
    return {};
  TRY(revoked, in.rows().list(rows_with<revoked_device_row>(what.uid)));
  std::erase_if(revoked, has_other_flag);
  to.has_revoked_devices = !revoked.empty();
  to.is_revoked_device = std::ranges::count(revoked, what.device_id,
                                            &revoked_device_row::device_id)
                         != 0;
  return {};
}

} // namespace jindou::storage
