#include "storage/chat/history/message_rows.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/threads/quote_rules.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Those of the store's own tables that belong to messages. The function of
/// `moved_row` reads revisions, so it comes before them.
using own_message_tables = keyed::table_list<stream_row, moved_row, expired_row,
                                             revision_row, edit_request_row>;

using drop_function = result<void> (*)(const leaving_messages&);

template <class Row>
constexpr bool has_drop_function = requires(const leaving_messages& x) {
  drop_message_rows(table_tag<Row>{}, x);
};

template <class Row>
constexpr drop_function drop_function_of() {
  static_assert(
    has_drop_function<Row>
      == (Row::declared.belongs_to_messages()
          && Row::declared.dropped == keyed::drop_method::by_function),
    "drop_method::by_function needs a drop_message_rows in "
    "message_rows.hpp, and no other table may have one");
  if constexpr (has_drop_function<Row>)
    return [](const leaving_messages& x) {
      return drop_message_rows(table_tag<Row>{}, x);
    };
  else
    return nullptr;
}

template <class... Own, class... Rows>
drop_function find_drop_function(table id, keyed::table_list<Own...>,
                                 keyed::table_list<Rows...>) {
  using entry = std::pair<table, drop_function>;
  static constexpr std::array all{
    entry{Own::declared.id, drop_function_of<Own>()}...,
    entry{Rows::declared.id, drop_function_of<Rows>()}...};
  const auto found = std::ranges::find(all, id, &entry::first);
  JINDOU_ASSERT(found != all.end());
  return found->second;
}

/// Selects the rows of a channel, in a table that is keyed by messages.
row_range rows_of_channel(const keyed::description& in, const channel_row& of) {
  row_range res{.of = &in, .fixed = in.owner_columns()};
  if (in.owned_by == keyed::owner::channel)
    keyed::append_key_part(res.start, of.key);
  else
    keyed::append_key_part(res.start, of.chan_no);
  return res;
}

/// Makes such a range begin at the lowest key that the message `seq` can have.
row_range from_message(row_range x, message_seq seq) {
  x.start.emplace_back(number(seq));
  x.complete_start();
  return x;
}

result<void> purge_by_key(keyed_tables& rows, const row_range& all) {
  TRY(first, rows.values(all, 1));
  if (!first.empty())
    rows.drop_values(*all.of, all.start);
  return {};
}

result<void> drop_by_key(const keyed::description& from,
                         const leaving_messages& x) {
  auto& rows = x.in.rows();
  const auto all = rows_of_channel(from, x.of.row);
  if (x.stage == message_stage::purge)
    return purge_by_key(rows, all);
  std::vector<std::int64_t> seqs;
  const auto add = [&](row_values& row) {
    const auto seq = std::get<std::int64_t>(row[all.fixed]);
    if (seq > number(x.last))
      return false;
    if (seqs.empty() || seqs.back() != seq)
      seqs.push_back(seq);
    return seq != number(x.last); // A poll can have 100,000 rows.
  };
  TRY(rows.scan(from_message(all, x.first), add));
  for (const auto seq : seqs) {
    auto prefix = all.start;
    prefix.emplace_back(seq);
    rows.drop_values(from, std::move(prefix));
  }
  return {};
}

bool is_due(const keyed::description& of, const leaving_messages& x) {
  // Retention removes only messages that it has hidden before.
  if (x.stage == message_stage::removal && of.goes_at == message_stage::hiding)
    return false;
  return of.goes_at <= x.stage
         && of.level
              <= std::max(x.in.mark().feature_level, first_feature_level);
}

result<void> drop_from_table(const keyed::description& of,
                             const leaving_messages& x) {
  switch (of.dropped) {
  case keyed::drop_method::by_key:
    return drop_by_key(of, x);
  case keyed::drop_method::by_function:
    return find_drop_function(of.id, own_message_tables{},
                              keyed::feature_tables{})(x);
  case keyed::drop_method::with_other_table:
    break;
  }
  return {};
}

} // namespace

std::vector<const keyed::description*> tables_of_messages() {
  constexpr auto own = descriptions_of(own_message_tables{});
  std::vector<const keyed::description*> res{own.begin(), own.end()};
  for (const auto* x : keyed::all_feature_tables())
    if (x->belongs_to_messages())
      res.push_back(x);
  return res;
}

result<void> drop_rows_of(const leaving_messages& x) {
  // Never destroyed, because a thread may use it while the process ends.
  static const auto& all = *new auto(tables_of_messages());
  for (const auto* of : all)
    if (is_due(*of, x))
      TRY(drop_from_table(*of, x));
  return note_stale_quotes(x);
}

/// A deleted message is marked like an expired one.
result<bool> has_message(state& in, const channel_key& channel,
                         message_seq seq) {
  TRY(found, in.channels().find(channel.type, channel.id));
  auto* of = found;
  if (of == nullptr || seq <= of->row.hidden_to || seq > of->head.last_seq)
    return false;
  TRY(gone, expired_seqs{in.rows(), of->row}.contains(seq));
  return !gone;
}

} // namespace jindou::storage
