// The `recent` command, which lists the last warnings or admin actions.

#include "actors/inspection/history/dated_page.hpp"
#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/history/recent_log.hpp"
#include "actors/inspection/port/node_scope.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

table recent_rows(const node_parts& of, bool actions) {
  table res;
  res.columns = {{"node", kind::number},
                 {"at", kind::time},
                 {"no", kind::number},
                 {"level"},
                 {"event"},
                 {"who"},
                 {"text"}};
  const auto node = std::to_string(of.node);
  if (!actions) {
    for (const auto& x : recent_warnings())
      res.rows.push_back({node, std::to_string(x.at_ms), std::to_string(x.no),
                          x.level, x.event, "", x.text});
  } else if (of.actions) {
    for (const auto& x : of.actions->list())
      res.rows.push_back({node, std::to_string(x.at_ms), std::to_string(x.no),
                          "info", x.event, x.who, x.text});
  }
  return res;
}

} // namespace

void add_recent_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "recent";
  x.usage = "warnings|actions";
  x.sentence = "List the last warnings or admin actions of all nodes";
  x.example = "recent warnings";
  x.forms = {{"warnings", "List the last warnings and errors of all nodes",
              "recent warnings"},
             {"actions", "List the last admin actions on all nodes",
              "recent actions --limit 50"}};
  x.arguments_min = x.arguments_max = 1;
  x.options = {dated_after_option, node_option};
  x.complete = first_words_of(x.forms);
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    const auto actions = asked.arguments[0] == "actions";
    if (!actions && asked.arguments[0] != "warnings")
      return answer->answer(
        ended(outcome::usage, "usage: recent warnings|actions"));
    answer_dated_page(
      of, asked, [&] { return recent_rows(of, actions); }, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
