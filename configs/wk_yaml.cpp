#include "configs/wk_yaml.hpp"

#include "configs/option_table.hpp"
#include "configs/scalar.hpp"
#include "configs/value.hpp"
#include "configs/wk_settings.hpp"
#include "messages/basics/visible_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <utility>

namespace jindou::configs {

namespace {

// -- values -------------------------------------------------------------------

/// Converts a listen address of v2 to `ip:port`. For example, `tcp://:5100`
/// becomes `0.0.0.0:5100`.
std::string wk_address(std::string x) {
  if (auto scheme = x.find("://"); scheme != std::string::npos)
    x.erase(0, scheme + 3);
  if (x.starts_with("localhost:"))
    x.replace(0, x.find(':'), "127.0.0.1");
  return x.starts_with(':') ? "0.0.0.0" + x : x;
}

/// Converts a Go duration, such as `1m30s` or `1.5h`, to milliseconds with a
/// unit. Returns any other text unchanged, so that the option's own parser
/// accepts or rejects it.
std::string wk_time(std::string x) {
  double ns = 0;
  for (std::string_view left{x}; !left.empty();) {
    double count = 0;
    auto read = std::from_chars(left.data(), left.data() + left.size(), count);
    left.remove_prefix(static_cast<std::size_t>(read.ptr - left.data()));
    auto name = left.substr(0, left.find_first_of("0123456789."));
    auto unit = parse_time("1" + std::string{name});
    // This comparison is also false for NaN.
    auto sane = count >= 0 && count < 1e9;
    if (read.ec != std::errc{} || !unit || !sane)
      return x;
    ns += count * static_cast<double>(*unit);
    left.remove_prefix(name.size());
  }
  return std::to_string(static_cast<std::int64_t>(std::min(ns / 1e6, 1e18)))
         + "ms";
}

std::string wk_level(std::string x) {
  constexpr std::array names{"debug", "info", "warn", "error"};
  if (x.size() != 1 || x[0] < '1' || x[0] > '4')
    return x;
  return names.at(static_cast<std::size_t>(x[0] - '1'));
}

std::string wk_log_file(std::string x) {
  return std::move(x) + "/jindou.log";
}

// -- keys ---------------------------------------------------------------------

struct wk_counterpart {
  std::string_view key;
  std::string_view option;
  std::string (*convert)(std::string) = nullptr;
  /// The default value in v2, if it differs from jindou's default.
  std::string_view otherwise = {};
};

constexpr wk_counterpart wk_counterparts[]{
  {"cluster.nodeId", "node.id", nullptr, "1001"},
  {"addr", "gateway.tcp-addr", wk_address, ":5100"},
  {"wsAddr", "gateway.ws-addr", wk_address, ":5200"},
  {"wssAddr", "gateway.wss-addr", wk_address},
  {"wssConfig.certFile", "gateway.tls-cert-file"},
  {"wssConfig.keyFile", "gateway.tls-key-file"},
  {"disableJSONRPC", "gateway.disable-json-rpc"},
  {"connIdleTime", "gateway.conn-idle-time", wk_time},
  {"external.ip", "gateway.external-ip"},
  {"external.tcpAddr", "gateway.external-tcp-addr"},
  {"external.wsAddr", "gateway.external-ws-addr"},
  {"external.wssAddr", "gateway.external-wss-addr"},
  {"intranet.tcpAddr", "gateway.intranet-tcp-addr"},
  {"httpAddr", "http.addr", wk_address, ":5001"},
  {"managerUID", "http.manager-uid"},
  {"manager.addr", "monitor.addr", wk_address},
  {"tokenAuthOn", "auth.token-auth-on", nullptr, "false"},
  {"disableEncryption", "auth.disable-encryption"},
  {"whitelistOffOfPerson", "auth.whitelist-off-of-person"},
  {"customerService.visitorsSuffix", "auth.visitors-suffix"},
  {"channel.subscriberCompressOfCount", "channel.subscriber-compress-of-count"},
  {"conversation.userMaxCount", "conversation.user-max-count"},
  {"messageRetry.interval", "message-retry.interval", wk_time},
  {"messageRetry.scanInterval", "message-retry.scan-interval", wk_time},
  {"messageRetry.maxCount", "message-retry.max-count"},
  {"webhook.httpAddr", "webhook.http-addr"},
  {"agent.webhook.httpAddr", "webhook.agent-http-addr"},
  {"webhook.focusEvents", "webhook.focus-events"},
  {"webhook.msgNotifyEventPushInterval",
   "webhook.msg-notify-event-push-interval", wk_time},
  {"webhook.msgNotifyEventCountPerPush",
   "webhook.msg-notify-event-count-per-push"},
  {"datasource.addr", "datasource.addr"},
  {"logger.level", "log.level", wk_level},
  {"logger.dir", "log.file", wk_log_file},
  {"demo.on", "demo.on"},
};

/// Remarks on settings of v2 that have no matching option. Each row holds key
/// prefixes, separated by spaces, and the remark for those keys. The first
/// matching row is used.
constexpr std::pair<std::string_view, std::string_view> wk_remarks[]{
  {"managertoken", "TO DO: write the token to the file manager.token in "
                   "node.data-dir, with mode 600"},
  {"rootdir datadir", "set node.data-dir to a new directory, and import the "
                      "data with jindou-move"},
  {"webhook.grpcaddr",
   "TO DO: jindou has no gRPC webhooks. Set webhook.http-addr"},
  {"external.autoget",
   "jindou does not look up its public address. Set gateway.external-ip"},
  {"cluster.initnodes cluster.seed",
   "TO DO: this file runs a single node. For a cluster, set cluster.members"},
  {"cluster.",
   "a cluster needs only cluster.id, cluster.members and certificates"},
  {"plugin.", "jindou has no plugins"},
  {"channel.onlinecmd", "this channel id is always systemcmdonline"},
  {"webhook.msgnotifyeventretry", "msg.notify is retried until the back end "
                                  "accepts it. See webhook.refusals-max"},
  {"auth. jwt. manager.on external.manageraddr external.apiurl",
   "there is no web console. Use jindou-shell"},
  {"demo.addr", "the demo page is at /demo on http.addr"},
  {"conversation.", "jindou stores conversations together with their messages"},
  {"disablecmdmessagesync", "command messages can always be fetched"},
  {"customerservice.visitorson",
   "v2 accepts visitors regardless of this setting. See auth.visitors-on"},
  {"logger. trace.", "see log.format and /metrics"},
  {"oldv1api migrate", "migrate the data of v1 to v2 first"},
  {"mode ginmode stress pprofon deadlockcheck violent tag. db. eventpoolsize "
   "timingwheel handlepoolsize deliver gopool. reactor. corereactor. "
   "streamcache. tmpchannel. channel.c usermsgqueue messageretry.worker "
   "datasource.channel agent.webhook.max",
   "not needed"},
};

std::string_view wk_remark_on(std::string_view key) {
  for (auto [words, remark] : wk_remarks)
    while (!words.empty()) {
      auto word = words.substr(0, words.find(' '));
      if (key.starts_with(word))
        return remark;
      words.remove_prefix(std::min(word.size() + 1, words.size()));
    }
  return "TO DO: not known as a setting of v2.2.5. Check its spelling and "
         "indentation";
}

// -- the file -----------------------------------------------------------------

/// Converts the settings of v2 to options. The settings that remain in `left_`
/// at the end have no matching option.
class wk_translation {
public:
  explicit wk_translation(wk_settings given) : left_(std::move(given)) {
    if (says("stress", true))
      left_["tokenauthon"] = {"stress", "false"};
    if (says("manager.on", false))
      left_.erase("manager.addr");
    values_.http.manager_token_on = left_.contains("managertoken");
    sources_["http.manager-token-on"]
      = values_.http.manager_token_on ? "managerToken"
                                      : "no managerToken, so anyone who can "
                                        "reach http.addr has full access";
  }

