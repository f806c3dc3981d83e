// The `connections` command, which lists the client connections of all nodes.

#include "actors/inspection/census/first_few.hpp"
#include "actors/inspection/commands/node_commands.hpp"
#include "actors/inspection/port/node_scope.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// A connection at the moment of the scan.
struct scanned_connection {
  const session& of;
  const session_identity& who;
  session_load load;
};

using scanned = const scanned_connection&;

struct connection_column {
  const char* name;
  kind is;
  std::string (*cell)(scanned);
};

constexpr connection_column connection_columns[]{
  {"session", kind::text,
   [](scanned x) { return "session:" + std::to_string(x.of.id()); }},
  {"uid", kind::text, [](scanned x) { return x.who.uid; }},
  {"device", kind::text, [](scanned x) { return x.who.device_id; }},
  {"flag", kind::number,
   [](scanned x) { return std::to_string(x.who.device_flag); }},
  {"protocol", kind::text,
   [](scanned x) {
     return x.who.json_rpc ? "json-rpc" : "v" + std::to_string(x.who.version);
   }},
  {"address", kind::text,
   [](scanned x) { return x.of.transport().remote_address; }},
  {"uptime", kind::duration,
   [](scanned x) { return digits(std::chrono::seconds{x.load.age_s}); }},
  {"idle", kind::duration,
   [](scanned x) { return digits(std::chrono::seconds{x.load.idle_s}); }},
  {"messages_in", kind::number,
   [](scanned x) { return std::to_string(x.load.in.messages); }},
  {"messages_out", kind::number,
   [](scanned x) { return std::to_string(x.load.out.messages); }},
  {"received", kind::bytes,
   [](scanned x) { return std::to_string(x.load.in.frame_bytes); }},
  {"sent", kind::bytes,
   [](scanned x) { return std::to_string(x.load.out.frame_bytes); }},
  {"outbox", kind::bytes,
   [](scanned x) { return std::to_string(x.load.outbox_bytes); }},
  {"unacked", kind::number,
   [](scanned x) { return std::to_string(x.load.unacked); }},
};

/// The options that select connections.
class connection_filter {
public:
  explicit connection_filter(request asked)
      : uid_(asked.options["uid"]),
        device_(asked.options["device"]),
        address_(asked.options["address"]),
        flag_(asked.number("flag", -1)),
        idle_(asked.time("idle", {})) {
    // nop
  }

  bool admits(scanned x) const {
    return x.who.uid.find(uid_) != std::string::npos
           && x.who.device_id.find(device_) != std::string::npos
           && x.of.transport().remote_address.find(address_)
                != std::string::npos
           && (flag_ < 0 || flag_ == x.who.device_flag)
           && std::chrono::seconds{x.load.idle_s} >= idle_;
  }

private:
  std::string uid_, device_, address_;
  std::int64_t flag_;
  std::chrono::nanoseconds idle_;
};

/// Sorts as the dispatcher does: the largest number or the first text comes
/// first. The id keeps the order of equal rows from one call to the next.
using connection_order = std::tuple<std::int64_t, std::string, connection_id>;

connection_order place_of_connection(scanned x, const connection_column* by) {
  if (by == nullptr)
    return {x.load.age_s, "", ~x.of.id()};
  if (by->is == kind::text)
    return {0, by->cell(x), ~x.of.id()};
  return {-leading_number<std::int64_t>(by->cell(x)).value_or(0), "",
          ~x.of.id()};
}

table own_connections(const node_parts& of, const request& asked) {
  table res;
  res.columns = {{"node", kind::number}};
  const connection_column* sort_by = nullptr;
  for (const auto& x : connection_columns) {
    res.columns.push_back({x.name, x.is});
    if (asked.sort == x.name)
      sort_by = &x;
  }
  const connection_filter filter{asked};
  first_few<connection_order, std::vector<std::string>> first{asked.limit};
  // Logins wait while the table is visited, so the work is done on a copy.
  std::vector<session_ptr> all;
  of.sessions->for_each([&all](const session_ptr& x) { all.push_back(x); });
  for (const auto& one : all) {
    const auto who = one->identity();
    if (!who)
      continue;
    const scanned_connection x{*one, *who, one->load()};
    if (!filter.admits(x))
      continue;
    ++res.total;
    auto place = place_of_connection(x, sort_by);
    if (!first.wants(place))
      continue;
    std::vector row{std::to_string(of.node)};
    for (const auto& c : connection_columns)
      row.push_back(c.cell(x));
    first.add(std::move(place), std::move(row));
  }
  res.rows = first.take();
  res.facts = {{"connections", std::to_string(all.size()), kind::number},
               {"matching", std::to_string(res.total), kind::number}};
  return res;
}

/// Puts the newest connection first. The dispatcher then applies `--sort`.
table merged_connections(std::vector<node_answer> all) {
  auto res = merged_nodes(std::move(all), false);
  std::ranges::stable_sort(res.rows, {}, [&res](const auto& row) {
    return parse_number<std::uint64_t>(cell_in(res, row, "uptime"));
  });
  return res;
}

} // namespace

void add_connections_command(registry& to, const node_parts& of) {
  using type = option::type;
  constexpr std::chrono::nanoseconds idle_max = std::chrono::hours{24};
  shell_command x;
  x.name = "connections";
  x.sentence = "List the client connections of all nodes, newest first";
  x.example = "connections --uid al --sort idle";
  x.options
    = {{"uid", type::text, 1, 256, "Only uids that contain this text"},
       {"device", type::text, 1, 256, "Only device ids that contain this text"},
       {"address", type::text, 1, 256, "Only addresses that contain this text"},
       {"flag", type::number, 0, UINT8_MAX,
        "Only this device flag: 0 (app), 1 (web) or 2 (PC)"},
       {"idle", type::time, 0, idle_max.count(),
        "Only clients that have sent nothing for this time"},
       node_option};
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    const auto here = [&of](const request& part, const reply_ptr<table>& back) {
      back->answer(own_connections(of, part));
    };
    if (asked.relayed)
      return here(asked, answer);
    gather(of, asked, here, merged_connections, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
