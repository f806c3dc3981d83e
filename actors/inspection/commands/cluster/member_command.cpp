// The command `member`, which lists and changes the members of a cluster.

#include "actors/inspection/alerts/cluster/member_trend.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using what = member_request::what;
using member = raft_snapshot::member;

/// One action of the command, which its first argument selects.
struct action {
  command_form form;
  /// The number of arguments after the name of the action.
  std::size_t arguments_min = 0, arguments_max = 0;
  /// The change of the member list. An action without one only reads.
  std::optional<what> change = {};
};

constexpr std::array<action, 7> actions{{
  {{"list", "List the members and the progress of their changes",
    "member list"}},
  {{"add ID HOST:PORT", "Add a node to the cluster",
    "member add 4 10.0.0.4:5400"},
   2,
   2,
   what::add},
  {{"remove ID", "Remove a member from the cluster", "member remove 4"},
   1,
   1,
   what::remove},
  {{"replace ID [HOST:PORT]",
    "Accept an empty data directory for a member whose data is lost",
    "member replace 3"},
   1,
   2,
   what::replace},
  {{"set-address ID HOST:PORT", "Change the address of a member",
    "member set-address 3 im3:5400"},
   2,
   2,
   what::set_address},
  {{"cancel ID", "Cancel the addition, removal or replacement of a member",
    "member cancel 4"},
   1,
   1,
   what::cancel},
  {{"can-stop [ID]",
    "Check that every Raft group keeps a majority if a member stops",
    "member can-stop"},
   0,
   1},
}};

const member* member_with(const raft_snapshot& cluster, node_id node) {
  auto at = std::ranges::find(cluster.members, node,
                              [](auto& x) { return x.listed.node(); });
  return at == cluster.members.end() ? nullptr : &*at;
}

// -- actions that only read ---------------------------------------------------

std::vector<std::string> row_of(const member& x) {
  auto of_job = [&](std::uint64_t n) {
    return has_job(x) ? std::to_string(n) : std::string{};
  };
  auto blocked = blocker_of(x);
  if (x.disk_full && blocked.find("disk") == std::string::npos)
    blocked += fmt::format("{}the disk of node {} is full",
                           blocked.empty() ? "" : ", and ", x.listed.node());
  return {std::to_string(x.listed.node()),
          to_string(x.listed.address),
          std::string{to_string(x.listed.state)},
          yes_or_no(x.alive),
          std::to_string(x.votes_in),
          of_job(x.copy.groups_left),
          of_job(x.copy.bytes_left),
          of_job(x.copy.rate),
          std::move(blocked),
          job_of(x)};
}

table list_table(const raft_snapshot& cluster, bool own_disk_full) {
  table res;
  res.facts = {{"groups", std::to_string(cluster.group_count), kind::number}};
  res.columns = {{"node", kind::number},
                 {"address"},
                 {"state"},
                 {"alive"},
                 {"votes", kind::number},
                 {"groups_left", kind::number},
                 {"left", kind::bytes},
                 {"rate", kind::bytes},
                 {"blocked"},
                 {"job"}};
  res.rows.reserve(cluster.members.size());
  for (const auto& x : cluster.members)
    res.rows.push_back(row_of(x));
  res.notes = {res.rows.empty()
                 ? "This is a single node, so it has no member list."
                 : fmt::format("VOTES is the number of Raft groups, out of {}, "
                               "in which the member votes. GROUPS_LEFT and "
                               "LEFT are the snapshots that it still needs. "
                               "RATE is per second.",
                               cluster.group_count)};
  if (own_disk_full)
    res.notes.emplace_back("The disk of this node is full.");
  return res;
}

/// Returns the status of the cluster, after a new check of this node's files.
raft_snapshot checked_status(const node_parts& of) {
  auto res = *of.raft();
  for (auto& x : res.members) {
    if (x.listed.node() != of.node || !x.profile || !of.why_no_return)
      continue;
    auto own = std::make_shared<member_profile>(*x.profile);
    own->restart_problem = of.why_no_return();
    x.profile = std::move(own);
  }
  return res;
}

table can_stop(const raft_snapshot& cluster, node_id node, node_id self) {
  if (node != self && member_with(cluster, node) == nullptr)
    return ended(outcome::failed,
                 fmt::format("node {} is not a member of this cluster", node));
  auto why = cluster.members.size() < 2
               ? "there is no other node, so the service stops with this one"
               : why_not_stop(cluster, node);
  table res;
  res.facts = {{"node", std::to_string(node), kind::number},
               {"can_stop", yes_or_no(why.empty())}};
  if (!why.empty()) {
    res.end = outcome::unhealthy;
    res.facts.push_back({"why", std::move(why)});
  }
  return res;
}

// -- actions that change the member list --------------------------------------

/// Returns 0 if `text` is not a valid node id.
node_id node_named(const std::string& text) {
  const auto res = parse_number<node_id>(text).value_or(0);
  return res <= 1'023 ? res : 0;
}

/// Errors: a message for the operator.
result<peer::address, std::string> address_of(node_id node,
                                              const std::string& text) {
  auto all = peer::parse_members(fmt::format("{}@{}", node, text));
  if (!all || text.find(',') != text.npos)
    return "'" + text.substr(0, 80)
           + "' is not an address that other nodes can connect to. Use "
             "HOST:PORT, or [IP]:PORT for IPv6.";
  return all->front();
}

