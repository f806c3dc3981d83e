#include "storage/chat/groups/group_removal.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

constexpr auto group_senders_sql
  = "SELECT uid FROM sender WHERE k = ? AND uid > ? ORDER BY uid";

/// True if the column `i` holds the id of a channel that does not own the row.
bool names_other_channel(const keyed::description& of, std::size_t i) {
  return of.columns()[i].holds == content::channel_id
         && (of.owned_by != keyed::owner::channel || i >= of.owner_columns());
}

/// The deletion of evidence only releases its files, which would keep them for
/// `files.delete-delay`.
template <class Row>
void revoke_evidence(const keyed::description& of, const row_values& row,
                     removal_step& out) {
  if (of.id != Row::declared.id)
    return;
  auto copy = row;
  const auto part = keyed::take_row<Row>(copy);
  command::holds_revoke res{{}, true};
  for (auto& key : split_key_list(part.file_keys))
    res.ids.push_back({std::move(key), {keyed::holder_kind::report, part.id}});
  if (!res.ids.empty())
    out.commands.emplace_back(std::move(res));
}

/// Returns the id of the report whose chat or target this row names.
std::optional<std::string> report_named_by(const keyed::description& of,
                                           const row_values& row) {
  if (of.id != keyed::report_part_row::declared.id)
    return std::nullopt;
  auto copy = row;
  auto part = keyed::take_row<keyed::report_part_row>(copy);
  if (part.place > keyed::report_place::target)
    return std::nullopt;
  return std::move(part.id);
}

/// The copied messages of a report, the moderator's note and the creator of the
/// group do not name their chat. The profile of a reported user stays.
bool is_about_chat(const keyed::report_part_row& x) {
  using keyed::report_place;
  return x.place >= report_place::message
         || x.place == report_place::moderator_note
         || (x.place == report_place::target && !x.uid.empty());
}

/// The report keeps its reporter. If that row has gone since the scan, the
/// command must not bring the uid back.
void drop_note_of_reporter(user_scan& scan, const std::string& report,
                           removal_step& out) {
  using keyed::filed_report_row;
  const auto found = scan.or_absent(scan.rows().find<filed_report_row>(report));
  scan.count_reads(1);
  if (!found || found->note.empty())
    return;
  command::table_put put{
    static_cast<std::uint8_t>(filed_report_row::declared.id), 0,
    keyed::encode_values(keyed::values_of(filed_report_row{report}))};
  keyed::keep_field(put, &filed_report_row::uid);
  keyed::keep_field(put, &filed_report_row::reason);
  out.commands.emplace_back(std::move(put));
  ++out.rows;
}

template <class Row>
void drop_parts_about_chat(user_scan& scan, const std::string& report,
                           removal_step& out) {
  const auto& of = keyed::description_of<Row>;
  const auto all = scan.or_absent(scan.rows().list(rows_with<Row>(report)));
  scan.count_reads(1);
  for (const auto& x : all) {
    if (!is_about_chat(x))
      continue;
    const auto row = keyed::values_of(x);
    revoke_evidence<Row>(of, row, out);
    out.commands.push_back(plain_removal_of(of, row));
    ++out.rows;
  }
}

} // namespace

std::vector<const keyed::description*> tables_naming_channels() {
  std::vector res{&keyed::description_of<conversation_row>};
  for (const auto* x : keyed::all_feature_tables())
    for (std::size_t i = 0; i < x->column_count && res.back() != x; ++i)
      if (names_other_channel(*x, i))
        res.push_back(x);
  return res;
}

group_removal::group_removal(scanned_store& store, group_id group,
                             const std::vector<std::string>& ids,
                             bool first_round)
    : store_(store), scan_(store, group, {}, false), first_round_(first_round) {
  for (const auto& id : ids) {
    channels_.insert({channel_type::group, id});
    channels_.insert({channel_type::group, command_channel_id(id)});
  }
  for (const auto& x : channels_) {
    holders_.insert(channel_hash_of(x));
    note_heads_.insert("{\"channel_id\":" + wire::json_string(x.id)
                       + ",\"channel_type\":2,");
  }
  channels_left_.assign(channels_.begin(), channels_.end());
  ranges_left_.push_back(rows_with<control_row>().after(stream_note_prefix));
  ranges_left_.push_back(rows_with<keyed::file_hold_row>());
  // The conversations come first, because their deletion notifies the members.
  const auto tables = tables_naming_channels();
  for (auto i = tables.size(); i > 0; --i)
    ranges_left_.push_back({tables[i - 1]});
}

result<removal_step> group_removal::step() {
  removal_step res;
  TRY(scan_.step([&] {
    while (!ranges_left_.empty() && visit_range(ranges_left_.back(), res))
      ranges_left_.pop_back();
    while (ranges_left_.empty() && !channels_left_.empty()
           && visit_channel(channels_left_.back(), res)) {
      channels_left_.pop_back();
      seq_ = 0;
      sender_.clear();
    }
  }));
  // Even a Raft group without rows can have log entries that name a group and
  // its users, such as the check of a denied user's conversation.
  if (!res.commands.empty() || !busy())
    res.commands.push_back(trim_request());
  return res;
}

