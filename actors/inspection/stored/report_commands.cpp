#include "actors/inspection/shell_call.hpp"
#include "actors/inspection/stored/report_tables.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"

#include <algorithm>
#include <utility>

// The commands `reports`, `report` and `resolve`. They are the only ones that
// `moderate.secret` allows.

namespace jindou::actors::inspection {

namespace {

/// One page of `reports`. A command line has at most 64 words.
constexpr std::size_t resolved_ids_max = browsed_rows_usual;

std::string text_option(const request& asked, std::string_view name) {
  const auto found = asked.options.find(name);
  return found == asked.options.end() ? "" : found->second;
}

table no_such_report() {
  return ended(outcome::failed,
               "there is no such report. It may have expired. See `reports`.");
}

waiting<table> run_reports(shell_call& call) {
  const auto& asked = call.asked;
  const auto state = report_term<report_state>(
    report_state_names, asked.arguments.empty() ? "open" : asked.arguments[0]);
  if (!state)
    co_return ended(outcome::usage, "expected `open` or `closed`");
  const auto page
    = co_await list_reports(call, *state, text_option(asked, after_option.name),
                            std::min(asked.limit, reports_at_once_max));
  if (!page && page.error() == errc::invalid_argument)
    co_return ended(outcome::usage,
                    "--after must be the value `next` of the previous page");
  if (!page)
    co_return failed_read(page.error());
  auto res = reports_table(page->reports);
  add_next_fact(res, page->next);
  add_stale_fact(res, call.stale());
  co_return res;
}

waiting<table> run_report(shell_call& call) {
  const auto found = co_await read_report(
    call, call.of.config, call.asked.arguments[0], call.asked.who);
  if (!found)
    co_return found.error() == errc::not_found ? no_such_report()
                                               : failed_read(found.error());
  if (call.stale())
    co_return ended(outcome::failed, "the report is not shown, because another "
                                     "node may have erased its evidence");
  co_return report_table(*found, call.of.evidence_url);
}

waiting<table> run_resolve(shell_call& call) {
  const auto& words = call.asked.arguments;
  const auto actions = report_actions_in(words[0]);
  if (!actions)
    co_return ended(outcome::usage,
                    "expected `dismiss`, or any of `recall`, `mute`, `ban` and "
                    "`disband` with commas between them");
  if (call.of.receives_move())
    co_return ended(outcome::failed,
                    "this node only receives a move from WuKongIM v2");
  report_resolution wanted{{words.begin() + 1, words.end()},
                           *actions,
                           text_option(call.asked, "note")};
  const auto done
    = co_await resolve_reports(call, call.of.stats, std::move(wanted));
  if (done)
    co_return resolved_table(*done);
  if (done.error() == errc::not_found)
    co_return no_such_report();
  co_return ended(outcome::failed, "the reports may not be resolved ("
                                     + std::string{to_string(done.error())}
                                     + "). Run the command again.");
}

shell_command moderator_command(std::string_view name, role needs) {
  shell_command res;
  res.name = name;
  res.needs = needs;
  res.for_moderators = true;
  return res;
}

void add_resolve_command(registry& to, const node_parts& of) {
  auto x = moderator_command("resolve", role::operate);
  x.usage = "ACTIONS ID...";
  x.sentence = "Close reports. ACTIONS is dismiss, or any of "
               "recall,mute,ban,disband";
  x.example = "resolve recall,ban 5f0c2a9e7b1d4c38a6e0f3b2d9c8a714";
  x.arguments_min = 2;
  x.arguments_max = 1 + resolved_ids_max;
  x.options = {{"note", option::type::text, 0, report_note_bytes_max,
                "A note that is stored with the reports"}};
  x.run = as_call(of, run_resolve);
  to.add(std::move(x));
}

} // namespace

void add_report_commands(registry& to, const node_parts& of) {
  auto list = moderator_command("reports", role::look);
  list.usage = "[open|closed]";
  list.sentence = "List the reports of users, oldest first, without evidence";
  list.example = "reports open";
  list.arguments_max = 1;
  list.options = {after_option};
  list.limit = browsed_rows_usual;
  list.run = as_call(of, run_reports);
  to.add(std::move(list));
  auto one = moderator_command("report", role::moderate);
  one.usage = "ID";
  one.sentence = "Show a report with its evidence, and log the read";
  one.example = "report 5f0c2a9e7b1d4c38a6e0f3b2d9c8a714";
  one.arguments_min = one.arguments_max = 1;
  one.limit = rows_max;
  one.run = as_call(of, run_report);
  to.add(std::move(one));
  add_resolve_command(to, of);
}

} // namespace jindou::actors::inspection
