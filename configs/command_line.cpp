#include "configs/command_line.hpp"

#include "configs/log_format.hpp"
#include "configs/manual.hpp"
#include "configs/option_table.hpp"
#include "configs/strict_load.hpp"
#include "configs/value.hpp"
#include "configs/wk_yaml.hpp"
#include "messages/basics/channel_id.hpp"

#include <cstdio>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace jindou::configs {

namespace {

ending wrong_usage(const std::string& text) {
  return {exit_usage, "jindou-node: " + text + "\ntry: jindou-node --help\n"};
}

std::string unknown_argument(std::string_view name) {
  auto text = "unknown option --" + std::string{name.substr(0, 60)};
  if (auto near = nearest_name(name); !near.empty())
    text += ", did you mean --" + near + "?";
  return text;
}

constexpr std::pair<const char*, std::string maintenance_options::*>
  verbs_with_directory[]{{"backup-to", &maintenance_options::backup_to},
                         {"restore-from", &maintenance_options::restore_from},
                         {"check-store", &maintenance_options::check_store},
                         {"export", &maintenance_options::export_from}};

/// Returns the arguments that ask for something else than to serve.
std::vector<std::string> verbs_of(const maintenance_options& x) {
  std::vector<std::string> res;
  for (auto [verb, place] : verbs_with_directory)
    if (!(x.*place).empty())
      res.push_back(std::string{"--"} + verb);
  if (x.shrink)
    res.emplace_back("--shrink");
  return res;
}

/// What the arguments ask for, before anything is read.
struct request {
  std::optional<std::string> file;
  std::string wk_yaml;
  bool check = false;
  bool dump = false;
  maintenance_options maintenance;
  /// Option and text, in the order given.
  std::vector<std::pair<const option*, std::string>> values;
};

/// Sorts the arguments; the first one that is wrong ends it.
class sorter {
public:
  /// Returns an ending if the program is done.
  std::optional<ending> take(std::string_view argument) {
    if (!pending_.empty())
      return take_value(std::exchange(pending_, {}), std::string{argument});
    if (argument.size() < 3 || argument.substr(0, 2) != "--")
      return take_short(argument);
    auto equals = argument.find('=');
    auto name
      = argument.substr(2, equals == argument.npos ? equals : equals - 2);
    if (equals == argument.npos)
      return take_flag(name);
    return take_value(name, std::string{argument.substr(equals + 1)});
  }

  /// Returns an ending if the last argument lacks its value.
  std::optional<ending> finish() {
    if (!pending_.empty())
      return needs_value(pending_);
    if (!asked.wk_yaml.empty()
        && (asked.file || !verbs_of(asked.maintenance).empty()))
      return wrong_usage(
        "--from-wk-yaml can be combined only with --SECTION.KEY=VALUE");
    if (asked.maintenance.alone && asked.maintenance.restore_from.empty())
      return wrong_usage("--alone requires --restore-from");
    if (seen_.contains("channel") && asked.maintenance.export_from.empty())
      return wrong_usage("--channel requires --export");
    if (auto all = verbs_of(asked.maintenance); all.size() > 1)
      return wrong_usage(all[0] + " and " + all[1]
                         + " cannot be used together");
    return std::nullopt;
  }

  request asked;

private:
  static ending needs_value(std::string_view name) {
    return wrong_usage("--" + std::string{name} + " needs a value: --"
                       + std::string{name} + "=VALUE");
  }

  /// Where the file or directory of a verb goes, if it is one.
  std::string* path_of(std::string_view name) {
    if (name == "from-wk-yaml")
      return &asked.wk_yaml;
    for (auto [verb, place] : verbs_with_directory)
      if (name == verb)
        return &(asked.maintenance.*place);
    return nullptr;
  }

  std::optional<ending> take_channel(std::string_view text) {
    auto key = parse_channel_name(text, channel_notation::type_first);
    if (!key)
      return wrong_usage("--channel needs TYPE/ID or ID/TYPE, such as 2/g1, "
                         "g1/2 or 1/ann@ben");
    asked.maintenance.channel = *std::move(key);
    return std::nullopt;
  }

  static std::optional<ending> take_short(std::string_view argument) {
    if (argument == "-h" || argument == "-?")
      return ending{exit_ok, help()};
    return wrong_usage("unexpected argument '"
                       + std::string{argument.substr(0, 60)} + "'");
  }

