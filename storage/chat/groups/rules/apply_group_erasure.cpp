#include "storage/chat/groups/rules/apply_group_erasure.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/apply_group_put.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/state/rules/applying.hpp"

#include <utility>

namespace jindou::storage {

result<keyed::erased_group_row> last_erasure_of(state& in,
                                                const channel_row& x) {
  if ((x.flags & command::channel_flags::was_erased) == 0)
    return keyed::erased_group_row{};
  TRY(row, in.rows().find<keyed::erased_group_row>(x.key));
  return std::move(row).value_or(keyed::erased_group_row{});
}

result<bool> is_being_erased(state& in, const channel_key& x) {
  if (x.type != channel_type::group
      || in.mark().feature_level < seventh_feature_level)
    return false;
  TRY(found, in.channels().find(x.type, x.id));
  return found != nullptr
         && command::channel_flags::is_erasing(found->row.flags);
}

result<void> group_erasure_rules::on(const command::group_erase& x) {
  const auto& key = x.channel;
  if (key.type != channel_type::group || key.id.empty())
    return refuse(errc::invalid_argument);
  const command::messages_hide purge{key, 0, {}};
  TRY((retention_rules{state_, head_, res_}.on(purge)));
  // Only the result of a plain purge has these. They would enter the digest.
  res_.chan_no = 0;
  res_.seq = 0;
  TRY(drop_owned_rows(key));
  const auto has_job = !is_command_channel(key.id);
  TRY(found, has_job ? lists_.find_or_make(key)
                     : state_.channels().find(key.type, key.id));
  if (found == nullptr)
    return has_job ? refuse(errc::unavailable) : result<void>{};
  res_.chan_no = found->row.chan_no;
  res_.duplicate = command::channel_flags::is_erasing(found->row.flags);
  return res_.duplicate ? result<void>{} : begin_generation(*found);
}

result<void> group_erasure_rules::begin_generation(channel& of) {
  namespace flags = command::channel_flags;
  auto& row = of.row;
  TRY(before, last_erasure_of(state_, row));
  const auto generation = before.generation + 1;
  state_.rows().put(
    keyed::erased_group_row{row.key, generation, of.head.last_seq, head_.time});
  if (std::exchange(row.counts, {}) != row.counts)
    state_.rows().drop<member_row>(row.chan_no);
  row.resets = {};
  ++row.list_version;
  if (is_command_channel(row.key.id)) {
    replace_flags(of, flags::was_erased);
    return {};
  }
  replace_flags(of, flags::was_erased | flags::erasing);
  const auto job = start_of_group_erasure(row.key.id, generation);
  put_control(state_.rows(), job.name, job.value);
  // The members get their notices when the job deletes their conversations.
  TRY(marks_.profile(row.key));
  TRY(raise_version(state_, head_, row.key));
  return marks_.removal(row.key, {});
}

result<void> group_erasure_rules::on(const command::group_erase_end& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr || !command::channel_flags::is_erasing(found->row.flags))
    return refuse(errc::not_found);
  TRY(last, last_erasure_of(state_, found->row));
  if (last.generation != x.generation)
    return refuse(errc::not_found);
  replace_flags(*found, command::channel_flags::was_erased);
  // In two entries, a crash could leave a job that erases the next group.
  const erasure_job job{.name = group_erasure_name(x.channel.id, x.generation),
                        .key = {}};
  for (const auto& one : job.end_of_hiding())
    if (const auto* put = std::get_if<command::control_put>(&one))
      put_control(state_.rows(), put->name, put->value);
    else
      state_.rows().drop<control_row>(
        std::get<command::control_drop>(one).name);
  // A `table_put` names no channel, so it was not rejected.
  return drop_owned_rows(x.channel);
}

result<void> group_erasure_rules::drop_owned_rows(const channel_key& of) {
  auto& rows = state_.rows();
  for (const auto* table : keyed::all_feature_tables()) {
    if (table->owned_by != keyed::owner::channel || table->outlives_group)
      continue;
    row_range all{.of = table, .fixed = table->owner_columns()};
    keyed::append_key_part(all.start, of);
    // A deletion by a prefix empties the cache of the whole table.
    TRY(first, rows.values(all, 1));
    if (!first.empty())
      rows.drop_values(*table, std::move(all.start));
  }
  rows.drop<control_row>(policy_name(of));
  return file_holds{state_, head_}.replace_uses(
    {keyed::file_holder::of_profile(of)}, {});
}

void group_erasure_rules::replace_flags(channel& of, std::uint32_t flags) {
  of.row.flags = flags;
  of.row.updated = head_.time;
  state_.channels().touch(of);
  lists_.channel_changed(of.row.key);
  res_.chan_no = of.row.chan_no;
  res_.changed = 1;
}

} // namespace jindou::storage