/// Returns why this node cannot request the change `x`, or "". The Raft host
/// checks everything that depends on the member list.
std::string obstacle_to(const member_request& x, const node_parts& of) {
  if (x.kind == what::add
      && file_store_of(of.config->files) == file_store::disk)
    return "this node stores files on its own disk (files.dir), where other "
           "members could not read them. Move the files to a bucket, set "
           "files.bucket-url, and repeat this command.";
  const auto& given = of.config->cluster;
  if (of.raft()->members.empty() && (given.members.empty() || given.id.empty()))
    return fmt::format(
      "this is a single node without a cluster port. To open the port, set "
      "cluster.id to \"{}\" and cluster.members to \"{}@HOST:PORT\", with the "
      "address at which other nodes can reach this node. An address that is "
      "not a loopback address also needs the options cluster.tls-* or "
      "cluster.private-network. Then restart the node and repeat this command.",
      of.cluster_id, of.node);
  if (x.address.port != 0 && !peer::is_loopback(x.address)
      && given.tls_cert_file.empty() && !given.private_network)
    return to_string(x.address)
           + " is not a loopback address, so the cluster needs TLS. Set "
             "cluster.tls-cert-file, cluster.tls-key-file and "
             "cluster.tls-ca-file on all members first. In a network that "
             "nobody else can reach, set cluster.private-network instead.";
  return {};
}

/// Says what happens after `x` is committed, and what the operator must do.
std::string next_step(const member_request& x, const std::string& cluster_id) {
  auto start = fmt::format(
    "Start it on an empty data directory, with node.id = {}, cluster.id = "
    "\"{}\", and its own entry and the other members in cluster.members. It "
    "then receives the data and becomes a voter. Follow this with `member "
    "list`.",
    x.node, cluster_id);
  switch (x.kind) {
  case what::add:
    return fmt::format("The cluster waits for node {}. {}", x.node, start);
  case what::replace:
    return fmt::format("The cluster no longer accepts the old data directory "
                       "of node {}, and waits for the node. {}",
                       x.node, start);
  case what::remove:
    return fmt::format("The Raft groups now remove node {}. Keep it running "
                       "until it exits by itself. Then disable its service and "
                       "delete its data directory, but keep the backups that "
                       "you still need.",
                       x.node);
  case what::set_address:
    return fmt::format("The members now connect to node {} at {}. If it does "
                       "not listen there yet, change its own entry in "
                       "cluster.members and restart it.",
                       x.node, to_string(x.address));
  default:
    return fmt::format("The change of node {} is cancelled. Run `member list` "
                       "to see its state.",
                       x.node);
  }
}

/// Returns the response for `x`, given the cluster before the change.
table confirmation(const member_request& x, const node_parts& of) {
  auto res = ended(outcome::ok, next_step(x, of.cluster_id));
  if (x.kind != what::add && x.kind != what::remove)
    return res;
  auto cluster = of.raft();
  auto size = std::ranges::count_if(cluster->members, [&](const member& m) {
    return m.listed.node() != x.node && m.listed.state != member_state::leaving;
  });
  size += x.kind == what::add ? 1 : 0;
  if (size > 0 && size % 2 == 0)
    res.notes.push_back(
      fmt::format("Warning: {} members tolerate no more failures than {}. Add "
                  "or remove another member.",
                  size, size - 1));
  return res;
}

void request_change(const node_parts& of, member_request x,
                    const request& asked, const reply_ptr<table>& answer) {
  if (asked.arguments.size() > 2) {
    auto address = address_of(x.node, asked.arguments[2]);
    if (!address)
      return answer->answer(ended(outcome::usage, address.error()));
    x.address = *std::move(address);
  }
  if (auto why = obstacle_to(x, of); !why.empty())
    return answer->answer(ended(outcome::failed, std::move(why)));
  auto committed = [done = confirmation(x, of)](bool) { return done; };
  respond_when(change_members(of, std::move(x), committed), asked, answer);
}

void run_action(const node_parts& of, const request& asked,
                const reply_ptr<table>& answer) {
  const auto& words = asked.arguments;
  auto name = words.empty() || words[0] == "status" ? "list" : words[0];
  const auto* found = std::ranges::find(
    actions, name, [](auto& x) { return x.form.first_word(); });
  if (found == actions.end())
    return answer->answer(
      ended(outcome::usage, "there is no such action. Run `help member`."));
  auto count = words.empty() ? 0 : words.size() - 1;
  if (count < found->arguments_min || count > found->arguments_max)
    return answer->answer(ended(
      outcome::usage, fmt::format("usage: member {}. Example: {}",
                                  found->form.usage, found->form.example)));
  auto node = count > 0 ? node_named(words[1]) : of.node;
  if (node == 0)
    return answer->answer(
      ended(outcome::usage, "ID must be a node id from 1 to 1023"));
  if (found->change)
    return request_change(of, {*found->change, node}, asked, answer);
  answer->answer(name == "list"
                   ? list_table(*of.raft(), of.store && of.store().full)
                   : can_stop(checked_status(of), node, of.node));
}

} // namespace

void add_member_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "member";
  x.usage = "[ACTION [ID [HOST:PORT]]]";
  x.sentence = "List or change the members of the cluster";
  x.example = "member list";
  x.arguments_max = 3;
  for (const auto& one : actions) {
    x.forms.push_back(one.form);
    if (one.change)
      x.admin_arguments.push_back(one.form.first_word());
  }
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    run_action(of, asked, answer);
  };
  x.complete = first_words_of(x.forms);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
