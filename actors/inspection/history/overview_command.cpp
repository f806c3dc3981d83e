// The `overview` command, which lists the problems of all nodes. It asks the
// members for `health`.

#include "actors/inspection/alerts/advice.hpp"
#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/port/node_scope.hpp"
#include "messages/peers/peer_address.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// What an alert is about: a kind of thing, and which one.
struct alert_subject {
  std::string subject, target = {};
};

/// `what` is the column of that name in the response of `node`.
alert_subject subject_of(const std::string& rule, const std::string& what,
                         const std::string& node) {
  const auto first = what.substr(0, what.find(' '));
  if (rule.starts_with("JindouWebhook"))
    return {"webhook", what};
  if (rule == alert_rows::thread_busy.name
      || rule == alert_rows::part_hanging.name)
    return {"part", what};
  if (rule == alert_rows::push_late.name)
    return {"service", "push"};
  if (rule == alert_rows::node_lagging.name
      || rule == alert_rows::clock_ahead.name)
    return {"node", node};
  if (rule == alert_rows::options_differ.name
      || rule == alert_rows::certificate_expiring.name
      || rule.starts_with("JindouJwt"))
    return {"node", node};
  if (what.starts_with("node ") || what.starts_with("service "))
    return {first, what.substr(first.size() + 1)};
  for (const auto x : every_pool)
    if (first == to_string(x))
      return {"pool", first};
  return {first};
}

/// Adds the problems of a node that is not ready. `why` is the text of /readyz.
void add_outage(table& to, const std::string& node, const std::string& why) {
  const auto add = [&](const char* name, const char* subject,
                       const std::string& target) {
    to.rows.push_back({node, "critical", name, subject, target, "", "", why});
  };
  constexpr std::string_view damaged = "damaged-groups ";
  const auto full = why.find("disk-full") != why.npos;
  if (full)
    add("DiskFull", "store", "");
  if (why.starts_with(damaged)) {
    const auto rest = why.substr(damaged.size());
    add("GroupsDamaged", "group",
        rest.substr(0, rest.find_first_not_of("0123456789,")));
  } else if (!why.starts_with("disk-full")) {
    add("NodeNotReady", "node", node);
  }
}

/// Returns true if the node is ready. Otherwise adds its problems to `to`.
bool check_readiness(table& to, const node_answer& x) {
  constexpr std::string_view not_ready = "not ready: ";
  const auto node = std::to_string(x.node);
  const auto state = fact_in(x.said, "state");
  if (has_failed(x))
    to.rows.push_back({node, "critical", "NodeSilent", "node", node, "", "",
                       reason_in(x.said)});
  else if (state.starts_with(not_ready))
    add_outage(to, node, state.substr(not_ready.size()));
  else
    return true;
  return false;
}

/// Returns the members that were added, but vote in no Raft group yet.
std::vector<node_id> newcomers_in(const raft_snapshot& cluster) {
  std::vector<node_id> res;
  for (const auto& x : cluster.members)
    if ((x.listed.state == member_state::awaited
         || x.listed.state == member_state::joining)
        && !x.listed.replacing && x.votes_in == 0)
      res.push_back(x.listed.node());
  return res;
}

void add_warnings(table& to, const node_answer& x) {
  const auto node = std::to_string(x.node);
  for (const auto& row : x.said.rows) {
    const auto cell
      = [&](const char* name) { return cell_in(x.said, row, name); };
    const auto about = subject_of(cell("alert"), cell("what"), node);
    to.rows.push_back({node, "warning", cell("alert"), about.subject,
                       about.target, cell("since"), cell("what"), cell("why")});
  }
}

/// Adds the address and the last contact to the row of a silent member.
void describe_silence(table& to, const listed_member& x,
                      const std::string& last_contact) {
  for (auto& row : to.rows) {
    if (cell_in(to, row, "alert") != "NodeSilent"
        || cell_in(to, row, "node") != std::to_string(x.node()))
      continue;
    for (std::size_t i = 0; i < row.size(); ++i)
      if (to.columns[i].name == "since")
        row[i] = last_contact;
      else if (to.columns[i].name == "what")
        row[i] = to_string(x.address);
  }
}

} // namespace

table overview_of(const std::vector<node_answer>& all,
                  const std::vector<node_id>& newcomers) {
  table res;
  res.columns
    = {{"node", kind::number}, {"level"}, {"alert"}, {"subject"}, {"target"},
       {"since", kind::time},  {"what"},  {"why"}};
  std::size_t ready = 0;
  std::vector<std::string> joining;
  for (const auto& x : all) {
    // The cluster does not depend on a newcomer yet.
    if (std::ranges::find(newcomers, x.node) != newcomers.end())
      joining.push_back(std::to_string(x.node));
    else if (check_readiness(res, x))
      ++ready;
  }
  const auto critical = !res.rows.empty();
  for (const auto& node : joining)
    res.rows.push_back({node, "warning", "NodeJoining", "node", node, "", "",
                        "it has not started yet, or is still catching up"});
  for (const auto& x : all)
    add_warnings(res, x);
  group_alerts(res);
  const auto* state = res.rows.empty() ? "ok" : "warning";
  res.end = res.rows.empty() ? outcome::ok : outcome::unhealthy;
  res.facts = {{"state", critical ? "critical" : state},
               {"nodes", std::to_string(all.size()), kind::number},
               {"ready", std::to_string(ready), kind::number},
               {"problems", std::to_string(res.rows.size()), kind::number}};
  add_silent_fact(res, all);
  return res;
}

void add_cluster_state(table& to, const raft_snapshot& cluster,
                       std::int64_t wall_ms) {
  auto figures = figures_of(cluster);
  std::string changes;
  for (const auto& x : cluster.members) {
    const auto age_ms = figures.peers[x.listed.node()].age_ms;
    describe_silence(to, x.listed,
                     age_ms < 0 ? "" : std::to_string(wall_ms - age_ms));
    if (has_job(x))
      changes += fmt::format("{}{} node {}", changes.empty() ? "" : ", ",
                             job_of(x), x.listed.node());
  }
  if (!changes.empty())
    to.facts.push_back({"changes", changes});
  if (!figures.upgrade.finalized && figures.upgrade.level != 0)
    to.facts.push_back({"upgrade", figures.upgrade.next});
}

void add_overview_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "overview";
  x.sentence = "Show whether all nodes are well, and list their problems";
  x.limit = rows_max;
  x.run = [of, health = to.find("health")->run](
            const request& asked, const reply_ptr<table>& answer) {
    auto part = asked;
    part.command = "health";
    part.options = {{"limit", std::to_string(rows_max)}};
    const auto merge = [raft = of.raft, name = of.cluster_id](
                         const std::vector<node_answer>& all) {
      const auto cluster = raft();
      const auto now = std::chrono::system_clock::now().time_since_epoch();
      auto res = overview_of(all, newcomers_in(*cluster));
      res.facts.push_back({"cluster", name});
      add_cluster_state(res, *cluster, now / std::chrono::milliseconds{1});
      return res;
    };
    gather(of, std::move(part), health, merge, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
