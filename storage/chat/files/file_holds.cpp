#include "storage/chat/files/file_holds.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "storage/chat/history/message_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

keyed::hold_phase phase_by_uses(const keyed::file_hold_row& x) {
  using enum keyed::hold_phase;
  if (x.revoked != keyed::revocation::none)
    return std::max(x.phase, released);
  if (x.is_permanent || x.uses > 0)
    return used;
  return x.awaits_use ? unsent : released;
}

bool has_due_row(const keyed::file_hold_row& x) {
  return x.phase != keyed::hold_phase::used
         && x.phase != keyed::hold_phase::barred;
}

} // namespace

bool was_brought_by(const keyed::file_hold_row& x, std::string_view user_hash) {
  return x.id.key.starts_with(user_hash) || x.added_by == user_hash;
}

// -- uses ---------------------------------------------------------------------

bool file_holds::has_tables() const {
  return state_.mark().feature_level >= fifth_feature_level;
}

bool file_holds::has_sixth_level() const {
  return state_.mark().feature_level >= sixth_feature_level;
}

bool file_holds::accepts_use(const keyed::file_hold_row& x,
                             const user& by) const {
  if (x.is_live())
    return true;
  return x.keeps_file() && x.revoked == keyed::revocation::none
         && (by.holder.kind != keyed::holder_kind::chat
             || was_brought_by(x, by.sender)
             || (by.is_from_back_end && has_sixth_level()));
}

result<void> file_holds::replace_uses(const user& by,
                                      const std::vector<std::string>& keys) {
  if (!has_tables())
    return {};
  TRY(old, uses_of(by.holder, by.seq, by.seq));
  for (auto key = keys.begin(); key != keys.end(); ++key)
    if (std::find(keys.begin(), key, *key) == key
        && std::ranges::count(old, *key, &keyed::file_use_row::key) == 0)
      TRY(add_use(by, *key));
  for (const auto& x : old)
    if (std::ranges::count(keys, x.key) == 0)
      TRY(drop_use(x));
  return {};
}

result<void> file_holds::replace_uses(const channel_row& in, message_seq seq,
                                      const command::append_message& x) {
  return replace_uses({keyed::file_holder::of_chat(in.key), seq, in.chan_no,
                       user_hash_of(x.from_uid),
                       (x.flags & command::append_flags::of_back_end) != 0},
                      split_key_list(x.file_keys));
}

result<void> drop_message_rows(table_tag<keyed::file_use_row>,
                               const leaving_messages& x) {
  return file_holds{x.in, x.head}.drop_uses(
    keyed::file_holder::of_chat(x.of.row.key), x.first, x.last);
}

result<void> file_holds::drop_uses(const keyed::file_holder& of,
                                   message_seq first, message_seq last) {
  TRY(all, uses_of(of, first, last));
  for (const auto& x : all)
    TRY(drop_use(x));
  return {};
}

result<std::vector<keyed::file_use_row>>
file_holds::uses_of(const keyed::file_holder& holder, message_seq first,
                    message_seq last) {
  return rows_up_to(state_.rows(),
                    rows_with<keyed::file_use_row>(holder.kind, holder.id)
                      .from(first, std::string{}),
                    last);
}

result<void> file_holds::add_use(const user& by, const std::string& key) {
  TRY(old, find({key, by.holder}));
  if (old && old->revoked != keyed::revocation::none)
    return {};
  if (!old || !accepts_use(*old, by))
    return add_unheld_use(by, key);
  auto row = *old;
  if (!row.is_live())
    TRY(take_unheld_uses(row));
  ++row.uses;
  row.awaits_use = false;
  row.chan_no = by.chan_no;
  change(old, std::move(row));
  state_.rows().put(keyed::file_use_row{by.holder, by.seq, key});
  return {};
}

