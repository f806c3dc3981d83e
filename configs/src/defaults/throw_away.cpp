#include "configs/src/defaults/throw_away.hpp"

#include "configs/src/parsers/address.hpp"
#include "configs/src/parsers/public_url.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace jindou::configs {

namespace {

constexpr auto throw_away_flag = "throw-away";

constexpr std::pair<const char*, const char*> throw_away_defaults[]{
  {"gateway.tcp-addr", "127.0.0.1:0"},
  {"gateway.ws-addr", "127.0.0.1:0"},
  {"http.addr", "127.0.0.1:0"},
  {"inspection.addr", "127.0.0.1:0"},
  {"monitor.addr", "127.0.0.1:0"},
  // The data is worth no disk space.
  {"backup.dir", ""},
  {"storage.free-bytes-min", "0"},
  {"storage.reserve-bytes", "0"},
  // Tests are quicker than people.
  {"client-api.calls-per-second", "0"},
  {"files.daily-bytes-max", "0"},
  {"files.daily-uploads-max", "0"},
  {"jwt.failures-per-minute", "0"},
  {"moderation.user-connections-max", "0"},
  {"rates.new-contacts-per-day", "0"},
  {"rates.user-per-second", "0"},
  {"webhook.msg-notify-event-push-interval", "10ms"},
  // A successful start prints no warning, also with a low `ulimit -n`.
  {"gateway.connections-max", "1000"},
  {"log.level", "warn"},
};

/// The only texts that a file can set. Any other one can name a folder, a
/// server or a secret, so a new option is safe without a change here.
constexpr std::string_view rule_texts[]{
  "auth.client-commands",
  "auth.visitors-suffix",
  "client-api.history",
  "client-api.tenant-separator",
  "http.manager-uid",
  "log.format",
  "log.level",
  "log.levels.actors",
  "log.levels.cluster",
  "log.levels.node",
  "log.levels.storage",
  "moderation.channel-types",
  "moderation.reserved-types",
  "rates.exempt-uids",
  "search.keys",
  "webhook.focus-events",
};

/// The numbers and switches that need an ignored text, or that suit only the
/// machine and the data of the real node.
constexpr std::string_view real_node_settings[]{
  "client-api.tls-on",      "console.on",
  "jwt.iat-backdate",       "node.receive-move",
  "storage.free-bytes-min", "storage.reserve-bytes",
};

bool is_rule_option(const std::string& key, const field& place) {
  return std::holds_alternative<std::string*>(place)
           ? std::ranges::count(rule_texts, key) != 0
           : std::ranges::count(real_node_settings, key) == 0;
}

void assign_throw_away(configuration& x, const char* key, std::string text) {
  const assignment one{
    find_option(key), std::move(text), {origin::kind::flag, throw_away_flag}};
  x.apply({&one, 1});
}

void default_throw_away(configuration& x, const char* key, std::string text) {
  if (!x.is_given(key))
    assign_throw_away(x, key, std::move(text));
}

config_error unfit_for_throw_away(std::string key, const char* text) {
  auto whole = key + ' ' + text + " with --throw-away";
  return {.key = std::move(key), .text = std::move(whole)};
}

} // namespace

void keep_only_rules(configuration& x) {
  option_values plain;
  std::string ignored;
  for (const auto& one : option_table()) {
    const auto key = full_name(one);
    const auto place = one.place(x.values);
    if (is_rule_option(key, place))
      continue;
    x.origins.erase(key);
    const auto reset = [&]<class Value>(Value* to) {
      const auto& usual = *std::get<Value*>(one.place(plain));
      return std::exchange(*to, usual) != usual;
    };
    if (std::visit(reset, place))
      ignored += (ignored.empty() ? "" : ", ") + key;
  }
  if (!ignored.empty())
    x.values.warnings.push_back(
      "--throw-away ignores these options of the file, because they can belong "
      "to a real node: "
      + ignored + ". Give those that your tests need as flags");
}

void apply_throw_away_defaults(configuration& x, const throw_away_place& at) {
  x.values.is_throw_away = true;
  for (const auto& [key, text] : throw_away_defaults)
    default_throw_away(x, key, text);
  default_throw_away(x, "node.data-dir", at.data_dir);
  default_throw_away(x, "webhook.secret-file",
                     x.values.node.data_dir + "/webhook.secret");
  auto listener = "127.0.0.1:" + std::to_string(at.client_port);
  const auto& api = x.values.client_api;
  if (api.addr == "127.0.0.1:0")
    assign_throw_away(x, "client-api.addr", listener);
  default_throw_away(x, "client-api.addr", listener);
  // `validate` and `check_throw_away` report any other address by its own name.
  if (const auto own = parse_address(api.addr);
      own && own->port != 0 && is_loopback(*own))
    listener = to_string(*own);
  default_throw_away(x, "node.public-url",
                     (api.tls_on ? "https://" : "http://") + listener);
}

bool is_throw_away_default(const configuration& x, const std::string& key) {
  const auto i = x.origins.find(key);
  return i != x.origins.end() && i->second.is == origin::kind::flag
         && i->second.name == throw_away_flag;
}

result<void, config_error> check_throw_away(const options& x) {
  if (!x.cluster.members.empty())
    return unfit_for_throw_away("cluster.members", "must be empty");
  const auto needed = addresses_to_listen_at(x);
  std::vector all(needed.begin(), needed.end());
  all.emplace_back("inspection.addr", x.inspection.addr);
  for (const auto& [key, text] : all)
    if (const auto one = parse_address(text); one && !is_loopback(*one))
      return unfit_for_throw_away(std::string{key},
                                  "must be a loopback address");
  if (const auto api = parse_address(x.client_api.addr); !api || api->port == 0)
    return unfit_for_throw_away("client-api.addr", "must have a port");
  if (const auto url = parse_public_url(x.node.public_url);
      !url || !url->is_local())
    return unfit_for_throw_away("node.public-url",
                                "must name localhost or a loopback address");
  return {};
}

} // namespace jindou::configs
