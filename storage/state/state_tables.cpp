#include "storage/state/state_tables.hpp"

#include "storage/schema/columns.hpp"

namespace jindou::storage {

namespace {

std::string rows_sql(table from, const char* where) {
  return "SELECT " + schema::column_names(from) + " FROM "
         + schema::shape_of(from).name + " WHERE " + where;
}

/// These tables have no blobs to decode; a number beyond its range reads 0.
template <class Row>
Row row_at(const statement& from) {
  Row res;
  read_row(from, res);
  return res;
}

channel_row channel_at(const statement& from) {
  auto res = row_at<channel_row>(from);
  res.chan_no = static_cast<chan_t>(from.integer(0) & chan_max);
  return res;
}

/// Steps once and lets `read` make a row of what is there.
template <class Row, class Read = Row (*)(const statement&)>
result<std::optional<Row>> one(statement& from, Read read = row_at<Row>) {
  auto there = from.step();
  if (!there)
    return there.error();
  std::optional<Row> res;
  if (*there) {
    res = read(from);
    from.reset();
  }
  return res;
}

/// The same for a blob that can be damaged.
template <class Row>
result<std::optional<Row>> decoded(statement& from,
                                   jindou::result<Row> (*decode)(byte_span),
                                   const char* what) {
  auto there = from.step();
  if (!there)
    return there.error();
  if (!*there)
    return std::optional<Row>{};
  auto row = decode(from.blob(0));
  from.reset();
  if (!row)
    return damaged(what);
  return std::optional<Row>{std::move(*row)};
}

constexpr auto channel_keys_sql
  = "SELECT type, id FROM channel WHERE rep = ?1 AND (type, id) >= (?2, ?3) "
    "ORDER BY type, id";

} // namespace

state_tables::state_tables(connection& db)
    : db_(&db),
      keyed_(db),
      channel_by_key_(
        db, rows_sql(table::channel, "rep = ?1 AND type = ?2 AND id = ?3")),
      channel_by_no_(db, rows_sql(table::channel, "k = ?1")),
      last_channel_(db, "SELECT max(k) FROM channel WHERE k BETWEEN ?1 AND ?2"),
      head_(db, "SELECT b FROM head WHERE k = ?1"),
      block_(db, "SELECT b FROM ix WHERE k = ?1"),
      record_(db, "SELECT rec FROM log WHERE pos = ?1"),
      last_of_(db, rows_sql(table::sender, "k = ?1 AND uid = ?2")),
      journal_(db, "SELECT k, b FROM journal WHERE k >= ?1 AND k < ?2 "
                   "ORDER BY k LIMIT 1"),
      dedupe_(db, "SELECT k, b FROM dedupe WHERE k >= ?1 AND k < ?2 "
                  "ORDER BY k"),
      channel_keys_(db, channel_keys_sql) {
  // nop
}

// -- names in order -----------------------------------------------------------

result<void> state_tables::scan_channels(rep_t rep, const channel_key& from,
                                         const first_names::visitor& visit) {
  auto& rows = channel_keys_.bind(rep, from.type, std::string_view{from.id});
  for (;;) {
    const auto more = rows.step();
    if (!more)
      return more.error();
    if (!*more
        || !visit({static_cast<std::uint8_t>(rows.integer(0)),
                   std::string{rows.text(1)}}))
      break;
  }
  rows.reset();
  return {};
}

// -- channels -----------------------------------------------------------------

result<std::optional<channel_row>>
state_tables::channel(rep_t rep, std::uint8_t type, std::string_view id) {
  return one<channel_row>(channel_by_key_.bind(rep, type, id), channel_at);
}

result<std::optional<channel_row>> state_tables::channel(rep_t rep,
                                                         chan_t chan_no) {
  return one<channel_row>(channel_by_no_.bind(chan_key(rep, chan_no)),
                          channel_at);
}

result<chan_t> state_tables::last_channel(rep_t rep) {
  auto& from = last_channel_;
  auto row = from.bind(chan_key(rep, 0), chan_key(rep, chan_max)).step();
  if (!row)
    return row.error();
  auto res = static_cast<chan_t>(from.integer(0) & chan_max); // none: NULL, 0
  from.reset();
  return res;
}

result<std::optional<channel_head>> state_tables::head(rep_t rep,
                                                       chan_t chan_no) {
  head_.bind(chan_key(rep, chan_no));
  return decoded(head_, decode_head, "head");
}

result<std::optional<position_block>> state_tables::block(std::int64_t key) {
  block_.bind(key);
  return decoded(block_, position_block::decode, "position block");
}

result<position_block> state_tables::log_block(const cut_row& of,
                                               std::uint64_t no) {
  if (no == of.applied / position_block::capacity) {
    auto open = position_block::decode(of.log_block);
    return open ? *std::move(open) : position_block{};
  }
  auto stored = block(log_ix_key(of.rep, no));
  if (!stored && !is_damage(stored.error()))
    return stored.error();
  return stored && *stored ? **std::move(stored) : position_block{};
}

result<byte_vector> state_tables::record_at(position pos) {
  auto row = one<byte_vector>(record_.bind(pos),
                              [](const statement& x) { return x.bytes(0); });
  if (row)
    return std::move(*row).value_or(byte_vector{});
  // An error would stop the node, and after each restart the same log entry
  // would read the same page.
  if (is_malformed_page(row.error()))
    return byte_vector{};
  return row.error();
}

// -- senders ------------------------------------------------------------------

result<std::optional<last_sent>>
state_tables::last_of(rep_t rep, chan_t chan_no, std::string_view uid) {
  return one<last_sent>(last_of_.bind(chan_key(rep, chan_no), uid));
}

result<position> state_tables::unnoted_to(rep_t rep) {
  // A replica that came in a snapshot has its own value.
  statement row{*db_,
                "SELECT value FROM store_meta WHERE name IN ('unnoted_to', "
                "'unnoted_to ' || ?1) ORDER BY name DESC"};
  auto there = row.bind(rep).step();
  if (!there)
    return there.error();
  return static_cast<position>(*there ? row.integer(0) : 0);
}

// -- journal and duplicates ---------------------------------------------------

result<void> state_tables::each_journal(rep_t rep, if_corrupt policy,
                                        const journal_visitor& visit) {
  auto read = [zero = serial_key(rep, 0)](const statement& x) {
    return std::pair{static_cast<std::uint64_t>(x.integer(0) - zero),
                     x.bytes(1)};
  };
  for (std::uint64_t next = 0;;) {
    journal_.bind(serial_key(rep, next),
                  serial_key(static_cast<rep_t>(rep + 1), 0));
    auto row = one<std::pair<std::uint64_t, byte_vector>>(journal_, read);
    if (!row || !*row)
      return row ? result<void>{} : row.error();
    const auto& [cut_no, bytes] = **row;
    if (auto found = decode_journal(bytes)) {
      if (auto done = visit({*std::move(found), cut_no, bytes.size()}); !done)
        return done;
    } else if (policy == if_corrupt::fail) {
      return damaged("journal");
    }
    next = cut_no + 1;
  }
}

result<void> state_tables::each_dedupe(rep_t rep, const dedupe_fun& take) {
  auto zero = serial_key(rep, 0);
  dedupe_.bind(zero, serial_key(static_cast<rep_t>(rep + 1), 0));
  return dedupe_.each([&] {
    auto first = static_cast<std::uint64_t>(dedupe_.integer(0) - zero);
    return take(first, dedupe_.blob(1));
  });
}

} // namespace jindou::storage