result<void> file_holds::drop_use(const keyed::file_use_row& x) {
  state_.rows().drop<keyed::file_use_row>(x.holder.kind, x.holder.id, x.seq,
                                          x.key);
  TRY(unheld, drop_unheld_use(x));
  if (unheld)
    return {};
  TRY(old, find({x.key, x.holder}));
  // The sweeper deletes a revoked hold before its uses end.
  if (!old || old->revoked != keyed::revocation::none)
    return {};
  auto row = *old;
  row.uses -= std::min<std::uint64_t>(row.uses, 1);
  change(old, std::move(row));
  return {};
}

// -- uses without a live hold -------------------------------------------------

result<std::optional<keyed::unheld_uses_row>>
file_holds::find_unheld_uses(const keyed::hold_id& of) {
  if (of.holder.kind != keyed::holder_kind::chat || !has_sixth_level())
    return std::optional<keyed::unheld_uses_row>{};
  return state_.rows().find<keyed::unheld_uses_row>(of.key, of.holder.id);
}

result<void> file_holds::add_unheld_use(const user& by,
                                        const std::string& key) {
  if (by.holder.kind != keyed::holder_kind::chat || !has_sixth_level())
    return {};
  TRY(old, find_unheld_uses({key, by.holder}));
  const auto before = old ? old->uses : 0;
  state_.rows().put(
    keyed::unheld_uses_row{key, by.holder.id, before + 1, by.chan_no});
  state_.rows().put(keyed::file_use_row{by.holder, by.seq, key});
  return {};
}

/// Returns false if a hold counts the use.
result<bool> file_holds::drop_unheld_use(const keyed::file_use_row& x) {
  TRY(found, find_unheld_uses({x.key, x.holder}));
  if (!found)
    return result<bool>{false};
  auto& row = *found;
  if (--row.uses > 0)
    state_.rows().put(row);
  else
    state_.rows().drop<keyed::unheld_uses_row>(row.key, row.chat);
  return true;
}

result<bool> file_holds::take_unheld_uses(keyed::file_hold_row& row) {
  TRY(found, find_unheld_uses(row.id));
  if (!found)
    return result<bool>{false};
  row.uses += found->uses;
  row.chan_no = found->chan_no;
  state_.rows().drop<keyed::unheld_uses_row>(row.id.key, row.id.holder.id);
  return true;
}

// -- holds --------------------------------------------------------------------

result<std::optional<keyed::file_hold_row>>
file_holds::find(const keyed::hold_id& id) {
  return state_.rows().find<keyed::file_hold_row>(id.key, id.holder.kind,
                                                  id.holder.id);
}

void file_holds::change(const std::optional<keyed::file_hold_row>& old,
                        keyed::file_hold_row row) {
  row.version = head_.index;
  row.phase = phase_by_uses(row);
  if (row.phase == keyed::hold_phase::released && old && old->is_live())
    row.waits_from = head_.log_time;
  if (row.phase == keyed::hold_phase::released
      && row.revoked == keyed::revocation::erased)
    row.waits_from = 0;
  store(old, std::move(row));
}

void file_holds::store(const std::optional<keyed::file_hold_row>& old,
                       keyed::file_hold_row row) {
  if (old)
    drop_due_row(*old);
  if (!old || old->phase != row.phase)
    row.changed = head_.log_time;
  state_.rows().put(row);
  if (has_due_row(row))
    state_.rows().put(
      keyed::file_due_row{row.phase, row.waits_from, std::move(row.id)});
}

void file_holds::drop(const keyed::file_hold_row& old) {
  drop_due_row(old);
  const auto& holder = old.id.holder;
  state_.rows().drop<keyed::file_hold_row>(old.id.key, holder.kind, holder.id);
}

void file_holds::drop_due_row(const keyed::file_hold_row& of) {
  if (has_due_row(of))
    state_.rows().drop<keyed::file_due_row>(of.phase, of.waits_from, of.id.key,
                                            of.id.holder.kind, of.id.holder.id);
}

} // namespace jindou::storage
