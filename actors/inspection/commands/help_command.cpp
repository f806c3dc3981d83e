#include "actors/inspection/commands/node_commands.hpp"

namespace jindou::actors::inspection {

namespace {

std::vector<std::string> row_of(std::string_view name, const command_form& x) {
  std::string line{name};
  if (!x.usage.empty())
    line += " " + std::string{x.usage};
  return {std::move(line), std::string{x.sentence}, std::string{x.example}};
}

table about_all(const std::vector<shell_command>& all) {
  table res;
  res.columns = {{"command"}, {"does"}, {"example"}};
  for (auto& x : all)
    for (auto& form : x.all_forms())
      res.rows.push_back(row_of(x.name, form));
  res.notes.emplace_back("Run `help COMMAND` for details. Every list accepts "
                         "--limit ROWS and --sort COLUMN.");
  return res;
}

table about(const shell_command& x) {
  table res;
  auto row = row_of(x.name, {x.usage, x.sentence, x.example});
  res.facts = {{"usage", row[0]}, {"does", row[1]}, {"example", row[2]}};
  std::string admin;
  for (auto word : x.admin_arguments)
    admin += (admin.empty() ? "`" : ", `") + std::string{word} + "`";
  if (x.for_moderators && x.needs != role::look)
    res.facts.push_back({"needs", "operate.secret or moderate.secret"});
  else if (x.needs == role::operate)
    res.facts.push_back({"needs", "operate.secret"});
  else if (!admin.empty())
    res.facts.push_back({"needs", "operate.secret for " + admin});
  res.columns = {{"option"}, {"does"}};
  for (auto& o : x.options)
    res.rows.push_back({"--" + std::string{o.name}, std::string{o.sentence}});
  for (auto& form : x.forms) {
    row = row_of(x.name, form);
    res.notes.push_back(row[0] + ": " + row[1] + ".");
  }
  return res;
}

} // namespace

void add_help_command(registry& to) {
  shell_command x;
  x.name = "help";
  x.usage = "[COMMAND]";
  x.sentence = "List all commands, or explain one command";
  x.example = "help log";
  x.arguments_max = 1;
  x.limit = rows_max;
  auto all = to.all();
  all.push_back(x);
  x.run = [all](const request& r, const reply_ptr<table>& answer) {
    if (r.arguments.empty())
      return answer->answer(about_all(all));
    for (auto& c : all)
      if (c.name == r.arguments[0])
        return answer->answer(about(c));
    answer->answer(ended(outcome::usage,
                         "there is no command '" + r.arguments[0].substr(0, 40)
                           + "'. Run `help` to list the commands."));
  };
  x.complete = [all](std::string_view begin, std::size_t) {
    std::vector<std::string> res;
    for (auto& c : all)
      if (c.name.starts_with(begin))
        res.emplace_back(c.name);
    return res;
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
