#include "actors/inspection/port/node_scope.hpp"

#include "actors/inspection/port/survey.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Quotes only where needed, because the line of an admin command is logged.
std::string relayed_word(const std::string& x) {
  return x.empty() || x.find_first_of(" \t\r\n\"'") != x.npos ? quoted_word(x)
                                                              : x;
}

table response_of_node(std::vector<node_answer> all) {
  if (all[0].silent)
    return failure_of(all);
  add_node(all[0].said, all[0].node);
  return std::move(all[0].said);
}

/// Runs an admin command on `node`, which is another member.
void operate_on(const node_parts& of, node_id node, const request& asked,
                const reply_ptr<table>& answer) {
  const auto done = [answer](std::vector<node_answer> all) {
    const auto unsure
      = all[0].silent && reason_in(all[0].said).starts_with("no answer");
    auto res = response_of_node(std::move(all));
    if (unsure)
      res.notes.emplace_back("The command can still take effect.");
    answer->answer(std::move(res));
  };
  survey(of, asked.later, {{node, relayed_line(asked)}}, done,
         asked.who.substr(0, 80) + " via node " + std::to_string(of.node));
}

} // namespace

std::vector<node_id> selected_nodes(const node_parts& of,
                                    const request& asked) {
  auto res = current_members(of);
  const auto given = asked.options.find("node");
  if (given != asked.options.end() && given->second != "all")
    std::erase_if(res, [&](node_id x) { return x != asked.number("node", 0); });
  return res;
}

std::string relayed_line(const request& asked) {
  auto res = asked.command;
  std::string options;
  for (const auto& [name, value] : asked.options)
    if (name != "node")
      options += " --" + name + " " + relayed_word(value);
  // The audit log shows this line, so it has `--` only where that is needed.
  if (std::ranges::any_of(asked.arguments,
                          [](const auto& x) { return x.starts_with("--"); }))
    res += std::exchange(options, {}) + " --";
  for (const auto& x : asked.arguments)
    res += " " + relayed_word(x);
  return res + options;
}

void gather(const node_parts& of, request part,
            const decltype(shell_command::run)& here,
            std::function<table(std::vector<node_answer>)> merge,
            const reply_ptr<table>& answer) {
  const auto nodes = selected_nodes(of, part);
  if (nodes.empty())
    return answer->answer(ended(outcome::usage, "there is no such node"));
  const auto done
    = [merge = std::move(merge), answer](std::vector<node_answer> all) {
        answer->answer(merge(std::move(all)));
      };
  if (of.relay && nodes != std::vector<node_id>{of.node})
    return survey(of, part.later, same_line(nodes, relayed_line(part)), done);
  part.relayed = true;
  here(part, make_reply<table>([self = of.node, done, answer](result<table> x) {
         if (x)
           done({{self, *std::move(x)}});
         else
           answer->answer(x.error());
       }));
}

void allow_other_nodes(shell_command& x, const node_parts& of,
                       bool facts_as_row) {
  x.options.push_back(node_option);
  x.run = [local = x, of, facts_as_row](request asked,
                                        const reply_ptr<table>& answer) {
    if (asked.relayed || !asked.options.contains("node"))
      return local.run(asked, answer);
    // Only the merged table has this column.
    if (asked.sort == "node")
      asked.options.erase("sort");
    const auto nodes = selected_nodes(of, asked);
    const auto operates = local.operates(asked);
    if (asked.options.at("node") != "all") {
      if (operates && !nodes.empty() && nodes[0] != of.node)
        return operate_on(of, nodes[0], asked, answer);
      return gather(of, std::move(asked), local.run, response_of_node, answer);
    }
    if (operates)
      return answer->answer(ended(
        outcome::usage, "an admin command runs on one node. Use --node ID."));
    const auto merge = [facts_as_row](std::vector<node_answer> all) {
      return merged_nodes(std::move(all), facts_as_row);
    };
    gather(of, std::move(asked), local.run, merge, answer);
  };
}

} // namespace jindou::actors::inspection
