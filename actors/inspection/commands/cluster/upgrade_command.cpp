// The commands `upgrade status` and `upgrade finalize`.

#include "actors/inspection/alerts/cluster/upgrade_state.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

table status_table(const raft_snapshot& cluster) {
  auto now = upgrade_state_of(cluster);
  table res;
  res.facts
    = {{"level", now.level == 0 ? "" : std::to_string(now.level), kind::number},
       {"newest_level", std::to_string(newest_feature_level), kind::number},
       {"finalized", yes_or_no(now.finalized)},
       {"next", now.next + "."},
       {"step", std::string{now.step}},
       {"step_node", now.step_node == 0 ? "" : std::to_string(now.step_node),
        kind::number}};
  res.columns = {{"node", kind::number}, {"upgraded"}, {"alive"}};
  res.rows.reserve(cluster.members.size());
  for (const auto& x : cluster.members)
    res.rows.push_back({std::to_string(x.listed.node()),
                        yes_or_no(x.is_upgraded()), yes_or_no(x.alive)});
  return res;
}

/// Waits until all groups have the newest level. `note` is for the response.
response_poll wait_for_level(const node_parts& of, std::string note) {
  return [raft = of.raft,
          note = std::move(note)](bool last) -> std::optional<table> {
    auto cluster = raft();
    if (upgrade_state_of(*cluster).finalized) {
      auto res = status_table(*cluster);
      res.notes = {note};
      return res;
    }
    if (!last)
      return std::nullopt;
    return ended(outcome::failed,
                 "finalizing has started, but some Raft groups do not have the "
                 "new level yet. It continues in the background. Run `upgrade "
                 "status` to follow it.");
  };
}

response_poll finalize(const node_parts& of, node_id without) {
  auto cluster = of.raft();
  std::string note = "The upgrade is finalized.";
  if (!cluster->awaits_finalize()) {
    if (without != 0)
      note += " --without had no effect, because finalizing had already "
              "started.";
    return wait_for_level(of, std::move(note));
  }
  note += " No node can go back to the previous release.";
  if (without != 0)
    note += std::string{" To bring the missing node back, "}
            + (cluster->list ? "start it with the new program, or " : "")
            + "run `member replace " + std::to_string(without) + "`.";
  return change_members(of, {member_request::what::finalize, without},
                        wait_for_level(of, std::move(note)));
}

} // namespace

void add_upgrade_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "upgrade";
  x.admin_arguments = {"finalize", "finalise"};
  x.usage = "status|finalize [--without ID]";
  x.sentence = "Show or finalize a rolling upgrade";
  x.example = "upgrade status";
  x.forms = {{"status", "Show the feature level and the next upgrade step",
              "upgrade status"},
             {"finalize [--without ID]",
              "Enable the features of the new release. This cannot be undone",
              "upgrade finalize"}};
  x.arguments_max = 1;
  x.options = {{"without", option::type::number, 1, 1'023,
                "Finalize without this member, which is down"}};
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    auto verb = asked.arguments.empty() ? "status" : asked.arguments[0];
    auto without = static_cast<node_id>(asked.number("without", 0));
    if (verb == "finalize" || verb == "finalise")
      return respond_when(finalize(of, without), asked, answer);
    answer->answer(verb == "status" && without == 0
                     ? status_table(*of.raft())
                     : ended(outcome::usage,
                             "usage: upgrade status, or "
                             "upgrade finalize [--without ID]"));
  };
  x.complete = first_words_of(x.forms);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
