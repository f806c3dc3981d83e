#include "storage/state/rules/apply_tables.hpp"

#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/apply_group_put.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/pins/apply_pins.hpp"
#include "storage/chat/polls/poll_rules.hpp"
#include "storage/chat/reports/report_evidence.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Selects the rows that have the first `n` columns of `row`.
row_range rows_like(const keyed::description& in, const row_values& row,
                    std::size_t n) {
  const auto prefix = std::span{row}.first(n);
  return {&in, {prefix.begin(), prefix.end()}, n};
}

bool is_lower(const value& a, const value& b) {
  return static_cast<std::uint64_t>(std::get<std::int64_t>(a))
         < static_cast<std::uint64_t>(std::get<std::int64_t>(b));
}

/// Gives `row` those values of the existing row that the command leaves alone.
/// Returns true if it replaces a user's text or the name of a user or channel.
bool merge_with_old(const keyed::description& in, std::uint32_t kept,
                    const row_values& old, row_values& row) {
  auto replaces_text = false;
  for (auto i = in.key_columns; i < row.size(); ++i) {
    const auto holds = in.columns()[i].holds;
    if ((kept >> i & 1U) != 0 || holds == content::change_time
        || (holds == content::rising_number && is_lower(row[i], old[i])))
      row[i] = old[i];
    if (holds == content::user_text || keyed::is_name(holds))
      replaces_text
        = replaces_text
          || (row[i] != old[i] && !std::get<std::string>(old[i]).empty());
  }
  return replaces_text;
}

/// False if `row` belongs to a message that is gone, so that no stage might
/// delete it any more. Tables of earlier levels keep their released results.
result<bool> can_be_dropped_later(state& in, const keyed::description& of,
                                  const row_values& row) {
  if (!of.is_dropped_by_key() || of.level < seventh_feature_level)
    return true;
  const auto seq = std::get<std::int64_t>(row[of.owner_columns()]);
  return has_message(in, keyed::channel_in(row, 1),
                     static_cast<message_seq>(seq));
}

} // namespace

/// A table of a later level gives the same result as one that this program does
/// not know, so that replicas of two releases agree.
const keyed::description* table_rules::table_at_level(std::uint8_t id) const {
  const auto* res = keyed::find_feature_table(static_cast<table>(id));
  return res != nullptr && res->level <= state_.mark().feature_level ? res
                                                                     : nullptr;
}

result<void> table_rules::on(const command::table_put& x) {
  const auto* in = table_at_level(x.table);
  if (in == nullptr)
    return refuse(errc::needs_upgrade);
  auto row = keyed::decode_values(*in, x.row);
  if (!row || row->size() != in->column_count)
    return refuse(errc::invalid_argument);
  REFUSE_IF(keyed::check_limits(*in, *row));
  TRY(fits, can_be_dropped_later(state_, *in, *row));
  if (!fits)
    return refuse(errc::not_found);
  TRY(old, state_.rows().values(rows_like(*in, *row, in->key_columns), 1));
  if (old.empty())
    return add(*in, *std::move(row));
  // The log entry that has written the old text must be erased too.
  if (merge_with_old(*in, x.kept, old.front(), *row))
    mark_deletion(state_, head_.index);
  if (*row != old.front())
    store(*in, *std::move(row));
  return {};
}

result<void> table_rules::add(const keyed::description& to, row_values row) {
  if (const auto most = to.rows_per_owner_max; most != 0) {
    std::size_t count = 0;
    TRY(state_.rows().scan(rows_like(to, row, to.owner_columns()),
                           [&](row_values&) { return ++count < most; }));
    if (count == most)
      return refuse(errc::too_large);
  }
  store(to, std::move(row));
  return {};
}

/// The digest includes the row, because the result says little about it.
void table_rules::store(const keyed::description& in, row_values row) {
  if (auto i = in.first_with(content::change_time); i < row.size())
    row[i] = number(head_.time);
  const auto bytes = keyed::encode_values(row);
  state_.mark().digest ^= hash64{}.add(as_text(bytes)).value();
  state_.rows().put_values(in, std::move(row));
  res_.changed = 1;
}

result<void> table_rules::on(const command::table_drop& x) {
  const auto* in = table_at_level(x.table);
  if (in == nullptr)
    return refuse(errc::needs_upgrade);
  auto prefix = keyed::decode_values(*in, x.prefix);
  if (!prefix || prefix->size() < in->owner_columns()
      || prefix->size() > in->key_columns)
    return refuse(errc::invalid_argument);
  TRY(old, state_.rows().values(rows_like(*in, *prefix, prefix->size()), 1));
  if (old.empty())
    return {};
  state_.rows().drop_values(*in, *std::move(prefix));
  res_.changed = 1;
  return after_drop(*in, old.front());
}

/// Updates what depends on the deleted rows, of which `row` was the first.
result<void> table_rules::after_drop(const keyed::description& in,
                                     const row_values& row) {
  if (in.id == keyed::report_part_row::declared.id
      || in.id == keyed::report_copy_row::declared.id)
    return stored_evidence{state_, head_, std::get<std::string>(row[0])}
      .release_unnamed_files();
  // The erasure of a user removes that user's pins.
  if (in.id == keyed::pin_row::declared.id)
    return note_changed_pins(state_, head_.index, keyed::channel_in(row, 1));
  if (in.id == keyed::vote_row::declared.id)
    return poll_rules{state_, head_, res_}.on_erased(row);
  // It also takes the user out of the staff of a ticket.
  if (in.id == keyed::staff_row::declared.id
      || in.id == keyed::role_row::declared.id)
    return raise_version(state_, head_, keyed::channel_in(row, 1));
  if (in.id == keyed::left_chat_row::declared.id
      && state_.mark().feature_level >= seventh_feature_level)
    return marks_.forgotten(std::get<std::string>(row[0]),
                            keyed::channel_in(row, 3));
  if (in.id != keyed::profile_row::declared.id)
    return {};
  const auto profile = keyed::channel_in(row, 1);
  return file_holds{state_, head_}.replace_uses(
    {keyed::file_holder::of_profile(profile)}, {});
}

} // namespace jindou::storage
