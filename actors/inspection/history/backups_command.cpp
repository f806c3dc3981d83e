// The `backups` command. It shows what the backup service has last seen on the
// disk, so it never waits for the disk.

#include "actors/inspection/alerts/cluster/cluster_copy.hpp"
#include "actors/inspection/figures.hpp"
#include "actors/inspection/history/dated_page.hpp"
#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/port/node_scope.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

table backup_status(const node_parts& of) {
  const auto x = of.backups();
  const auto given = of.config->backup;
  const auto* state = given.dir.empty() ? "off" : "ok";
  table res;
  res.columns = {{"node", kind::number},
                 {"state"},
                 {"time"},
                 {"keep", kind::number},
                 {"dir"},
                 {"age", kind::duration},
                 {"good", kind::number},
                 {"corrupt", kind::number},
                 {"last"},
                 {"progress", kind::percent},
                 {"problem"},
                 {"interval", kind::duration},
                 {"log_until", kind::time},
                 {"offsite"},
                 {"offsite_until", kind::time},
                 {"files_waiting", kind::number},
                 {"offsite_oldest", kind::time},
                 {"offsite_note"},
                 {"cluster_until", kind::time}};
  const auto time
    = [](std::uint64_t ms) { return ms == 0 ? "" : std::to_string(ms); };
  res.rows.push_back(
    {std::to_string(of.node), x.problem.empty() ? state : "problem", given.time,
     std::to_string(given.keep), given.dir,
     x.age_s < 0 ? "" : digits(std::chrono::seconds{x.age_s}),
     std::to_string(x.good), std::to_string(x.corrupt), std::string{x.last},
     x.last == "running" ? with_one_decimal(x.progress) : "", x.problem,
     digits(given.interval), time(x.log_until_ms), std::string{x.offsite.state},
     time(x.offsite.safe_until_ms()), std::to_string(x.offsite.files_waiting),
     time(x.offsite.oldest_ms), x.offsite_note,
     time(of.raft ? cluster_copy_of(*of.raft()).until_ms : 0)});
  return res;
}

table merged_backup_status(const std::vector<node_answer>& all) {
  auto res = merged_nodes(all, false);
  for (const auto& x : all)
    if (has_failed(x) && res.columns.size() > 1) {
      res.rows.push_back({std::to_string(x.node), "silent"});
      res.rows.back().resize(res.columns.size());
    }
  return res;
}

table stored_backups(const node_parts& of) {
  table res;
  res.columns = {{"node", kind::number},
                 {"at", kind::time},
                 {"state"},
                 {"size", kind::bytes},
                 {"path"}};
  for (const auto& x : of.backups().all)
    res.rows.push_back({std::to_string(of.node),
                        std::to_string(x.begun_s * 1'000), std::string{x.state},
                        std::to_string(x.bytes), x.path});
  return res;
}

/// It only begins the work. The status shows its progress.
table ask_of_offsite(const node_parts& of, const request& asked) {
  if (selected_nodes(of, asked) != std::vector{of.node}
      && asked.options.contains("node"))
    return ended(outcome::usage, "run this command on the node itself");
  if (of.config->backup.url.empty())
    return ended(outcome::failed, "this node has no backup.url");
  const auto is_base = asked.arguments[0] == "new-base";
  of.ask_offsite(is_base ? offsite_request::new_base : offsite_request::verify);
  return ended(outcome::ok, is_base
                              ? "The node uploads its newest scheduled backup."
                              : "The node reads the whole off-site copy back.");
}

void answer_backups(const node_parts& of, const request& asked,
                    const reply_ptr<table>& answer) {
  const auto verb = asked.arguments.empty() ? "status" : asked.arguments[0];
  const auto here = [&of](const request&, const reply_ptr<table>& to) {
    to->answer(backup_status(of));
  };
  if (verb == "list")
    answer_dated_page(of, asked, [&of] { return stored_backups(of); }, answer);
  else if (verb == "new-base" || verb == "verify")
    answer->answer(ask_of_offsite(of, asked));
  else if (verb != "status")
    answer->answer(
      ended(outcome::usage, "usage: backups [status|list|new-base|verify]"));
  else if (asked.relayed)
    here(asked, answer);
  else
    gather(of, asked, here, merged_backup_status, answer);
}

} // namespace

void add_backups_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "backups";
  x.usage = "[status|list|new-base|verify]";
  x.sentence = "Show the backups of all nodes";
  x.forms
    = {{"status", "Show each node's schedule, and up to when its data is safe",
        "backups"},
       {"list", "List the scheduled backups of all nodes", "backups list"},
       {"new-base", "Upload this node's newest backup to its off-site copy",
        "backups new-base"},
       {"verify", "Read this node's off-site copy back, and repair it",
        "backups verify"}};
  x.admin_arguments = {"new-base", "verify"};
  x.arguments_max = 1;
  x.options = {dated_after_option, node_option};
  x.complete = first_words_of(x.forms);
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    answer_backups(of, asked, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
