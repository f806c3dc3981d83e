#include "configs/src/command_line.hpp"

#include "configs/src/input/sources.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/input/verbs.hpp"
#include "configs/src/logging/log_format.hpp"
#include "configs/src/parsers/scalar.hpp"
#include "configs/src/table/manual.hpp"
#include "configs/src/table/option_table.hpp"
#include "configs/src/wukongim/conversion.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/system/time.hpp"
#include "messages/text/visible_text.hpp"

#include <cstdio>
#include <optional>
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

/// What the arguments ask for, before anything is read.
struct request {
  sources from;
  std::string wk_yaml;
  bool check = false;
  bool dump = false;
  bool throw_away = false;
  maintenance_options maintenance;
  /// One of the flags of WuKongIM v2 that were given, or "".
  std::string v2_flag;
};

/// Sorts the arguments; the first one that is wrong ends it.
class sorter {
public:
  /// Returns an ending if the program is done.
  std::optional<ending> take(std::string_view argument) {
    if (!pending_.empty())
      return take_value(std::exchange(pending_, {}), std::string{argument});
    if (const auto verb = std::exchange(open_verb_, {});
        !verb.empty() && !argument.starts_with('-'))
      return take_value(verb, std::string{argument});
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
        && (asked.from.file || !verbs_of(asked.maintenance).empty()))
      return wrong_usage(
        "--from-wk-yaml can be combined only with --SECTION.KEY=VALUE");
    if (auto why = misfit_of_verbs(asked.maintenance); !why.empty())
      return wrong_usage(why);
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
    return name == "from-wk-yaml" ? &asked.wk_yaml
                                  : text_of_verb(asked.maintenance, name);
  }

  /// Takes one of the directories that follow `--compare-stores`.
  std::optional<ending> take_store(std::string dir) {
    if (dir.empty() || dir.starts_with("--"))
      return needs_value("compare-stores");
    asked.maintenance.compare_stores.push_back(std::move(dir));
    open_verb_ = "compare-stores";
    return std::nullopt;
  }

  std::optional<ending> take_channel(std::string_view text) {
    auto key = parse_channel_name(text, channel_notation::type_first);
    if (!key)
      return wrong_usage("--channel needs TYPE/ID or ID/TYPE, such as 2/g1, "
                         "g1/2 or 1/ann@ben");
    asked.maintenance.channel = *std::move(key);
    return std::nullopt;
  }

  std::optional<ending> take_moment(std::string_view text) {
    const auto ms = parse_moment(text);
    if (!ms)
      return wrong_usage("--restore-until: " + ms.error());
    asked.maintenance.restore_until_ms = *ms;
    return std::nullopt;
  }

  std::optional<ending> take_short(std::string_view argument) {
    if (argument == "-h" || argument == "-?")
      return ending{exit_ok, help()};
    // The message leaves out what follows '=', because it may be a secret.
    auto name = argument.substr(0, argument.find('='));
    if (name == "-config") { // as WuKongIM v3 spells it
      asked.from.v2.has_config_of_v3 = true;
      return take("-" + std::string{argument});
    }
    if (name != "-i" && name != "-d")
      return wrong_usage("unexpected argument '"
                         + std::string{name.substr(0, 60)} + "'");
    auto value = name == argument ? "true" : argument.substr(name.size() + 1);
    return take_boolean(name == "-i" ? "ignoreMissingConfig" : "daemon", value);
  }

  static bool is_boolean(std::string_view name) {
    return name == "wukongim" || name == "ignoreMissingConfig"
           || name == "noStdout" || name == "daemon";
  }

  std::optional<ending> take_boolean(std::string_view name,
                                     std::string_view text) {
    auto value = parse_bool(text);
    if (!value)
      return wrong_usage("--" + std::string{name} + " must be true or false");
    if (name == "daemon" && *value)
      return wrong_usage("--daemon is not supported. Run the node with systemd "
                         "or in a container");
    if (name == "ignoreMissingConfig")
      asked.from.v2.ignore_missing_config = *value;
    if (name == "wukongim")
      asked.from.wukongim = value;
    else
      asked.v2_flag = name;
    return std::nullopt;
  }

  static bool is_v2_string(std::string_view name) {
    return name == "config" || name == "mode";
  }

  std::optional<ending> take_v2_string(std::string_view name,
                                       std::string text) {
    if (text.starts_with("--"))
      return needs_value(name);
    if (name == "config")
      asked.from.v2.config = std::move(text);
    else
      asked.from.v2.mode = std::move(text);
    asked.v2_flag = name;
    return std::nullopt;
  }

  std::optional<ending> take_flag(std::string_view name) {
    if (name == "help")
      return ending{exit_ok, help()};
    if (name == "version")
      return ending{exit_ok, version_text()};
    if (name == "manual")
      return ending{exit_ok, manual()};
    if (is_boolean(name))
      return take_boolean(name, "true");
    if (name == "check-config")
      asked.check = true;
    else if (name == "dump-config")
      asked.dump = true;
    else if (name == "throw-away")
      asked.throw_away = true;
    else if (auto* is_given = switch_of_verb(asked.maintenance, name))
      *is_given = true;
    else if (source_of_verb(asked.maintenance, name) != nullptr)
      return take_value(open_verb_ = name, "");
    else if (path_of(name) != nullptr || name == "channel"
             || name == "compare-stores" || name == "restore-until"
             || is_v2_string(name))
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
    if (is_boolean(name))
      return take_boolean(name, text);
    if (is_v2_string(name))
      return take_v2_string(name, std::move(text));
    if (name == "config-file") {
      asked.from.file = std::move(text);
      return std::nullopt;
    }
    if (name == "channel")
      return take_channel(text);
    if (name == "compare-stores")
      return take_store(std::move(text));
    if (name == "restore-until")
      return take_moment(text);
    if (auto* source = source_of_verb(asked.maintenance, name)) {
      *source = std::move(text);
      return std::nullopt;
    }
    if (auto place = path_of(name)) {
      if (text.empty() || text.starts_with("--"))
        return needs_value(name);
      *place = std::move(text);
      return std::nullopt;
    }
    auto known = find_option(name);
    if (known == nullptr)
      return wrong_usage(unknown_argument(name));
    auto& flags = asked.from.flags;
    std::erase_if(flags, [known](const auto& x) { return x.to == known; });
    flags.push_back(
      {known, std::move(text), {origin::kind::flag, std::string{name}}});
    return std::nullopt;
  }

  /// It takes the next argument, unless that is a flag.
  std::string open_verb_;
  std::string pending_;
};

