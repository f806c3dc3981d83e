#include "storage/chat/reports/apply_reports.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/reports/report_evidence.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

template <class Row>
bool is_within_limits(const Row& x) {
  return keyed::check_limits(keyed::description_of<Row>, keyed::values_of(x))
         == errc::none;
}

std::array<keyed::report_list_row, 3> list_rows_of(const keyed::report_row& x) {
  using keyed::report_list;
  const auto is_open = x.state == report_state::open;
  return {{{is_open ? report_list::open : report_list::closed, x.opened, x.id},
           {report_list::expiring, x.expires(), x.id},
           {report_list::events, x.event, x.id}}};
}

std::vector<keyed::report_part_row>
report_parts_with_id(const command::report_put& x) {
  auto res = x.parts;
  for (auto& part : res)
    part.id = x.id;
  return res;
}

result<void>
replace_report_parts(state& in, const record::head& head, const std::string& id,
                     const std::vector<keyed::report_part_row>& parts) {
  in.rows().drop<keyed::report_part_row>(id);
  std::string keys;
  for (const auto& part : parts) {
    in.rows().put(part);
    keys += part.file_keys;
  }
  return file_holds{in, head}.replace_uses({{keyed::holder_kind::report, id}},
                                           split_key_list(keys));
}

keyed::filed_report_row filed_row_of(const command::report_put& x,
                                     std::uint64_t time) {
  return {x.id, x.reporter, std::string{to_string(x.reason)}, x.note, time};
}

bool is_valid_report(const command::report_put& x) {
  return !x.reporter.empty() && is_within_limits(filed_row_of(x, 0))
         && std::ranges::all_of(report_parts_with_id(x),
                                is_within_limits<keyed::report_part_row>);
}

bool is_valid_report(const command::report_file& x) {
  return is_valid_report(x.report)
         && std::ranges::all_of(x.copies, [&x](keyed::report_copy_row row) {
              row.id = x.report.id;
              return is_within_limits(row);
            });
}

} // namespace

result<void> report_rules::on(const command::report_put& x) {
  if (!is_valid_report(x))
    return refuse(errc::invalid_argument);
  const auto parts = report_parts_with_id(x);
  auto& rows = state_.rows();
  TRY(old, rows.find<keyed::report_row>(x.id));
  if (old && old->state == report_state::open)
    return {};
  TRY(keeps, old ? keeps_evidence(x) : result<bool>{false});
  TRY(admitted, charge(x));
  if (!admitted)
    return refuse(errc::too_large);
  if (old)
    unlist(*old);
  if (keeps)
    rows.drop<keyed::report_part_row>(x.id,
                                      keyed::report_place::moderator_note);
  else
    TRY(replace_report_parts(state_, head_, x.id, parts));
  rows.put(filed_row_of(x, head_.time));
  list({x.id, x.kind, x.reason, x.message_id, x.seq,
        keeps ? old->copied : head_.time, head_.time,
        change_number_of(head_.index, 0)});
  return {};
}

result<void> report_rules::on(const command::report_file& x) {
  if (!is_valid_report(x))
    return refuse(errc::invalid_argument);
  TRY(old, state_.rows().find<keyed::report_row>(x.report.id));
  stored_evidence evidence{state_, head_, x.report.id};
  TRY(is_new, evidence.accepts(x.filing));
  const auto is_open = old && old->state == report_state::open;
  if (is_open && !is_new)
    return {};
  TRY(admitted, charge(x.report));
  if (!admitted)
    return refuse(errc::too_large);
  if (is_new)
    TRY(evidence.add(x));
  return is_open ? result<void>{} : open(x.report, old);
}

/// Files or reopens a report, and leaves its evidence alone.
result<void> report_rules::open(const command::report_put& x,
                                const std::optional<keyed::report_row>& old) {
  auto& rows = state_.rows();
  if (old)
    unlist(*old);
  rows.drop<keyed::report_part_row>(x.id, keyed::report_place::moderator_note);
  for (const auto& part : report_parts_with_id(x))
    rows.put(part);
  rows.put(filed_row_of(x, head_.time));
  list({x.id, x.kind, x.reason, x.message_id, x.seq,
        old ? old->copied : head_.time, head_.time,
        change_number_of(head_.index, 0)});
  return {};
}