bool group_removal::is_full(const removal_step& x) const {
  return x.is_full() || scan_.exhausted();
}

// -- rows ---------------------------------------------------------------------

/// Returns true if the range is finished.
bool group_removal::visit_range(row_range& range, removal_step& out) {
  const auto& of = *range.of;
  auto past_notes = false;
  std::optional<std::string> report;
  auto drop = [&](const row_values& row) {
    past_notes
      = of.id == table::control
        && !std::get<std::string>(row[0]).starts_with(stream_note_prefix);
    if (auto x = past_notes ? std::nullopt : removal_of(of, row)) {
      revoke_evidence<keyed::report_part_row>(of, row, out);
      revoke_evidence<keyed::report_copy_row>(of, row, out);
      out.commands.push_back(*std::move(x));
      ++out.rows;
      report = report_named_by(of, row);
    }
    return !past_notes && !report && !is_full(out);
  };
  const auto is_finished
    = !is_full(out) && (scan_.visit_rows(range, drop) || past_notes);
  if (report) {
    // The name goes last, so that a repeated round finds the report again.
    auto name = std::move(out.commands.back());
    out.commands.pop_back();
    drop_note_of_reporter(scan_, *report, out);
    drop_parts_about_chat<keyed::report_part_row>(scan_, *report, out);
    drop_parts_about_chat<keyed::report_copy_row>(scan_, *report, out);
    out.commands.push_back(std::move(name));
  }
  return is_finished;
}

std::optional<command::any>
group_removal::removal_of(const keyed::description& from,
                          const row_values& row) const {
  if (from.id == table::control) {
    const auto note = as_text(std::get<byte_vector>(row[1]));
    if (note_heads_.contains(note.substr(0, note.find("\"from_uid\":"))))
      return command::control_drop{std::get<std::string>(row[0])};
  } else if (from.id == keyed::file_hold_row::declared.id) {
    auto copy = row;
    auto hold = keyed::take_row<keyed::file_hold_row>(copy);
    if (hold.revoked != keyed::revocation::erased
        && holders_.contains(hold.id.holder.id))
      return command::holds_revoke{{std::move(hold.id)}, true};
  }
  for (std::size_t i = 0; i < row.size(); ++i)
    if (names_other_channel(from, i)
        && channels_.contains(keyed::channel_in(row, i)))
      return plain_removal_of(from, row);
  return std::nullopt;
}

// -- channels -----------------------------------------------------------------

/// Returns true if the channel is finished, or is not in this Raft group.
bool group_removal::visit_channel(const channel_key& key, removal_step& out) {
  if (is_full(out))
    return false;
  auto in = scan_.whole_channel(key);
  if (!in)
    return true;
  if (!delete_messages(*in, out) || !drop_senders(in->stored.row, out))
    return false;
  // A command channel stays open, so a command can follow its `group_erase`.
  const auto last
    = scan_.or_absent(scan_.rows().find<keyed::erased_group_row>(key));
  if (is_command_channel(key.id) && (!last || last->to_seq < in->last_seq)) {
    out.changes.push_back({key, {command::group_erase{key}}});
    ++out.rows;
  }
  return true;
}

/// The messages are hidden, but their removal would wait for the webhooks.
bool group_removal::delete_messages(user_channel& in, removal_step& out) {
  const auto& row = in.stored.row;
  if (!first_round_ && row.removed_to + row.expired == in.last_seq)
    return true;
  seq_ = std::max<message_seq>(seq_, row.removed_to);
  while (seq_ < in.last_seq && !is_full(out))
    if (auto x = scan_.message(in, ++seq_);
        x && !(x->deleted && x->body.from_uid.empty()))
      out.add_deletion(row.key, *x, false);
  return seq_ >= in.last_seq;
}

void group_removal::load_journal_senders() {
  if (journal_senders_)
    return;
  auto add = [&all = journal_senders_.emplace()](const journal& x) {
    for (const auto& sender : x.senders)
      if (sender.seq != 0)
        all[sender.chan_no].emplace(sender.uid);
      else
        all[sender.chan_no].erase(std::string{sender.uid});
    return result<void>{};
  };
  scan_.check(store_.tables.each_journal(store_.history.checkpoint().rep,
                                         state_tables::if_corrupt::fail, add));
}

/// The journal comes first, because compaction moves senders into their table.
bool group_removal::drop_senders(const channel_row& of, removal_step& out) {
  auto drop = [&](std::string uid) {
    out.commands.emplace_back(command::sender_drop{of.key, std::move(uid)});
    ++out.rows;
  };
  load_journal_senders();
  for (auto& all = (*journal_senders_)[of.chan_no];
       !all.empty() && !is_full(out); all.erase(all.begin()))
    drop(*all.begin());
  const auto after = sender_;
  statement rows{store_.history.db(), group_senders_sql};
  rows.bind(chan_key(store_.history.checkpoint().rep, of.chan_no),
            std::string_view{after});
  while (!is_full(out)) {
    if (!scan_.or_absent(rows.step()))
      return true;
    sender_ = rows.text(0);
    drop(sender_);
  }
  return false;
}

} // namespace jindou::storage
