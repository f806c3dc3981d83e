#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/reports/inspection/report_tables.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/shell_call.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>
#include <vector>

// The commands `reports`, `report`, `resolve` and `dismiss`. Besides `unban`
// and `unmute`, they are the only ones that `moderate.secret` allows.

namespace jindou::actors::inspection {

namespace {

void add_copied_senders(const evidence_copy& x, std::set<channel_key>& to) {
  if (x.message)
    to.insert({channel_type::person, x.message->from_uid});
  for (const auto& one : x.earlier)
    to.insert({channel_type::person, one.from_uid});
}

std::vector<channel_key> named_in_reports(const std::vector<report>& all) {
  std::set<channel_key> res;
  for (const auto& x : all) {
    res.insert(x.target);
    res.insert(x.channel);
    res.insert({channel_type::person, x.reporter});
    if (!x.evidence)
      continue;
    add_copied_senders(*x.evidence, res);
    for (const auto& more : x.evidence->additions)
      add_copied_senders(more, res);
  }
  std::erase_if(res, [](const channel_key& x) { return x.id.empty(); });
  return {res.begin(), res.end()};
}

/// The view of a user also has a kept ban.
waiting<result<std::uint32_t>> read_target_flags(node_call& call,
                                                 channel_key x) {
  if (x.type == channel_type::person) {
    CO_TRY(user, co_await read_user(call, x.id, 0));
    co_return user.channel_flags;
  }
  CO_TRY(group, co_await fetch_view(call, x));
  co_return group.flags;
}

/// Reads the current names and flags for reports. It leaves out what it cannot
/// read, because the reports are useful without it.
waiting<report_context> read_report_context(shell_call& call,
                                            const std::vector<report>& all) {
  report_context res;
  for (const auto& x : all) {
    if (x.target.id.empty() || res.flags.contains(x.target))
      continue;
    if (const auto flags = co_await read_target_flags(call, x.target))
      res.flags[x.target] = *flags;
  }
  if (call.asked.as == role::look || !call.of.config->inspection.payloads_on)
    co_return res;
  const auto named = named_in_reports(all);
  const auto profiles = co_await read_profiles(call, named);
  for (std::size_t i = 0; profiles && i < named.size(); ++i)
    res.names[named[i]] = (*profiles)[i].name;
  co_return res;
}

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

/// Errors: what was expected.
result<report_selection, std::string> selection_asked(const request& asked) {
  const auto state = report_term<report_state>(
    report_state_names, asked.arguments.empty() ? "open" : asked.arguments[0]);
  if (!state)
    return std::string{"expected `open` or `closed`"};
  const auto order = text_option(asked, "order");
  const auto reason = text_option(asked, "reason");
  const auto subject = text_option(asked, "kind");
  const auto sorted = report_term<report_order>(report_order_names, order);
  report_selection res{*state,
                       sorted.value_or(report_order::oldest),
                       report_term<report_reason>(report_reason_names, reason),
                       report_term<report_kind>(report_kind_names, subject),
                       text_option(asked, "reporter"),
                       text_option(asked, "target")};
  if (!order.empty() && !sorted)
    return std::string{"--order must be `oldest` or `serious`"};
  if (!reason.empty() && !res.reason)
    return std::string{"--reason must be child_safety, violence, sexual, "
                       "harassment, spam, other or blocked"};
  if (!subject.empty() && !res.kind)
    return std::string{"--kind must be `message`, `user` or `group`"};
  return res;
}

waiting<table> run_reports(shell_call& call) {
  const auto& asked = call.asked;
  const auto by = selection_asked(asked);
  if (!by)
    co_return ended(outcome::usage, by.error());
  const auto page
    = co_await list_reports(call, *by, text_option(asked, after_option.name),
                            std::min(asked.limit, reports_at_once_max));
  if (!page && page.error() == errc::invalid_argument)
    co_return ended(outcome::usage,
                    "--after must be the value `next` of the previous page");
  if (!page)
    co_return failed_read(page.error());
  const auto now = co_await read_report_context(call, page->reports);
  auto res = reports_table(page->reports, now);
  if (page->total)
    res.facts = {{"matches", std::to_string(*page->total), kind::number},
                 {"partial", yes_or_no(page->is_partial)}};
  if (page->is_partial)
    res.notes.push_back("Only about the oldest "
                        + std::to_string(searched_reports_max)
                        + " reports were searched. Close some of them.");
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
  const std::vector<report> one{*found};
  const auto now = co_await read_report_context(call, one);
  co_return report_table(*found, call.of.evidence_url, now);
}

table unfinished_resolution(errc why) {
  return ended(outcome::failed, "the reports may not be resolved ("
                                  + std::string{to_string(why)}
                                  + "). Run the command again.");
}

/// Reads `ID` or `ID:FILING`. A malformed word stays an id, which no report
/// has.
void add_resolved_id(report_resolution& to, std::string word) {
  if (const auto colon = word.find(':'); colon != std::string::npos) {
    if (const auto filing
        = parse_number<std::uint32_t>(word.substr(colon + 1))) {
      word.resize(colon);
      to.read_filings[word] = *filing;
    }
  }
  to.ids.push_back(std::move(word));
}

table rejected_resolution(errc why) {
  if (why == errc::not_found)
    return no_such_report();
  if (why == errc::too_large)
    return ended(outcome::failed, std::string{no_room_for_note});
  if (why == errc::version_conflict)
    return ended(outcome::failed,
                 "nothing has changed, because a report has got more evidence. "
                 "Show its evidence again.");
  return unfinished_resolution(why);
}

waiting<table> run_resolve(shell_call& call) {
  const auto& words = call.asked.arguments;
  const auto actions = report_actions_in(words[0]);
  if (!actions)
    co_return ended(outcome::usage,
                    "expected `dismiss`, or any of `recall`, `purge`, `mute`, "
                    "`ban` and `disband` with commas between them");
  if (call.of.receives_move())
    co_return ended(outcome::failed,
                    "this node only receives a move from WuKongIM v2");
  const auto only = text_option(call.asked, "only");
  if (!only.empty() && only != "open")
    co_return ended(outcome::usage, "--only must be `open`");
  report_resolution wanted{{},
                           *actions,
                           text_option(call.asked, "note"),
                           call.asked.as == role::operate};
  wanted.is_only_for_open = !only.empty();
  for (const auto& word : std::span{words}.subspan(1))
    add_resolved_id(wanted, word);
  const auto done
    = co_await resolve_reports(call, call.of.stats, std::move(wanted));
  if (!done)
    co_return rejected_resolution(done.error());
  if (const auto x = resolved_action(*done, call.asked.who);
      x && call.of.actions)
    call.of.actions->add(*x);
  co_return resolved_table(*done);
}

waiting<table> run_dismiss(shell_call& call) {
  const std::string uid{read_uid(call.asked.arguments[0])};
  if (uid.empty())
    co_return ended(outcome::usage, "the uid must not be empty");
  if (call.of.receives_move())
    co_return ended(outcome::failed,
                    "this node only receives a move from WuKongIM v2");
  const auto done = co_await dismiss_reports_of(call, call.of.stats, uid);
  if (!done)
    co_return unfinished_resolution(done.error());
  table res;
  res.facts = {{"reporter", uid},
               {"dismissed", std::to_string(done->count), kind::number},
               {"more", yes_or_no(done->has_more)}};
  if (done->has_more)
    res.notes.emplace_back("More reports can be left. Run the command again.");
  co_return res;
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
  x.usage = "ACTIONS ID[:FILING]...";
  x.sentence = "Close reports. ACTIONS is dismiss, or any of "
               "recall,purge,mute,ban,disband. With the `filing` that `report` "
               "has shown, it fails if the report has newer evidence";
  x.example = "resolve recall,ban 5f0c2a9e7b1d4c38a6e0f3b2d9c8a714";
  x.arguments_min = 2;
  x.arguments_max = 1 + resolved_ids_max;
  x.options
    = {{"note", option::type::text, 0, report_note_bytes_max,
        "A note that is stored with the reports"},
       {"only", option::type::text, 1, 8,
        "`open`, to run no action for a report that is closed already"}};
  x.run = as_call(of, run_resolve);
  to.add(std::move(x));
}

void add_dismiss_command(registry& to, const node_parts& of) {
  auto x = moderator_command("dismiss", role::operate);
  x.usage = "REPORTER";
  x.sentence = "Close all open reports that a user has filed, without actions";
  x.example = "dismiss mallory";
  x.arguments_min = x.arguments_max = 1;
  x.run = as_call(of, run_dismiss);
  to.add(std::move(x));
}

std::vector<option> report_list_options() {
  constexpr auto text = option::type::text;
  constexpr auto most = static_cast<std::int64_t>(limits::name_bytes_max);
  return {
    after_option,
    {"order", text, 1, most, "`oldest`, or `serious` for the worst first"},
    {"reason", text, 1, most, "Only this reason, such as `spam`"},
    {"kind", text, 1, most, "Only reports of a `message`, `user` or `group`"},
    {"reporter", text, 1, most, "Only reports that this uid has filed"},
    {"target", text, 1, most, "Only reports about this uid or group id"}};
}

} // namespace

void add_report_commands(registry& to, const node_parts& of) {
  auto list = moderator_command("reports", role::look);
  list.usage = "[open|closed]";
  list.sentence = "List the reports of users, oldest first, without evidence";
  list.example = "reports open";
  list.arguments_max = 1;
  list.options = report_list_options();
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
  add_dismiss_command(to, of);
}

} // namespace jindou::actors::inspection
