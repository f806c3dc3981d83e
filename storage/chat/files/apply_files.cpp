#include "storage/chat/files/apply_files.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "storage/chat/history/revision_rows.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

bool is_revoked_by(const keyed::file_hold_row& hold,
                   const command::holds_revoke& x, feature_level level) {
  using keyed::revocation;
  if (!x.only_from.empty() && !was_brought_by(hold, x.only_from))
    return false;
  if (!x.is_erasure)
    return hold.revoked == revocation::none;
  const auto is_logo_of_group
    = hold.id.holder.kind == keyed::holder_kind::channel_profile
      && hold.is_live() && hold.uses > 0
      && (level < sixth_feature_level
          || was_uploaded_to(hold.id.key, hold.id.holder.id));
  return hold.revoked != revocation::erased && !is_logo_of_group;
}

/// True if the holder is an open report that postpones the uploader's erasure.
result<bool> is_kept_by_report(state& in, const keyed::hold_id& x) {
  if (x.holder.kind != keyed::holder_kind::report)
    return false;
  TRY(all, in.rows().list(rows_with<keyed::kept_subject_row>(x.holder.id)));
  return std::ranges::any_of(all, [&x](const auto& one) {
    return x.key.starts_with(files_prefix_of(one.uid));
  });
}

/// True if the message is stored, and has had `version` edits.
result<bool> has_version(state& in, channel& of, message_seq seq,
                         std::uint32_t version) {
  if (seq <= of.row.removed_to || seq > of.head.last_seq)
    return false;
  TRY(ended, expired_seqs{in.rows(), of.row}.contains(seq));
  if (ended)
    return false;
  TRY(revised, in.rows().find<revision_row>(of.row.chan_no, seq));
  return (revised ? revised->version : 0) == version;
}

/// Two sweepers can report the same, and one can be late.
bool fits_phase(command::sweep_result found, keyed::hold_phase phase) {
  using enum command::sweep_result;
  using enum keyed::hold_phase;
  switch (found) {
  case unused:
    return phase == unsent;
  case expired:
    return phase == released;
  case file_kept:
  case postponed:
    return phase == dead || phase == deleted;
  case file_deleted:
    return phase >= dead;
  case file_deleted_and_counted:
    return phase == dead;
  }
  return false;
}

} // namespace

result<void> file_rules::on(const command::hold_put& x) {
  constexpr auto id_bytes = keyed::file_holder::id_bytes;
  if (!is_managed_key(x.id.key) || x.id.holder.id.size() != id_bytes
      || x.added_by.size() > id_bytes || x.size > INT64_MAX)
    return refuse(errc::invalid_argument);
  TRY(old, holds_.find(x.id));
  auto row = old.value_or(keyed::file_hold_row{
    .id = x.id, .size = x.size, .created = head_.log_time});
  if (row.revoked != keyed::revocation::none)
    return refuse(errc::not_allowed);
  // Otherwise a user could make a moderator revoke the file of another user.
  if (!old || !row.is_live())
    row.added_by = x.added_by;
  row.is_permanent = row.is_permanent || !x.is_tracked;
  // A message can arrive before the forward that gives its chat the file.
  TRY(was_sent, holds_.take_unheld_uses(row));
  row.awaits_use = !was_sent;
  row.waits_from = head_.log_time;
  holds_.change(old, std::move(row));
  res_.changed = 1;
  return x.is_upload && !old ? count_file(keyed::hold_phase::unsent, x.size)
                             : result<void>{};
}

result<void> file_rules::on(const command::holds_revoke& x) {
  for (const auto& id : x.ids) {
    TRY(old, holds_.find(id));
    TRY(is_kept,
        x.is_erasure ? is_kept_by_report(state_, id) : result<bool>{false});
    if (!old || is_kept || !is_revoked_by(*old, x, state_.mark().feature_level))
      continue;
    auto row = *old;
    row.revoked
      = x.is_erasure ? keyed::revocation::erased : keyed::revocation::revoked;
    holds_.change(old, std::move(row));
    ++res_.changed;
  }
  return {};
}

result<void> file_rules::on(const command::holds_sweep& x) {
  for (const auto& one : x.holds) {
    TRY(old, holds_.find(one.id));
    if (!old || old->version != one.version
        || !fits_phase(one.result, old->phase))
      continue;
    if (one.result == command::sweep_result::file_deleted_and_counted)
      TRY(count_file(keyed::hold_phase::deleted, old->size));
    sweep(*old, one.result);
    ++res_.changed;
  }
  return {};
}

result<void> file_rules::on(const command::uses_recount& x) {
  TRY(found, state_.channels().find(x.chan_no));
  if (found == nullptr)
    return {};
  TRY(unchanged, has_version(state_, *found, x.seq, x.version));
  if (!unchanged)
    return {};
  res_.changed = 1;
  return holds_.replace_uses({keyed::file_holder::of_chat(found->row.key),
                              x.seq, x.chan_no, x.sender, x.is_from_back_end},
                             split_key_list(x.keys));
}

result<void> request_recount_of_uses(state& in) {
  TRY(has_holds, in.rows().has<keyed::file_hold_row>());
  if (has_holds)
    put_control(in.rows(), command::recount_request_name, "1");
  return {};
}

void file_rules::sweep(const keyed::file_hold_row& old,
                       command::sweep_result found) {
  using enum command::sweep_result;
  using enum keyed::hold_phase;
  const auto now = head_.log_time;
  const auto may_get_upload
    = old.phase != deleted
      && now < old.created + keyed::file_hold_row::upload_ms_max;
  if (found == unused)
    move_to(old, released, now);
  else if (found == expired)
    move_to(old, dead, now);
  else if (found == postponed)
    move_to(old, old.phase, now);
  else if (found == file_kept && old.revoked != keyed::revocation::none)
    move_to(old, barred, now);
  else if (found != file_kept && may_get_upload)
    move_to(old, deleted, old.created);
  else
    holds_.drop(old);
}

void file_rules::move_to(const keyed::file_hold_row& old,
                         keyed::hold_phase phase, std::uint64_t waits_from) {
  auto row = old;
  row.phase = phase;
  row.waits_from = waits_from;
  row.awaits_use = false;
  holds_.store(old, std::move(row));
}

result<void> file_rules::count_file(keyed::hold_phase event,
                                    std::uint64_t size) {
  TRY(found, state_.rows().find<keyed::file_totals_row>(event));
  auto row = found.value_or(keyed::file_totals_row{event});
  ++row.files;
  row.bytes += size;
  state_.rows().put(row);
  return {};
}

} // namespace jindou::storage