result<void> report_rules::on(const command::report_erase& x) {
  auto& rows = state_.rows();
  TRY(found, rows.find<keyed::report_row>(x.id));
  if (!found || x.uid.empty())
    return {};
  stored_evidence evidence{state_, head_, x.id};
  TRY(is_subject, evidence.is_subject(x.uid));
  if (is_subject && found->state == report_state::open) {
    rows.put(keyed::kept_subject_row{x.id, x.uid});
    return {};
  }
  TRY(erased, evidence.erase(x.uid));
  res_.changed = erased ? 1 : 0;
  return {};
}

/// It uses `time`, because `log_time` would stay on one day for long after a
/// clock was set too far.
result<bool> report_rules::charge(const command::report_put& x) {
  TRY(found, state_.rows().find<keyed::daily_reports_row>(x.reporter));
  auto row = found.value_or(keyed::daily_reports_row{x.reporter});
  if (!row.charge(x.reason, head_.time))
    return false;
  state_.rows().put(row);
  return true;
}

/// A reopened report gets new evidence, unless only the old has the text.
result<bool> report_rules::keeps_evidence(const command::report_put& x) {
  using keyed::report_part_row;
  constexpr auto place = keyed::report_place::message;
  const auto now = std::ranges::find(x.parts, place, &report_part_row::place);
  if (now == x.parts.end() || !now->is_recalled)
    return false;
  TRY(old, state_.rows().find<report_part_row>(x.id, place));
  return old && !old->is_recalled;
}

result<void> report_rules::on(const command::report_close& x) {
  if (x.note.size() > report_note_bytes_max)
    return refuse(errc::invalid_argument);
  TRY(found, state_.rows().find<keyed::report_row>(x.id));
  if (!found)
    return {};
  TRY(notes, notes_after(x));
  if (notes.size() > keyed::report_part_row::text_bytes_max)
    return refuse(errc::too_large);
  TRY(store_notes(x.id, notes));
  auto& row = *found;
  const auto was_open = row.state == report_state::open;
  unlist(row);
  row.state = report_state::closed;
  row.closed = was_open ? head_.time : row.closed;
  row.actions |= x.actions;
  list(row);
  res_.changed = was_open ? 1 : 0;
  return stored_evidence{state_, head_, x.id}.erase_kept_subjects();
}

/// Returns "" if the notes stay as they are, as after a retry.
result<std::string> report_rules::notes_after(const command::report_close& x) {
  if (x.note.empty() || state_.mark().feature_level < tenth_feature_level)
    return x.note;
  TRY(old, state_.rows().find<keyed::report_part_row>(
             x.id, keyed::report_place::moderator_note));
  if (!old || old->text.empty())
    return x.note;
  const auto lines = old->text + '\n';
  if (('\n' + lines).find('\n' + x.note + '\n') != std::string::npos)
    return std::string{};
  return lines + x.note;
}

/// The notes are about the target, so they are erased with the target.
result<void> report_rules::store_notes(const std::string& id,
                                       const std::string& text) {
  using keyed::report_part_row;
  if (text.empty())
    return {};
  TRY(target,
      state_.rows().find<report_part_row>(id, keyed::report_place::target));
  auto note = target.value_or(report_part_row{});
  note.id = id;
  note.place = keyed::report_place::moderator_note;
  note.text = text;
  state_.rows().put(note);
  return {};
}

result<void> report_rules::on(const command::report_expire& x) {
  auto& rows = state_.rows();
  TRY(found, rows.find<keyed::report_row>(x.id));
  if (!found || found->expires() > x.time)
    return {};
  auto row = *found;
  unlist(row);
  stored_evidence evidence{state_, head_, x.id};
  const auto has_ended
    = row.state == report_state::closed
      && row.closed + keyed::report_row::kept_after_closing_ms <= x.time;
  TRY(oldest, evidence.expire(has_ended ? UINT64_MAX : x.time));
  row.copied = oldest;
  if (oldest != 0) {
    list(row);
    res_.changed = 0;
    return {};
  }
  rows.drop<keyed::report_row>(x.id);
  rows.drop<keyed::report_part_row>(x.id);
  rows.drop<keyed::filed_report_row>(x.id);
  res_.changed = 1;
  return {};
}

void report_rules::list(const keyed::report_row& x) {
  state_.rows().put(x);
  for (const auto& row : list_rows_of(x))
    state_.rows().put(row);
  res_.changed = 1;
}

void report_rules::unlist(const keyed::report_row& x) {
  for (const auto& row : list_rows_of(x))
    state_.rows().drop<keyed::report_list_row>(row.list, row.position, row.id);
}

} // namespace jindou::storage