  std::optional<ending> take_flag(std::string_view name) {
    if (name == "help")
      return ending{exit_ok, help()};
    if (name == "version")
      return ending{exit_ok, version_text()};
    if (name == "manual")
      return ending{exit_ok, manual()};
    if (name == "check-config")
      asked.check = true;
    else if (name == "dump-config")
      asked.dump = true;
    else if (name == "shrink")
      asked.maintenance.shrink = true;
    else if (name == "alone")
      asked.maintenance.alone = true;
    else if (path_of(name) != nullptr || name == "channel")
      pending_ = name; // a blank instead of '=' will do
    else
      return take_switch(name);
    return std::nullopt;
  }

  /// `--demo.on` means `--demo.on=true`.
  std::optional<ending> take_switch(std::string_view name) {
    if (auto known = find_option(name)) {
      options scratch;
      if (std::holds_alternative<bool*>(known->place(scratch)))
        return take_value(name, "true");
    } else if (name != "config-file") {
      return wrong_usage(unknown_argument(name));
    }
    return needs_value(name);
  }

  std::optional<ending> take_value(std::string_view name, std::string text) {
    if (!seen_.insert(std::string{name}).second)
      return wrong_usage("--" + std::string{name} + " is given twice");
    if (name == "config-file") {
      asked.file = std::move(text);
      return std::nullopt;
    }
    if (name == "channel")
      return take_channel(text);
    if (auto place = path_of(name)) {
      if (text.empty() || text.starts_with("--"))
        return needs_value(name);
      *place = std::move(text);
      return std::nullopt;
    }
    auto known = find_option(name);
    if (known == nullptr)
      return wrong_usage(unknown_argument(name));
    asked.values.emplace_back(known, std::move(text));
    return std::nullopt;
  }

  std::set<std::string> seen_;
  std::string pending_;
};

std::string lines_of(const std::vector<config_error>& errors) {
  std::string out;
  for (auto& x : errors)
    out += to_string(x) + "\n";
  return out;
}

/// Says where the values came from that do not fit each other.
ending misfit(config_error found, const request& asked,
              const load_report& report) {
  for (auto& [known, text] : asked.values)
    if (full_name(*known) == found.key)
      return wrong_usage(found.text);
  if (asked.file)
    found.file = *asked.file;
  if (auto i = report.lines.find(found.key); i != report.lines.end())
    found.line = i->second;
  return {exit_config, to_string(found) + "\n"};
}

ending translated(const request& asked) {
  auto text = read_file(asked.wk_yaml);
  if (text)
    text = conf_of_wk_yaml(*text, asked.values);
  if (text)
    return {exit_ok, *std::move(text)};
  auto why = text.error();
  why.file = asked.wk_yaml;
  return {exit_config, to_string(why) + "\n"};
}

std::variant<options, ending> carry_out(const request& asked,
                                        const further_check& further) {
  options values;
  load_report report;
  if (asked.file)
    report = strict_load_file(*asked.file, values);
  if (!report.errors.empty())
    return ending{exit_config, lines_of(report.errors)};
  for (auto& [known, text] : asked.values)
    if (auto good = assign_text(*known, text, values); !good)
      return wrong_usage(good.error().text);
  if (auto good = validate(values); !good)
    return misfit(good.error(), asked, report);
  if (asked.dump)
    return ending{exit_ok, dump(values)};
  if (further && verbs_of(asked.maintenance).empty())
    if (auto good = further(values, asked.check); !good)
      return misfit(good.error(), asked, report);
  if (asked.check)
    return ending{exit_ok, asked.file.value_or("arguments") + ": good\n"};
  values.maintenance = asked.maintenance;
  return values;
}

} // namespace

std::variant<options, ending> parse(std::span<const std::string> arguments,
                                    const further_check& further) {
  sorter all;
  for (auto& x : arguments)
    if (auto done = all.take(x))
      return std::move(*done);
  if (auto done = all.finish())
    return std::move(*done);
  if (!all.asked.wk_yaml.empty())
    return translated(all.asked);
  return carry_out(all.asked, further);
}

std::variant<options, ending> parse(int argc, const char* const* argv,
                                    const further_check& further) {
  std::vector<std::string> arguments;
  for (int i = 1; i < argc; ++i)
    arguments.emplace_back(argv[i]);
  return parse(arguments, further);
}

int finish(const ending& x) {
  if (x.code == exit_ok)
    std::fputs(x.text.c_str(), stdout);
  else
    std::fputs(as_errors(x.text).c_str(), stderr);
  return x.code;
}

} // namespace jindou::configs