  result<void, config_error> take(const wk_counterpart& x) {
    auto& to = *find_option(x.option);
    wk_setting from{"default of " + std::string{x.key},
                    std::string{x.otherwise}};
    auto given = left_.extract(lower_case(x.key));
    auto is_switch = std::holds_alternative<bool*>(to.place(values_));
    // In v2, a number or duration of zero selects the default.
    if (given && (is_switch || parse_time(given.mapped().text) != 0))
      from = given.mapped();
    if (from.text.empty())
      return {};
    if (x.convert != nullptr)
      from.text = x.convert(from.text);
    return put(to, from);
  }

  result<void, config_error> put(const option& to, const wk_setting& from) {
    sources_[full_name(to)] = from.key;
    auto done = assign_text(to, from.text, values_);
    if (done)
      return {};
    return config_error{.line = from.line,
                        .text = from.key + ": " + done.error().text};
  }

  std::string text() const {
    std::string out
      = "; Converted from a wk.yaml. If you gave v2 settings through WK_ "
        "environment\n; variables, add them by hand.\n";
    if (auto fits = validate(values_); !fits)
      out += "; TO DO: " + visible(fits.error().text) + "\n";
    std::string_view open;
    for (auto& x : option_table()) {
      auto from = sources_.find(full_name(x));
      if (from == sources_.end())
        continue;
      if (std::exchange(open, x.section) != x.section)
        out += "\n[" + std::string{open} + "]\n";
      out += "; " + from->second + "\n" + std::string{x.name} + " = "
             + render(x, values_) + "\n";
    }
    if (!left_.empty())
      out += "\n; These settings of v2 have no matching option in jindou:\n";
    for (auto& [key, x] : left_)
      out += "; " + visible(x.key.substr(0, 200)) + ": "
             + std::string{wk_remark_on(key)} + "\n";
    return out;
  }

private:
  bool says(const std::string& key, bool value) const {
    return left_.contains(key) && parse_bool(left_.at(key).text) == value;
  }

  wk_settings left_;
  options values_;
  /// Maps the full name of each option to the origin of its value, which is
  /// printed as a comment above the option.
  std::map<std::string, std::string> sources_;
};

} // namespace

result<std::string, config_error> conf_of_wk_yaml(
  std::string_view text,
  const std::vector<std::pair<const option*, std::string>>& more) {
  auto given = read_wk_settings(text);
  if (!given)
    return given.error();
  wk_translation all{*std::move(given)};
  for (auto& x : wk_counterparts)
    if (auto done = all.take(x); !done)
      return done.error();
  for (auto& [to, value] : more)
    if (auto done = all.put(*to, {"command line", value}); !done)
      return done.error();
  return all.text();
}

} // namespace jindou::configs
