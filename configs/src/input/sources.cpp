#include "configs/src/input/sources.hpp"

#include "configs/src/defaults/public_defaults.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/parsers/scalar.hpp"
#include "configs/src/table/remembered.hpp"
#include "configs/src/table/value.hpp"
#include "configs/src/wukongim/mode.hpp"
#include "messages/dialects.hpp"

#include <filesystem>
#include <utility>

namespace jindou::configs {

namespace {

constexpr std::size_t warnings_max = 200;

/// `--dump-config` turns a line with a secret into a comment. A node that loads
/// such a file would otherwise run without its webhooks and not say so.
void warn_of_hidden_options(const std::string& path, configuration& to) {
  auto text = read_file(path);
  if (text && text->find("<hidden>") != std::string::npos)
    to.values.warnings.push_back(
      path
      + " has lines with <hidden>, which set nothing. Set these options again, "
        "and remove the lines");
}

void load_file(const std::string& path, configuration& to) {
  auto report = strict_load_file(path, to.values);
  if (report.errors.empty())
    warn_of_hidden_options(path, to);
  for (auto& x : report.errors) {
    if (x.file.empty())
      x.file = "--config-file";
    to.errors.push_back(std::move(x));
  }
  for (const auto& [key, line] : report.lines)
    to.origins[key] = {.is = origin::kind::file, .file = path, .line = line};
}

/// Returns the settings of WuKongIM, or nothing outside the compatibility mode.
std::optional<wk::translation> wukongim_settings(const sources& from,
                                                 configuration& to) {
  auto text = variable_value(from.variables, wukongim_variable);
  auto on = from.wukongim ? from.wukongim : parse_bool(text);
  if (!on && !text.empty())
    to.errors.push_back(
      {.file = wukongim_variable, .text = "must be true or false"});
  if (!on.value_or(false)) {
    to.values.warnings = wk::ignored_variable_warnings(from.variables);
    return std::nullopt;
  }
  auto found = wk::read_installation(from.v2, from.variables);
  if (found)
    return *std::move(found);
  to.errors.push_back(found.error());
  return std::nullopt;
}

surroundings surroundings_of(const sources& from) {
  std::error_code unknown;
  return {std::filesystem::current_path(unknown), from.file.has_value(),
          [](const std::string& path) {
            std::error_code unreadable;
            return std::filesystem::exists(path, unreadable);
          }};
}

/// Changes the default of `key` because of the option `cause`. If that follows
/// from `node.public-url`, a dump says the same of `key`.
void change_default(configuration& x, const std::string& key,
                    std::string_view text, const std::string& cause) {
  if (x.is_given(key))
    return;
  if (auto done = assign_text(*find_option(key), text, x.values); !done)
    x.errors.push_back(done.error());
  if (const auto i = x.origins.find(cause);
      i != x.origins.end() && i->second.is == origin::kind::public_url)
    x.origins[key] = i->second;
}

/// Changes the defaults that are unsafe with the client API or with JWT login.
void adjust_defaults_for_clients(configuration& x) {
  const auto has_client_api = !x.values.client_api.addr.empty();
  if (has_client_api)
    change_default(x, "auth.strict-payloads", "true", "client-api.addr");
  const auto* dialect_option
    = dialect_of(x.values) == dialect::v3 ? "node.v3-rules" : "node.v2-rules";
  if (has_rule(x.values, dialect_rule::visitors_need_no_token)
      && !has_client_api && !uses_jwt(x.values))
    change_default(x, "auth.visitors-on", "true", dialect_option);
  if (has_rule(x.values, dialect_rule::streams_have_no_timeout))
    change_default(x, "channel.stream-timeout", "0s", dialect_option);
  if (has_rule(x.values, dialect_rule::history_has_floor))
    change_default(x, "client-api.history", "since-join", dialect_option);
  if (has_rule(x.values, dialect_rule::channel_id_is_peer))
    change_default(x, "http.peer-channel-id", "true", dialect_option);
  if (x.values.client_api.closed_on)
    change_default(x, "auth.whitelist-off-of-person", "false",
                   "client-api.closed-on");
}

/// The defaults that `moderation.on` changes, each as its option and its value.
constexpr std::pair<const char*, const char*> moderation_defaults[]{
  {"auth.strict-payloads", "true"},
  {"moderation.channel-types", "1,2"},
  {"moderation.emoji-only", "true"},
  {"moderation.mention-all-members-max", "20"},
  {"moderation.payload-bytes-max", "65536"},
  {"moderation.reserved-types", "1000-2000"},
  {"moderation.shapes-on", "true"},
  {"moderation.user-connections-max", "20"},
  {"rates.new-contacts-per-day", "200"},
  {"rates.user-burst", "30"},
  {"rates.user-per-second", "5"},
};

/// Applies `moderation_defaults`. A dump sets every option, which would leave
/// the switch without effect and not say so.
void adjust_defaults_for_moderation(configuration& x) {
  if (!x.values.moderation.on)
    return;
  const option_values plain;
  std::string kept;
  for (const auto& [key, text] : moderation_defaults) {
    const auto& one = *find_option(key);
    change_default(x, key, text, "moderation.on");
    if (x.is_given(key) && !is_throw_away_default(x, key)
        && render(one, x.values) == render(one, plain))
      kept += (kept.empty() ? "" : ", ") + std::string{key};
  }
  if (!kept.empty())
    x.values.warnings.push_back(
      "moderation.on does not change these options, because they are set: "
      + kept + ". Remove a setting to get its stricter default");
}

/// Fills in the values that follow from other options.
void complete_defaults(configuration& x) {
  auto& values = x.values;
  // The other types take messages from strangers.
  if (values.client_api.closed_on && values.moderation.channel_types.empty())
    values.moderation.channel_types = "1,2";
  values.has_default_delete_url
    = !values.files.bucket_url.empty() && !x.is_given("files.delete-url");
  if (values.has_default_delete_url)
    values.files.delete_url = values.files.bucket_url;
}

} // namespace

std::optional<std::string> config_file_of(const sources& from) {
  auto path = variable_value(from.variables, config_file_variable);
  return from.file || path.empty() ? from.file : path;
}

configuration load(const sources& from) {
  configuration res;
  auto mode = wukongim_settings(from, res);
  if (mode)
    res.apply(mode->defaults);
  if (auto path = config_file_of(from))
    load_file(*path, res);
  if (from.throw_away)
    keep_only_rules(res);
  if (mode)
    res.apply(mode->given);
  res.apply(assignments_of(from.variables));
  res.apply(from.flags);
  if (from.throw_away)
    apply_throw_away_defaults(res, *from.throw_away);
  if (res.values.demo.signer_on && res.values.jwt.secret_file.empty())
    res.values.jwt.secret_file = secret_dir_of(res.values) + "/jwt.secret";
  apply_public_defaults(res, surroundings_of(from));
  auto& warnings = res.values.warnings;
  check_unknown_variables(from.variables, res);
  for (auto& x : quoted_variable_warnings(from.variables, mode.has_value()))
    warnings.push_back(std::move(x));
  if (mode)
    wk::complete_mode(*mode, res);
  adjust_defaults_for_clients(res);
  adjust_defaults_for_moderation(res);
  complete_defaults(res);
  res.values.config_file = config_file_of(from).value_or("");
  res.values.omitted = omitted_options(res);
  if (warnings.size() > warnings_max) {
    warnings.resize(warnings_max);
    warnings.emplace_back("further warnings are left out");
  }
  return res;
}

} // namespace jindou::configs
