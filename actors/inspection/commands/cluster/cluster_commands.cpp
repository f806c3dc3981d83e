#include "actors/inspection/commands/cluster/cluster_commands.hpp"

#include "actors/inspection/alerts/cluster/cluster_figures.hpp"
#include "messages/peers/peer_address.hpp"

#include <algorithm>
#include <initializer_list>
#include <numeric>
#include <utility>

namespace jindou::actors::inspection {

namespace {

void add_columns(table& to, kind is, std::initializer_list<const char*> names) {
  to.columns.reserve(to.columns.size() + names.size());
  for (auto* name : names)
    to.columns.push_back({name, is});
}

/// Appends `numbers` as cells to the last row of the table.
void add_cells(table& to, std::initializer_list<std::uint64_t> numbers) {
  for (auto x : numbers)
    to.rows.back().push_back(std::to_string(x));
}

std::string age_cell(std::int64_t ms) {
  return ms < 0 ? "" : digits(std::chrono::milliseconds{ms});
}

std::string leader_cell(const raft_snapshot::group& x) {
  return x.leader == 0 ? "" : std::to_string(x.leader);
}

const raft_snapshot::group* group_named(const raft_snapshot& in,
                                        const std::string& name) {
  auto at = std::ranges::find(in.groups, name,
                              [](auto& x) { return std::to_string(x.id); });
  return at == in.groups.end() ? nullptr : &*at;
}

table no_such_group() {
  return ended(outcome::usage,
               "there is no such group. Run `raft` to list the Raft groups.");
}

table nodes_table(const node_parts& of, const request&) {
  std::string address;
  auto cluster = of.raft();
  for (auto& x : cluster->members)
    if (x.listed.node() == of.node)
      address = to_string(x.listed.address);
  auto why = of.not_ready();
  auto sums = figures_of(*cluster);
  table res;
  res.columns = {{"node", kind::number},
                 {"address"},
                 {"version"},
                 {"uptime", kind::duration}};
  add_columns(res, kind::number, {"leads", "sessions", "alerts"});
  res.columns.push_back({"state"});
  res.rows.push_back({std::to_string(of.node), address, of.version,
                      digits(std::chrono::steady_clock::now() - of.started)});
  add_cells(res, {sums.led, of.sessions->session_count(),
                  of.watching->last()->alerts.size()});
  res.rows.back().push_back(why.empty() ? "ready" : "not ready: " + why);
  return res;
}

table links_table(const node_parts& of, const request&) {
  auto sum = [](auto& x) {
    return std::accumulate(x.begin(), x.end(), std::uint64_t{0});
  };
  table res;
  add_columns(res, kind::number, {"peer", "made"});
  add_columns(
    res, kind::bytes,
    {"sent", "received", "append", "request", "bulk", "queued", "held"});
  res.columns.push_back({"state"});
  for (auto& x : of.links().links) {
    res.rows.emplace_back();
    add_cells(res, {x.node, x.links, x.bytes_out, x.bytes_in, x.credit[1],
                    x.credit[2], x.credit[3], sum(x.queued), sum(x.held)});
    auto* state = x.stalled ? "stalled" : "up";
    res.rows.back().push_back(x.up ? state : "down: " + x.why);
  }
  res.notes = {res.rows.empty()
                 ? "This is a single node, so it has no links."
                 : "APPEND, REQUEST and BULK are the remaining flow-control "
                   "credit of each lane. QUEUED bytes wait for credit. HELD "
                   "bytes were received but are not processed yet."};
  return res;
}

table group_table(const raft_snapshot::group& x, node_id self) {
  table res;
  res.facts = {{"group", std::to_string(x.id), kind::number},
               {"term", std::to_string(x.term), kind::number},
               {"leader", leader_cell(x), kind::number},
               {"commit", std::to_string(x.commit), kind::number}};
  res.columns = {{"node", kind::number}, {"role"}, {"heard", kind::duration}};
  add_columns(res, kind::number, {"match", "applied"});
  auto all = x.peers;
  all.push_back({self, x.last, x.applied});
  std::ranges::sort(all, {}, &raft_snapshot::peer::node);
  for (auto& one : all) {
    auto votes = std::ranges::count(x.voters(), one.node);
    std::string role = votes != 0 ? "follower" : "guest";
    if (one.node == self || one.node == x.leader)
      role = one.node == self ? x.role : "leader";
    res.rows.push_back({std::to_string(one.node), role, age_cell(one.age_ms)});
    add_cells(res, {one.match, one.applied});
  }
  return res;
}

table raft_table(const node_parts& of, const request& asked) {
  auto all = of.raft();
  if (!asked.arguments.empty()) {
    auto* one = group_named(*all, asked.arguments[0]);
    return one != nullptr ? group_table(*one, of.node) : no_such_group();
  }
  table res;
  res.columns = {{"group", kind::number}, {"role"}, {"trusted"}};
  add_columns(
    res, kind::number,
    {"leader", "term", "voters", "last", "commit", "applied", "waiting"});
  for (auto& x : all->groups) {
    res.rows.push_back({std::to_string(x.id), std::string{x.role},
                        x.has_read_lease ? "yes" : "no", leader_cell(x)});
    add_cells(
      res, {x.term, x.voters().size(), x.last, x.commit, x.applied, x.waiting});
  }
  return res;
}

table lag_table(const node_parts& of, const request&) {
  auto sums = figures_of(*of.raft());
  sums.peers[of.node] = sums.own;
  table res;
  add_columns(res, kind::number,
              {"node", "unwritten", "unapplied", "worst", "group"});
  res.columns.push_back({"heard", kind::duration});
  for (auto& [node, x] : sums.peers) {
    auto& row = res.rows.emplace_back();
    add_cells(res, {node, x.unwritten, x.unapplied, x.worst});
    row.push_back(x.worst == 0 ? "" : std::to_string(x.worst_group));
    row.push_back(age_cell(x.age_ms));
  }
  res.notes = {"The numbers count committed entries of all Raft groups, as "
               "last reported to this node. WORST is the number of unapplied "
               "entries in GROUP, which lags most."};
  return res;
}

void transfer_lead(const node_parts& of, const request& asked,
                   const reply_ptr<table>& answer) {
  auto all = of.raft();
  auto* group = group_named(*all, asked.arguments[0]);
  if (group == nullptr)
    return answer->answer(no_such_group());
  auto voters = group->voters();
  auto to = std::ranges::find(voters, asked.arguments[1],
                              [](node_id x) { return std::to_string(x); });
  if (to == voters.end())
    return answer->answer(
      ended(outcome::usage, "that node is not a voter of this Raft group"));
  auto name = "node " + asked.arguments[1];
  auto lead = " the leader of group " + asked.arguments[0];
  auto done = [=](const result<void>& x) {
    answer->answer(
      x ? ended(outcome::ok, name + " is now" + lead)
        : ended(outcome::failed, name + " did not become" + lead
                                   + ". Run `lag` to see whether it lags."));
  };
  if (voters.size() == 1)
    return done({});
  auto links = of.links().links;
  if (std::ranges::any_of(links,
                          [&](auto& x) { return x.node == *to && !x.up; }))
    return answer->answer(
      ended(outcome::failed, name + " is not connected to this node"));
  of.transfer(group->id, *to, make_reply<void>(done));
}

} // namespace

void add_cluster_commands(registry& to, const node_parts& of) {
  shell_command x;
  x.limit = rows_max;
  auto add = [&](std::string_view name, std::string_view sentence,
                 table (*make)(const node_parts&, const request&)) {
    x.name = x.example = name;
    x.sentence = sentence;
    x.run = [of, make](const request& asked, const reply_ptr<table>& answer) {
      answer->answer(make(of, asked));
    };
    to.add(x);
  };
  add("nodes", "List the cluster members and their state", nodes_table);
  add("links",
      "Show the links between nodes: traffic, flow-control credit and state",
      links_table);
  add("lag", "Show the replication lag of each node", lag_table);
  x.usage = "[GROUP]";
  x.arguments_max = 1;
  add("raft", "List the Raft groups, or the replicas of one group", raft_table);
  x.name = "transfer";
  x.needs = role::operate;
  x.usage = "GROUP NODE";
  x.sentence = "Make a node the leader of a Raft group";
  x.example = "transfer 7 1";
  x.arguments_min = x.arguments_max = 2;
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    transfer_lead(of, asked, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
