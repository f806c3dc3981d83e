#include "actors/http/api/node/connection_list.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <array>
#include <compare>
#include <span>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::size_t connections_usual = 20;
constexpr std::size_t connections_max = 10'000;

std::uint32_t number_or_zero(std::string_view digits) {
  return leading_number<std::uint32_t>(digits).value_or(0);
}

/// The sort keys of v2.
constexpr std::pair<std::string_view, connection_rank> connection_ranks[]{
  {"inMsg", [](const connection_row& x) { return x.load.in.messages; }},
  {"outMsg", [](const connection_row& x) { return x.load.out.messages; }},
  {"inMsgBytes",
   [](const connection_row& x) { return x.load.in.message_bytes; }},
  {"outMsgBytes",
   [](const connection_row& x) { return x.load.out.message_bytes; }},
  {"inPacket", [](const connection_row& x) { return x.load.in.frames; }},
  {"outPacket", [](const connection_row& x) { return x.load.out.frames; }},
  {"inPacketBytes",
   [](const connection_row& x) { return x.load.in.frame_bytes; }},
  {"outPacketBytes",
   [](const connection_row& x) { return x.load.out.frame_bytes; }},
  {"uptime",
   [](const connection_row& x) { return std::uint64_t{x.load.age_s}; }},
  {"idle",
   [](const connection_row& x) { return std::uint64_t{x.load.idle_s}; }},
  {"protoVersion",
   [](const connection_row& x) { return std::uint64_t{x.version}; }},
};

/// Calls `f` with each number of a row, in the order that a report has. New
/// numbers must be added at the end.
template <class Row, class F>
void for_each_number(Row& x, F f) {
  f(x.who.device.connection);
  f(x.who.device.flag);
  f(x.who.device.level);
  f(x.version);
  f(x.load.outbox_bytes);
  f(x.load.age_s);
  f(x.load.idle_s);
  for (auto* way : {&x.load.in, &x.load.out}) {
    f(way->messages);
    f(way->message_bytes);
    f(way->frames);
    f(way->frame_bytes);
  }
}

std::string reported_row_json(const connection_row& x) {
  std::vector<std::int64_t> all;
  for_each_number(
    x, [&all](auto n) { all.push_back(static_cast<std::int64_t>(n)); });
  return json_object{}
    .text("uid", x.who.uid)
    .text("address", x.address)
    .text("device_id", x.device_id)
    .array("numbers", all, [](std::int64_t n) { return std::to_string(n); })
    .end();
}

connection_row read_reported_row(json_fields& x) {
  connection_row out{{x.text("uid", SIZE_MAX), {}},
                     true,
                     x.text("address", SIZE_MAX),
                     x.text("device_id", SIZE_MAX)};
  const auto all = x.numbers("numbers", INT64_MIN, INT64_MAX);
  auto next = all.begin();
  for_each_number(out, [&]<class T>(T& n) {
    if (next != all.end())
      n = static_cast<T>(*next++);
  });
  return out;
}

/// Returns the device flag and level in the exact wording of v2, because v2's
/// tools display this text unchanged.
std::string device_text(const online_device& x) {
  constexpr std::array kinds{"App", "Web", "PC"};
  std::string out = x.flag < kinds.size() ? kinds[x.flag] : "未知";
  return out.append(x.level == device_level::master ? "(主)" : "(从)");
}

