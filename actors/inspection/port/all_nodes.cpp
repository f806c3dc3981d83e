// Makes shell commands work for the whole cluster. A wrapper sends the command
// to the members and merges their responses.

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/cluster_commands.hpp"
#include "actors/inspection/port/merged_actor.hpp"
#include "actors/inspection/port/merged_tap.hpp"
#include "actors/inspection/port/merged_why.hpp"
#include "actors/inspection/port/node_scope.hpp"
#include "actors/inspection/port/survey.hpp"
#include "actors/inspection/trace_queries/slow.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using answers = std::vector<node_answer>;

/// Runs a command on `nodes`, and responds with the merged result.
using spread_fun
  = void (*)(const node_parts&, const request&,
             const std::vector<node_id>& nodes, const reply_ptr<table>&);

node_lines list_lines(const request& asked, const std::vector<node_id>& nodes) {
  auto lines = same_line(nodes, relayed_line(asked));
  // With `--node`, a member names itself in its rows.
  for (auto& [node, line] : lines)
    line.insert(asked.command.size(), " --node " + std::to_string(node));
  return lines;
}

void spread_why(const node_parts& of, const request& asked,
                const std::vector<node_id>& nodes,
                const reply_ptr<table>& answer) {
  const auto whole = nodes.size() == current_members(of).size();
  const auto done = [asked, answer, whole](answers all) {
    answer->answer(merged_why(std::move(all), asked, whole));
  };
  survey(of, asked.later, list_lines(asked, nodes),
         [of, asked, nodes, done](answers all) {
           if (const auto again = request_for_unstored(all, asked))
             survey(of, asked.later, list_lines(*again, nodes), done);
           else
             done(std::move(all));
         });
}

void spread_list(const node_parts& of, const request& asked,
                 const std::vector<node_id>& nodes,
                 const reply_ptr<table>& answer) {
  survey(of, asked.later, list_lines(asked, nodes),
         [asked, answer](answers all) {
           answer->answer(merged(std::move(all), asked));
         });
}

void spread_actor(const node_parts& of, const request& asked,
                  const std::vector<node_id>& nodes,
                  const reply_ptr<table>& answer) {
  auto& name = asked.arguments[0];
  // The rows are sorted and limited after the merge.
  auto line = asked.command + " " + quoted_word(name) + " --limit "
              + std::to_string(rows_max);
  if (auto head = asked.number("head", 0); head != 0)
    line += " --head " + std::to_string(head);
  // A session is on one node. An internal actor such as `log-writer` exists on
  // every node, and its name means the one on this node.
  auto lines = asked.options.contains("node") || read_actor_name(name)
                 ? same_line(nodes, line)
                 : node_lines{{node_of_session(of, name), line}};
  survey(of, asked.later, lines, [self = of.node, answer](answers all) {
    answer->answer(merged_actor(std::move(all), self));
  });
}

void spread_tap(const node_parts& of, const request& asked,
                const std::vector<node_id>& nodes,
                const reply_ptr<table>& answer) {
  const merged_tap tap{asked, clock_pair::read().steady_us};
  node_lines lines;
  for (auto node : nodes)
    lines[node] = tap.line_for(node);
  survey(of, asked.later, lines, [tap, answer](answers all) {
    answer->answer(tap.merge(std::move(all)));
  });
}

reply_ptr<table> with_node(node_id node, const reply_ptr<table>& answer) {
  return make_reply<table>([node, answer](result<table> x) {
    if (x)
      add_node(*x, node);
    answer->answer(std::move(x));
  });
}

void spread(shell_command& x, const node_parts& of, spread_fun f) {
  x.options.push_back(node_option);
  x.run = [here = std::move(x.run), of, f](const request& asked,
                                           const reply_ptr<table>& answer) {
    auto one = static_cast<node_id>(asked.number("node", 0));
    if (asked.relayed)
      return here(asked, one == 0 ? answer : with_node(of.node, answer));
    auto members = selected_nodes(of, asked);
    if (members.empty())
      return answer->answer(ended(outcome::usage, "there is no such node"));
    if (!of.relay)
      return here(asked, answer);
    if (one == of.node && f == spread_list)
      return here(asked, with_node(one, answer));
    f(of, asked, members, answer);
  };
}

/// Wraps `hold`, `step` or `release`. Without `--node`, the command changes
/// only the actor on this node. Its result then names the other nodes that have
/// an actor of the same name.
void name_other_actors(shell_command& x, const node_parts& of) {
  x.run = [here = std::move(x.run), of](const request& asked,
                                        const reply_ptr<table>& answer) {
    if (asked.relayed)
      return here(asked, answer);
    // These commands reply on the calling thread, as `survey` requires.
    here(asked, make_reply<table>([of, asked, answer](result<table> local) {
           if (!local || local->end == outcome::usage)
             return answer->answer(std::move(local));
           auto line = "queue " + quoted_word(asked.arguments[0]) + " --head 1";
           survey(of, asked.later, same_line(current_members(of), line),
                  [self = of.node, local, answer](const answers& all) {
                    answer->answer(with_other_actors(*local, all, self));
                  });
         }));
  };
}

} // namespace

void spread_over_nodes(registry& all, const node_parts& of) {
  for (auto& x : all.all()) {
    auto is = [&x](std::initializer_list<std::string_view> names) {
      return std::ranges::count(names, x.name) != 0;
    };
    if (is({"nodes", "links", "ps", "top", "slow"}))
      spread(x, of, spread_list);
    else if (is({"why"}))
      spread(x, of, spread_why);
    else if (is({"show", "queue"}))
      spread(x, of, spread_actor);
    else if (is({"tap"}))
      spread(x, of, spread_tap);
    else if (is({"hold", "step", "release"}) && of.relay)
      name_other_actors(x, of);
    if (is({"health", "node", "version", "search"}))
      allow_other_nodes(x, of, true);
    else if (is({"alerts", "pools", "config", "webhooks", "quarantine",
                 "services", "busy", "log", "hold", "step", "release"}))
      allow_other_nodes(x, of, false);
  }
}

} // namespace jindou::actors::inspection
