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

template <class Row, class As = Row>
result<std::vector<As>> all_rows(statement& from) {
  std::vector<As> res;
  auto done = from.each([&] { res.push_back(row_at<Row>(from)); });
  if (!done)
    return done.error();
  return res;
}

std::int64_t code(command::list x) {
  return static_cast<std::int64_t>(x);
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

result<byte_vector> bytes_or_none(statement& from) {
  auto row
    = one<byte_vector>(from, [](const statement& x) { return x.bytes(0); });
  if (!row)
    return row.error();
  return std::move(*row).value_or(byte_vector{});
}

constexpr auto channel_keys_sql
  = "SELECT type, id FROM channel WHERE rep = ?1 AND (type, id) >= (?2, ?3) "
    "ORDER BY type, id";
constexpr auto uids_sql
  = "SELECT 0, uid FROM user WHERE rep = ?1 AND uid >= ?2 ORDER BY uid";

result<void> visit_keys(statement& rows, const first_names::visitor& visit) {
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

} // namespace

state_tables::state_tables(connection& db)
    : db_(&db),
      revisions_(db),
      channel_by_key_(
        db, rows_sql(table::channel, "rep = ?1 AND type = ?2 AND id = ?3")),
      channel_by_no_(db, rows_sql(table::channel, "k = ?1")),
      last_channel_(db, "SELECT max(k) FROM channel WHERE k BETWEEN ?1 AND ?2"),
      head_(db, "SELECT b FROM head WHERE k = ?1"),
      block_(db, "SELECT b FROM ix WHERE k = ?1"),
      record_(db, "SELECT rec FROM log WHERE pos = ?1"),
      has_member_(db, "SELECT 1 FROM member WHERE k = ?1 AND list = ?2 "
                      "AND uid = ?3"),
      members_after_(db, rows_sql(table::member,
                                  "k = ?1 AND list = ?2 AND uid > ?3 "
                                  "ORDER BY uid LIMIT ?4")),
      last_of_(db, rows_sql(table::sender, "k = ?1 AND uid = ?2")),
      streams_(db, rows_sql(table::msg_event, "k = ?1 AND client_msg_no = ?2 "
                                              "ORDER BY event_key")),
      moved_(db, rows_sql(table::moved, "k = ?1 AND id = ?2")),
      expired_(db, "SELECT b FROM expired WHERE k = ?1"),
      user_(db, rows_sql(table::user, "rep = ?1 AND uid = ?2")),
      device_(db,
              rows_sql(table::device, "rep = ?1 AND uid = ?2 AND flag = ?3")),
      devices_(db,
               rows_sql(table::device, "rep = ?1 AND uid = ?2 ORDER BY flag")),
      conversation_(
        db, rows_sql(table::conversation,
                     "rep = ?1 AND uid = ?2 AND type = ?3 AND id = ?4")),
      conversations_after_(
        db, rows_sql(table::conversation,
                     "rep = ?1 AND uid = ?2 AND kind = ?3 AND "
                     "(type, id) > (?4, ?5) ORDER BY type, id LIMIT ?6")),
      control_(db, "SELECT value FROM control WHERE rep = ?1 AND name = ?2"),
      all_control_(db, "SELECT name, value FROM control WHERE rep = ?1 AND "
                       "name >= ?2 AND name < ?2 || x'ff'"),
      journal_(db, "SELECT k, b FROM journal WHERE k >= ?1 AND k < ?2 "
                   "ORDER BY k LIMIT 1"),
      dedupe_(db, "SELECT k, b FROM dedupe WHERE k >= ?1 AND k < ?2 "
                  "ORDER BY k"),
      channel_keys_(db, channel_keys_sql),
      uids_(db, uids_sql) {
  // nop
}

// -- names in order -----------------------------------------------------------

result<void> state_tables::scan_channels(rep_t rep, const channel_key& from,
                                         const first_names::visitor& visit) {
  return visit_keys(
    channel_keys_.bind(rep, from.type, std::string_view{from.id}), visit);
}

result<void> state_tables::scan_users(rep_t rep, const channel_key& from,
                                      const first_names::visitor& visit) {
  return visit_keys(uids_.bind(rep, std::string_view{from.id}), visit);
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

result<byte_vector> state_tables::record_at(position pos) {
  auto res = bytes_or_none(record_.bind(pos));
  // An error would stop the node, and after each restart the same log entry
  // would read the same page.
  if (!res && is_malformed_page(res.error()))
    return byte_vector{};
  return res;
}

// -- lists --------------------------------------------------------------------

result<bool> state_tables::has_member(std::int64_t chan, command::list list,
                                      std::string_view uid) {
  auto there = has_member_.bind(chan, code(list), uid).step();
  if (there && *there)
    has_member_.reset();
  return there;
}

result<std::vector<list_member>>
state_tables::members_after(std::int64_t chan, command::list list,
                            std::string_view after, std::size_t limit) {
  members_after_.bind(chan, code(list), after, limit);
  return all_rows<member_row, list_member>(members_after_);
}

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

// -- single messages ----------------------------------------------------------

result<std::vector<stream_state>>
state_tables::streams(std::int64_t chan, std::string_view client_msg_no) {
  return all_rows<stream_row, stream_state>(streams_.bind(chan, client_msg_no));
}

result<std::optional<moved_row>> state_tables::moved(std::int64_t chan,
                                                     message_id id) {
  return one<moved_row>(moved_.bind(chan, id));
}

result<byte_vector> state_tables::expired_node(std::int64_t key) {
  return bytes_or_none(expired_.bind(key));
}

// -- users and what belongs to them -------------------------------------------

result<std::optional<user_row>> state_tables::user(rep_t rep,
                                                   std::string_view uid) {
  return one<user_row>(user_.bind(rep, uid));
}

result<std::optional<device_row>>
state_tables::device(rep_t rep, std::string_view uid, std::uint8_t flag) {
  return one<device_row>(device_.bind(rep, uid, flag));
}

result<std::vector<device_row>> state_tables::devices(rep_t rep,
                                                      std::string_view uid) {
  return all_rows<device_row>(devices_.bind(rep, uid));
}

result<std::optional<conversation_row>>
state_tables::conversation(rep_t rep, std::string_view uid,
                           const channel_key& channel) {
  auto& from
    = conversation_.bind(rep, uid, channel.type, std::string_view{channel.id});
  return one<conversation_row>(from);
}

result<std::vector<conversation_row>>
state_tables::conversations_after(rep_t rep, std::string_view uid,
                                  std::uint8_t kind, const channel_key& after,
                                  std::size_t limit) {
  auto& from = conversations_after_.bind(rep, uid, kind, after.type,
                                         std::string_view{after.id}, limit);
  return all_rows<conversation_row>(from);
}

result<std::optional<std::string>>
state_tables::control(rep_t rep, std::string_view name) {
  return one<std::string>(control_.bind(rep, name), [](const statement& x) {
    return std::string{as_text(x.blob(0))};
  });
}

result<std::map<std::string, std::string>>
state_tables::all_control(rep_t rep, std::string_view prefix) {
  std::map<std::string, std::string> res;
  auto& rows = all_control_;
  auto done = rows.bind(rep, prefix).each([&] {
    res.emplace(rows.text(0), as_text(rows.blob(1)));
  });
  if (!done)
    return done.error();
  return res;
}

// -- journal and duplicates ---------------------------------------------------

result<std::optional<state_tables::journal_row>>
state_tables::journal_from(rep_t rep, std::uint64_t cut_no) {
  auto zero = serial_key(rep, 0);
  journal_.bind(serial_key(rep, cut_no),
                serial_key(static_cast<rep_t>(rep + 1), 0));
  return one<journal_row>(journal_, [zero](const statement& x) {
    return journal_row{static_cast<std::uint64_t>(x.integer(0) - zero),
                       x.bytes(1)};
  });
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