std::string connection_json(const connection_row& x, std::uint64_t now,
                            node_id self) {
  const auto& [uid, device, device_id] = x.who;
  const auto& load = x.load;
  auto colon = x.address.rfind(':');
  return json_object{}
    .number("id", shown_connection_id(device.connection))
    .text("uid", uid)
    .text("ip", x.address.substr(0, colon))
    .number("port", number_or_zero(x.address.substr(colon + 1)))
    .text("last_activity",
          time_text(x.detailed ? now - load.idle_s * 1'000ULL : 0))
    .text("uptime", x.detailed ? duration_text(load.age_s) : "")
    .text("idle", x.detailed ? duration_text(load.idle_s) : "")
    .number("pending_bytes", load.outbox_bytes)
    .number("in_msgs", load.in.messages)
    .number("out_msgs", load.out.messages)
    .number("in_msg_bytes", load.in.message_bytes)
    .number("out_msg_bytes", load.out.message_bytes)
    .number("in_packets", load.in.frames)
    .number("out_packets", load.out.frames)
    .number("in_packet_bytes", load.in.frame_bytes)
    .number("out_packet_bytes", load.out.frame_bytes)
    .text("device", device_text(device))
    .text("device_id", x.device_id)
    .number("version", x.version)
    .text("proxy_type_format", device.node() == self ? "本地连接" : "")
    .number("leader_id", device.node())
    .number("node_id", device.node())
    .end();
}

} // namespace

connections_request parse_connections(std::string_view query,
                                      std::string_view limit_name) {
  auto text = [query](std::string_view name) {
    return query_value(query, name).value_or("");
  };
  connections_request out;
  out.uid = text("uid");
  out.node = number_or_zero(text("node_id"));
  out.offset = number_or_zero(text("offset"));
  std::size_t limit = number_or_zero(text(limit_name));
  out.limit = limit == 0 ? connections_usual : std::min(limit, connections_max);
  auto sort = text("sort");
  out.descending = sort.ends_with("Desc");
  if (out.descending)
    sort.resize(sort.rfind("Desc"));
  for (const auto& [name, rank] : connection_ranks)
    if (sort == name)
      out.rank = rank;
  return out;
}

void connection_list::add_own(const session_table& all) {
  all.for_each([this](const session_ptr& x) {
    const auto who = x->identity();
    const online_device device{x->id(), who->device_flag, who->level};
    if (!count(who->uid, device.node()))
      return;
    connection_row row{{{}, device}, true, {}, {}, who->version, x->load()};
    if (!may_be_on_page(row))
      return;
    row.who.uid = who->uid;
    row.address = x->transport().remote_address;
    row.device_id = who->device_id;
    keep(std::move(row));
  });
}

void connection_list::add_plain(const online_session& x) {
  if (count(x.uid, x.device.node()))
    keep({x});
}

bool connection_list::add_report(std::string_view report) {
  json_fields fields{report};
  const auto is_report = fields.flag("connection_report");
  const auto total = fields.number("total", 0, INT32_MAX);
  auto all = fields.objects("connections");
  std::vector<connection_row> rows;
  rows.reserve(all.size());
  for (auto& x : all)
    rows.push_back(read_reported_row(x));
  if (!is_report || !fields.good())
    return false;
  total_ += static_cast<std::size_t>(total);
  for (auto& x : rows)
    keep(std::move(x));
  return true;
}

/// Counts a connection toward the total. Returns true if it passes the filters.
bool connection_list::count(std::string_view uid, node_id node) {
  if (by_.node != 0 && by_.node != node)
    return false;
  ++total_;
  return uid.find(by_.uid) != std::string_view::npos;
}

bool connection_list::precedes(const connection_row& a,
                               const connection_row& b) const {
  auto order = by_.rank == nullptr ? std::strong_ordering::equal
                                   : by_.rank(a) <=> by_.rank(b);
  if (std::is_eq(order))
    order = a.who.device.connection <=> b.who.device.connection;
  return by_.descending ? std::is_gt(order) : std::is_lt(order);
}

bool connection_list::may_be_on_page(const connection_row& x) const {
  return !full_ || precedes(x, rows_[by_.offset + by_.limit - 1]);
}

void connection_list::keep(connection_row x) {
  rows_.push_back(std::move(x));
  if (rows_.size() >= 2 * (by_.offset + by_.limit))
    drop_beyond_page();
}

void connection_list::drop_beyond_page() {
  std::ranges::sort(
    rows_, [this](const auto& a, const auto& b) { return precedes(a, b); });
  full_ = rows_.size() >= by_.offset + by_.limit;
  if (full_)
    rows_.resize(by_.offset + by_.limit);
}

std::string connection_list::page_json(std::uint64_t now, node_id self) {
  drop_beyond_page();
  auto page = std::span{rows_}.subspan(std::min(rows_.size(), by_.offset));
  return json_array(page, [now, self](const connection_row& x) {
    return connection_json(x, now, self);
  });
}

std::string connection_list::report() {
  drop_beyond_page();
  return json_object{}
    .number("connection_report", 1)
    .number("total", total_)
    .array("connections", rows_, reported_row_json)
    .end();
}

std::string report_connections(const session_table& all,
                               std::string_view line) {
  const auto by
    = parse_connections(line.substr(connections_question.size()), "limit");
  connection_list out{by};
  out.add_own(all);
  return out.report();
}

connection_request parse_connection(json_fields& x) {
  auto whole = [&x](std::string_view name) {
    return static_cast<std::uint64_t>(x.number(name, 0, INT64_MAX));
  };
  connection_request out;
  out.shown_id = whole("conn_id");
  x.refuse_if(out.shown_id == 0, "conn_id is 0");
  out.uid = needed_name(x, "uid");
  out.node = whole("node_id");
  out.by_node = whole("op_node_id");
  return out;
}

std::string duration_text(std::uint64_t seconds) {
  std::string out;
  for (auto [unit, letter] :
       {std::pair{86'400U, "d"}, {3'600U, "h"}, {60U, "m"}}) {
    if (seconds >= unit || !out.empty())
      out.append(std::to_string(seconds / unit)).append(letter);
    seconds %= unit;
  }
  return out + std::to_string(seconds) + "s";
}

} // namespace jindou::actors::http
