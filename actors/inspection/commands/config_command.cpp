#include "actors/inspection/commands/node_commands.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

/// Lists the options whose names start with `begin`. Options that differ from
/// their default come first.
table options_that_begin(const node_parts& of, const std::string& begin) {
  table res;
  res.columns = {{"option"}, {"value"}, {"default"}};
  auto all = of.options();
  std::stable_partition(all.begin(), all.end(),
                        [](auto& x) { return x.value != x.by_default; });
  std::size_t changed = 0;
  for (auto& x : all) {
    if (!x.name.starts_with(begin))
      continue;
    auto same = x.value == x.by_default;
    changed += same ? 0 : 1;
    res.rows.push_back({x.name, x.value, same ? "" : x.by_default});
  }
  if (res.rows.empty())
    return ended(outcome::failed, "no option begins with '" + begin + "'");
  res.notes.push_back(std::to_string(changed) + " of "
                      + std::to_string(res.rows.size())
                      + " options differ from the default.");
  return res;
}

} // namespace

void add_config_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "config";
  x.usage = "[SECTION|OPTION]";
  x.sentence = "List the current options, starting with those that differ from "
               "the default";
  x.example = "config gateway --limit 50";
  x.arguments_max = 1;
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    answer->answer(
      options_that_begin(of, r.arguments.empty() ? "" : r.arguments[0]));
  };
  x.complete = [of](std::string_view begin, std::size_t limit) {
    std::vector<std::string> res;
    for (auto& option : of.options())
      if (option.name.starts_with(begin) && res.size() < limit)
        res.push_back(option.name);
    return res;
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
