#include "storage/chat/threads/quote_rules.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/text/number_list.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/chat/pins/apply_pins.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::quote_row;
using keyed::stale_quotes_row;

bool removes_quotes(const state& in) {
  return in.mark().feature_level >= tenth_feature_level;
}

/// A deleted message is marked like an expired one.
result<bool> has_left(state& in, channel& of, message_seq seq) {
  if (seq <= of.row.hidden_to)
    return true;
  return expired_seqs{in.rows(), of.row}.contains(seq);
}

/// Only a tombstone can show that the quote is of another message. A client in
/// JavaScript can have rounded the id.
result<bool> is_gone_parent(state& in, channel& of, const quoted_message& x) {
  TRY(left, has_left(in, of, x.seq));
  if (!left || x.id == 0 || x.seq <= of.row.hidden_to)
    return left;
  TRY(row, in.rows().find<revision_row>(of.row.chan_no, x.seq));
  return !row || static_cast<double>(row->id) == static_cast<double>(x.id);
}

/// Returns the first `limit` quotes of the parents from `first` to `last`.
result<std::vector<quote_row>> quotes_between(state& in, const channel_key& of,
                                              seq_span parents,
                                              std::size_t limit) {
  auto res = in.rows().list(
    rows_with<quote_row>(of).from(parents.first, message_seq{0}), limit);
  if (res)
    std::erase_if(*res,
                  [&](const auto& x) { return x.parent_seq > parents.last; });
  return res;
}

result<void> note_first_stale(state& in, const channel_key& of,
                              seq_span parents) {
  TRY(first, quotes_between(in, of, parents, 1));
  if (!first.empty())
    in.rows().put(stale_quotes_row{of, first.front().parent_seq});
  return {};
}

result<void> add_stale_quotes(state& in, const stale_quotes_row& x,
                              std::vector<quote_row>& to) {
  // An earlier row can stand for this parent too.
  if (!to.empty() && to.back().channel == x.channel
      && to.back().parent_seq >= x.parent_seq)
    return {};
  TRY(of, in.channels().find(x.channel.type, x.channel.id));
  if (of == nullptr)
    return damaged("quote of an unknown channel");
  const auto last = std::max<message_seq>(x.parent_seq, of->row.hidden_to);
  TRY(all, quotes_between(in, x.channel, {x.parent_seq, last},
                          fetch_stale_quotes::rows_max - to.size()));
  to.insert(to.end(), all.begin(), all.end());
  return {};
}

} // namespace

result<void> quote_rules::on(const command::quote_put& x) {
  if (x.parent_seq >= x.seq)
    return refuse(errc::invalid_argument);
  TRY(has, has_message(state_, x.channel, x.seq));
  if (!has)
    return {};
  TRY(has_parent, has_message(state_, x.channel, x.parent_seq));
  state_.rows().put(quote_row{x.channel, x.parent_seq, x.seq, x.parent_id});
  if (!has_parent)
    state_.rows().put(stale_quotes_row{x.channel, x.parent_seq});
  return {};
}

result<void> quote_rules::on(const command::quote_drop& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return refuse(errc::not_found);
  auto& of = *found;
  if (!x.message.empty())
    TRY(release_entry(of, x.parent_seq));
  TRY(noted, state_.rows().find<quote_row>(x.channel, x.parent_seq, x.seq));
  return noted ? drop_noted(of, *noted, x) : result<void>{};
}

result<void> quote_rules::drop_noted(channel& of, const quote_row& row,
                                     const command::quote_drop& x) {
  TRY(left, has_left(state_, of, x.parent_seq));
  if (!left)
    return {};
  TRY(gone, is_gone_parent(state_, of, {x.parent_seq, row.parent_id}));
  if (gone && !x.message.empty()) {
    TRY(replace(of, x));
    if (res_.error != errc::none)
      return {};
  }
  return forget(of, row);
}

/// Another version is from an edit, which has lost the quote itself.
result<void> quote_rules::replace(channel& of, const command::quote_drop& x) {
  const auto body = command::decode_append(x.message);
  if (!body || x.message[0] != std::byte{record::format}
      || x.entry >= head_.index)
    return refuse(errc::invalid_argument);
  TRY(left, has_left(state_, of, x.seq));
  if (left)
    return {};
  TRY(old, state_.rows().find<revision_row>(of.row.chan_no, x.seq));
  auto next = std::move(old).value_or(revision_row{
    .seq = x.seq, .entry = x.entry, .id = body->message_id, .record = {}});
  if (next.version != x.version)
    return {};
  next.record = x.message;
  res_.chan_no = of.row.chan_no;
  res_.message_id = next.id;
  res_.seq = x.seq;
  res_.changed = 1;
  TRY((file_holds{state_, head_}.replace_uses(of.row, x.seq, *body)));
  TRY(note_edit_of_pin(state_, head_.index, of.row.key, x.seq));
  return revise(of, std::move(next), *body, x.time);
}

