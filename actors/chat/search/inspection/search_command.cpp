#include "actors/inspection/commands/node_commands.hpp"

namespace jindou::actors::inspection {

namespace {

table search_table(const search_status& x) {
  table res;
  const auto* state = x.complete ? "complete" : "incomplete";
  res.facts = {{"state", x.on ? state : "off"},
               {"lag", std::to_string(x.lag), kind::number},
               {"size", std::to_string(x.bytes), kind::bytes}};
  if (!x.on)
    res.notes.emplace_back("Set search.on to true to search messages.");
  else if (x.paused)
    res.notes.emplace_back("The index takes no new messages, because the disk "
                           "is nearly full.");
  else if (!x.complete)
    res.notes.emplace_back("Searches can miss messages. lag counts the log "
                           "entries that the index has not read yet.");
  return res;
}

} // namespace

void add_search_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "search";
  x.sentence = "Show whether the search index of the node is complete";
  x.run = [of](const request&, const reply_ptr<table>& answer) {
    answer->answer(search_table(of.search()));
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
