#include "actors/http/api/node/connection_list.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>

namespace jindou::actors::http {

namespace {

constexpr std::size_t connections_usual = 20;
constexpr std::size_t connections_max = 10'000;

std::uint32_t number_or_zero(std::string_view digits) {
  std::uint32_t n = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), n);
  return n;
}

std::int64_t rank_of(const session& x, connection_order by) {
  switch (by) {
  case connection_order::uptime:
    return x.load().age_s;
  case connection_order::idle:
    return x.load().idle_s;
  case connection_order::version:
    return x.identity()->version;
  default:
    return 0;
  }
}

/// Returns the device flag and level in the exact wording of v2, because v2's
/// tools display this text unchanged.
std::string device_text(const online_device& x) {
  constexpr std::array kinds{"App", "Web", "PC"};
  std::string out = x.flag < kinds.size() ? kinds[x.flag] : "未知";
  return out.append(x.level == device_level::master ? "(主)" : "(从)");
}

std::string connection_json(const online_session& x, const session* local,
                            std::uint64_t now) {
  auto load = local ? local->load() : session_load{};
  auto address = local ? local->transport().remote_address : "";
  auto colon = address.rfind(':');
  json_object out;
  out.number("id", shown_connection_id(x.device.connection))
    .text("uid", x.uid)
    .text("ip", address.substr(0, colon))
    .number("port", number_or_zero(address.substr(colon + 1)))
    .text("last_activity", time_text(local ? now - load.idle_s * 1'000ULL : 0))
    .text("uptime", local ? duration_text(load.age_s) : "")
    .text("idle", local ? duration_text(load.idle_s) : "")
    .number("pending_bytes", load.outbox_bytes);
  // These counters are always 0, because counting would make every session
  // larger. They are included because typed API clients require the fields.
  for (auto name :
       {"in_msgs", "out_msgs", "in_msg_bytes", "out_msg_bytes", "in_packets",
        "out_packets", "in_packet_bytes", "out_packet_bytes"})
    out.number(name, 0);
  return out.text("device", device_text(x.device))
    .text("device_id", local ? local->identity()->device_id : "")
    .number("version", local ? local->identity()->version : 0U)
    .text("proxy_type_format", local ? "本地连接" : "")
    .number("leader_id", x.device.node())
    .number("node_id", x.device.node())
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
  if (sort.starts_with("uptime"))
    out.order = connection_order::uptime;
  else if (sort.starts_with("idle"))
    out.order = connection_order::idle;
  else if (sort.starts_with("protoVersion"))
    out.order = connection_order::version;
  return out;
}

void connection_list::add(const online_session& x, const session_ptr& local) {
  if (by_.node != 0 && by_.node != x.device.node())
    return;
  ++total_;
  if (x.uid.find(by_.uid) == std::string::npos)
    return;
  rows_.push_back({local ? rank_of(*local, by_.order) : 0, x, local});
  if (rows_.size() >= 2 * (by_.offset + by_.limit))
    drop_beyond_page();
}

void connection_list::drop_beyond_page() {
  std::ranges::sort(rows_, [this](const row& a, const row& b) {
    auto order = std::pair{a.rank, a.who.device.connection}
                 <=> std::pair{b.rank, b.who.device.connection};
    return by_.descending ? std::is_gt(order) : std::is_lt(order);
  });
  rows_.resize(std::min(rows_.size(), by_.offset + by_.limit));
}

std::string connection_list::page_json(std::uint64_t now) {
  drop_beyond_page();
  auto page = std::span{rows_}.subspan(std::min(rows_.size(), by_.offset));
  return json_array(page, [now](const row& x) {
    return connection_json(x.who, x.local.get(), now);
  });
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
