#include "actors/inspection/commands/node_commands.hpp"
#include "messages/system/numbers.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

using act = quarantine_order::act;

table list_of(const std::vector<quarantined_event>& events) {
  table res;
  res.columns
    = {{"no", kind::number},  {"at", kind::time}, {"actor"}, {"event"},
       {"size", kind::bytes}, {"reason"}};
  for (auto& x : events)
    res.rows.push_back({std::to_string(x.no), std::to_string(x.at_ms), x.actor,
                        std::string{to_string(x.event)},
                        std::to_string(x.body_bytes), x.reason});
  return res;
}

table one_of(const quarantined_event& x) {
  table res;
  res.facts = {{"no", std::to_string(x.no), kind::number},
               {"at", std::to_string(x.at_ms), kind::time},
               {"actor", x.actor},
               {"event", std::string{to_string(x.event)}},
               {"size", std::to_string(x.body_bytes), kind::bytes},
               {"reason", x.reason}};
  return res;
}

/// Builds the response of the `quarantine` command from the stored events whose
/// handlers failed. `verb` is `ls`, `show` or `drop`. `which` is an event
/// number, `all` or empty.
table response_table(const std::string& verb, const std::string& which,
                     const std::vector<quarantined_event>& events) {
  if (events.empty() && verb != "ls" && which != "all")
    return ended(outcome::failed, "there is no event " + which);
  if (verb == "show")
    return one_of(events.front());
  auto res = list_of(events);
  if (events.empty())
    res.notes.emplace_back("There are no quarantined events.");
  else if (verb == "drop")
    res.notes.emplace_back("dropped");
  return res;
}

void run(const node_parts& of, const request& r,
         const reply_ptr<table>& answer) {
  auto verb = r.arguments[0];
  auto which = r.arguments.size() > 1 ? r.arguments[1] : std::string{};
  const auto no = parse_number<std::int64_t>(which).value_or(0);
  const auto number = no > 0;
  auto good = verb == "ls"     ? which.empty()
              : verb == "show" ? number
                               : verb == "drop" && (number || which == "all");
  if (!good)
    return answer->answer(
      ended(outcome::usage, "usage: quarantine ls|show NO|drop NO|drop all. "
                            "Run `quarantine ls` to see the event numbers."));
  quarantine_order query;
  query.what = verb == "drop" ? act::drop : act::list;
  query.no = no;
  query.answer = make_reply<std::vector<quarantined_event>>(
    [=](const result<std::vector<quarantined_event>>& x) {
      answer->answer(
        x ? response_table(verb, which, *x)
          : ended(outcome::failed, "the store returned an error: "
                                     + std::string{to_string(x.error())}));
    });
  of.quarantine(std::make_shared<const quarantine_order>(std::move(query)));
}

} // namespace

void add_quarantine_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "quarantine";
  x.admin_arguments = {"drop"};
  x.usage = "ls|show NO|drop NO|drop all";
  x.sentence = "List, show or delete the events that were quarantined after "
               "two failures";
  x.example = "quarantine ls";
  x.arguments_min = 1;
  x.arguments_max = 2;
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    run(of, r, answer);
  };
  x.complete = [](std::string_view begin, std::size_t) {
    std::vector<std::string> res{"ls", "show", "drop"};
    std::erase_if(res, [&](auto& word) { return !word.starts_with(begin); });
    return res;
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