ending rejected(const std::vector<config_error>& errors) {
  if (errors.front().file.empty())
    return wrong_usage(errors.front().text);
  std::string out;
  for (auto& x : errors)
    out += to_string(x) + "\n";
  return {exit_config, out};
}

/// Says where the values came from that do not fit each other.
ending misfit(config_error found, const request& asked,
              const configuration& all) {
  if (auto i = all.origins.find(found.key); i != all.origins.end())
    return rejected({located(found, i->second)});
  found.file = config_file_of(asked.from).value_or("");
  return {exit_config, to_string(found) + "\n"};
}

ending v2_flag_without_mode(const std::string& name) {
  return wrong_usage(
    "--" + name + " is a flag of WuKongIM and requires --wukongim"
    + (name == "config" ? ". For a node.conf, use --config-file=FILE" : ""));
}

ending translated(const request& asked) {
  if (!asked.v2_flag.empty())
    return v2_flag_without_mode(asked.v2_flag);
  auto text = read_file(asked.wk_yaml);
  if (!text)
    return rejected({{.file = asked.wk_yaml, .text = text.error().text}});
  text = wk::converted(*text, asked.wk_yaml, asked.from);
  return text ? ending{exit_ok, *std::move(text)} : rejected({text.error()});
}

/// Returns an ending unless a node or a maintenance command is to run.
std::optional<ending> ending_for(const request& asked, const configuration& all,
                                 const further_check& further) {
  if (!all.errors.empty())
    return rejected(all.errors);
  if (!asked.v2_flag.empty() && all.values.wukongim.root_dir.empty())
    return v2_flag_without_mode(asked.v2_flag);
  if (auto good = validate(all.values); !good)
    return misfit(good.error(), asked, all);
  if (asked.throw_away)
    if (auto good = check_throw_away(all.values); !good)
      return misfit(good.error(), asked, all);
  if (asked.dump)
    return ending{exit_ok, dump(all.values, all.origins)};
  if (further && verbs_of(asked.maintenance).empty())
    if (auto good = further(all.values, asked.check); !good)
      return misfit(good.error(), asked, all);
  if (asked.check)
    return ending{exit_ok, config_file_of(asked.from).value_or("arguments")
                             + ": good\n"};
  return std::nullopt;
}

/// The environment can be that of a real node, with its data directory, its
/// bucket or its webhook. So a throw-away node ignores it.
std::optional<ending> prepare_throw_away(request& asked,
                                         const place_finder& find_place) {
  if (!find_place || asked.from.wukongim.value_or(false)
      || !asked.wk_yaml.empty() || !verbs_of(asked.maintenance).empty())
    return wrong_usage("--throw-away excludes --wukongim and the commands");
  asked.from.variables.clear();
  asked.from.throw_away = find_place();
  return std::nullopt;
}

std::variant<options, ending> carry_out(const request& asked,
                                        const further_check& further) {
  auto all = load(asked.from);
  if (auto done = ending_for(asked, all, further)) {
    done->warnings = std::move(all.values.warnings);
    return *std::move(done);
  }
  all.values.maintenance = asked.maintenance;
  for (const auto& x : all.origins)
    if (all.is_given(x.first))
      all.values.given.insert(x.first);
  return std::move(all.values);
}

} // namespace

std::variant<options, ending> parse(std::span<const std::string> arguments,
                                    const further_check& further,
                                    environment variables,
                                    const place_finder& find_place) {
  sorter all;
  all.asked.from.variables = std::move(variables);
  for (auto& x : arguments)
    if (auto done = all.take(x))
      return std::move(*done);
  if (auto done = all.finish())
    return std::move(*done);
  if (all.asked.throw_away)
    if (auto done = prepare_throw_away(all.asked, find_place))
      return std::move(*done);
  if (!all.asked.wk_yaml.empty())
    return translated(all.asked);
  return carry_out(all.asked, further);
}

std::variant<options, ending> parse(int argc, const char* const* argv,
                                    const further_check& further,
                                    const place_finder& find_place) {
  std::vector<std::string> arguments;
  for (int i = 1; i < argc; ++i)
    arguments.emplace_back(argv[i]);
  return parse(arguments, further, own_environment(), find_place);
}

int finish(const ending& x) {
  for (const auto& warning : x.warnings)
    std::fprintf(stderr, "warning: %s\n", visible(warning).c_str());
  if (x.code == exit_ok)
    std::fputs(x.text.c_str(), stdout);
  else
    std::fputs(as_errors(x.text).c_str(), stderr);
  return x.code;
}

} // namespace jindou::configs