result<void> quote_rules::forget(const channel& of, const quote_row& x) {
  auto& rows = state_.rows();
  rows.drop<quote_row>(x.channel, x.parent_seq, x.seq);
  TRY(has_more, rows.has<quote_row>(x.channel, x.parent_seq));
  if (has_more)
    return {};
  rows.drop<stale_quotes_row>(x.channel, x.parent_seq);
  return note_first_stale(state_, x.channel, {0, of.row.hidden_to});
}

/// A quote leaves the disk as fast as its parent. So retention still waits for
/// an absent member as long as `retention.member-wait`.
result<void> quote_rules::release_entry(const channel& of, message_seq parent) {
  TRY(deleted, state_.rows().revisions({.chan_no = of.row.chan_no,
                                        .first = parent,
                                        .last = parent,
                                        .only_deleted = true}));
  if (deleted.empty())
    request_trim(state_.mark(), head_.index);
  else
    mark_deletion(state_, head_.index);
  return {};
}

result<void> quote_rules::on_stored(const command::append_message& x) {
  if (!removes_quotes(state_) || !may_reply(x.payload))
    return {};
  TRY(found, state_.channels().find(res_.chan_no));
  TRY(note_quotes(*found, res_.seq, x));
  if (res_.removed_quotes == 0)
    return {};
  return store(
    *found,
    {.seq = res_.seq, .entry = head_.index, .id = x.message_id, .record = {}},
    x, head_.time);
}

result<void> quote_rules::revise(channel& of, revision_row next,
                                 const command::append_message& x,
                                 std::uint64_t time) {
  if (removes_quotes(state_))
    TRY(note_quotes(of, next.seq, x));
  return store(of, std::move(next), x, time);
}

/// Gives each quote a row, or adds it to `removed_quotes` if it is stale.
result<void> quote_rules::note_quotes(channel& of, message_seq seq,
                                      const command::append_message& x) {
  const auto all = quotes_of(x);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].seq >= seq)
      continue;
    TRY(gone, is_gone_parent(state_, of, all[i]));
    if (gone) {
      res_.removed_quotes |= quote_set{1} << i;
      TRY(release_entry(of, all[i].seq));
    } else {
      state_.rows().put(quote_row{of.row.key, all[i].seq, seq, all[i].id});
    }
  }
  return {};
}

result<void> quote_rules::store(channel& of, revision_row next,
                                const command::append_message& x,
                                std::uint64_t time) {
  auto emptied = res_.removed_quotes == 0
                   ? byte_vector{}
                   : record_without_quotes(x, res_.removed_quotes);
  if (const auto body = command::decode_append(emptied)) {
    TRY((file_holds{state_, head_}.replace_uses(of.row, next.seq, *body)));
    next.record = std::move(emptied);
  }
  if (next.record.empty())
    return {};
  next.change = change_number_of(head_.index, 0);
  return revision_rules{state_, head_, res_}.revise(of, std::move(next), time);
}

/// A purge hides the replies too.
result<void> note_stale_quotes(const leaving_messages& x) {
  const auto& channel = x.of.row.key;
  if (!removes_quotes(x.in) || x.stage == message_stage::removal)
    return {};
  if (x.stage != message_stage::purge)
    return note_first_stale(x.in, channel, {x.first, x.last});
  auto& rows = x.in.rows();
  TRY(any, rows.has<quote_row>(channel));
  if (!any)
    return {};
  rows.drop<quote_row>(channel);
  rows.drop<stale_quotes_row>(channel);
  return {};
}

void request_quote_scan(state& in, raft::log_index index) {
  std::string range;
  append_numbers(range, 0, index);
  if (in.mark().next_chan > 1)
    put_control(in.rows(), keyed::quote_scan_name, range);
}

result<stale_quotes> view_of(const fetch_stale_quotes& what, state& of) {
  if (!removes_quotes(of))
    return stale_quotes{};
  TRY(scan, control_value(of.rows(), keyed::quote_scan_name));
  constexpr auto most = fetch_stale_quotes::rows_max;
  TRY(parents,
      what.channel.id.empty()
        ? of.rows().list(rows_with<stale_quotes_row>(), most)
        : of.rows().list(rows_with<stale_quotes_row>(what.channel), most));
  stale_quotes res{{}, scan.value_or("")};
  for (const auto& x : parents)
    TRY(add_stale_quotes(of, x, res.rows));
  return res;
}

} // namespace jindou::storage
