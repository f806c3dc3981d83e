#include "configs/src/wukongim/translation.hpp"

#include "configs/src/parsers/scalar.hpp"
#include "configs/src/wukongim/translator.hpp"
#include "configs/src/wukongim/values.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <utility>

namespace jindou::configs::wk {

namespace {

/// Converts `id@host` or `id@host:port` to an entry of `cluster.members`.
std::string member_entry(std::string x) {
  if (auto scheme = x.find("@tcp://"); scheme != x.npos)
    x.erase(scheme + 1, 6);
  return x.find(':') == x.npos ? x + ":11110" : x;
}

bool means_no(const std::string& text) {
  const auto word = lower_case(without_white_space(text));
  return word.empty() || word == "no" || word == "n" || word == "off";
}

/// True if a value comes from a wk.yaml, a `WK_` variable or a default of v2.
bool is_setting_of_v2(const origin& x) {
  return x.is == origin::kind::wukongim_default || x.name.starts_with("WK_")
         || (x.is == origin::kind::file && !x.name.empty());
}

class v2_translator : translator {
public:
  explicit v2_translator(settings all) {
    for (const auto& row : counterparts())
      if (auto x = all.extract(lower_case(row.key));
          x && normalise(row, x.mapped()))
        read_.emplace(row.key, std::move(x.mapped()));
    for (const auto& [key, x] : all)
      if (!x.text.empty())
        note_ignored(x, remark_on(key));
  }

  translation run() && {
    apply_switches();
    apply_retry_rule();
    apply_webhook_rules();
    apply_cluster_rules();
    add_default("node.v2-rules", "true");
    add_default("search.on", "true");
    // v2 has its demo page on by default, but its users cannot edit messages.
    add_default("demo.edits-on", "false");
    for (const auto& row : counterparts())
      write(row);
    if (const auto* token = find("managerToken"))
      res_.given.push_back(
        {find_option("http.manager-token-on"), "true", token->from});
    res_.root_dir = take("rootDir");
    res_.data_dir = take("dataDir");
    res_.seed = take("cluster.seed");
    return std::move(res_);
  }

private:
  // -- single values ----------------------------------------------------------

  /// Rewrites the text of `x` in the notation of options. Returns false if v2
  /// would use the default.
  bool normalise(const counterpart& row, setting& x) {
    if (row.is == type::boolean) {
      auto value = boolean_of(x);
      if (!value && row.key == "tokenAuthOn" && !means_no(x.text))
        res_.errors.push_back(
          located({.text = "v2 reads \"" + x.text.substr(0, 20)
                           + "\" as false, so any client could log in as any "
                             "user. Write true or false"},
                  x.from));
      else if (!value)
        warn(x, "is \"" + x.text.substr(0, 20)
                  + "\", which v2 reads as false, and so does jindou. Write "
                    "true or false");
      x.text = value.value_or(false) ? "true" : "false";
      return true;
    }
    if (without_white_space(x.text).empty())
      return false;
    if (row.is != type::list && x.is == setting::form::yaml_list) {
      warn(x, "has no effect: v2 does not accept a list here");
      return false;
    }
    if (row.is == type::number || row.is == type::duration)
      return normalise_number(row, x);
    x.text = without_white_space(x.text);
    return true;
  }

  bool normalise_number(const counterpart& row, setting& x) {
    auto is_time = row.is == type::duration;
    auto value = is_time ? duration_of(x.text) : number_of(x.text);
    if (!value)
      warn(x, "has no effect: v2 cannot read \"" + x.text.substr(0, 20)
                + "\" and uses the default, and so does jindou");
    if (value.value_or(0) == 0)
      return false;
    // With a negative time, v2 never closes an idle connection.
    if (row.key == "connIdleTime" && *value < 0)
      value = find_option(row.option)->max + 1;
    store_number(row, *value, x);
    return true;
  }

  // -- rules that involve several settings ------------------------------------

  void apply_switches() {
    if (says("stress", "true")) {
      if (says("tokenAuthOn", "true"))
        warn(*find("tokenAuthOn"),
             "has no effect: stress turns the check of tokens off, as in v2");
      read_["tokenAuthOn"] = {"false", find("stress")->from};
    }
    if (says("manager.on", "false")) {
      if (const auto* address = find("manager.addr"))
        no_effect(*address, "manager.on is false");
      read_["manager.addr"]
        = {option_values{}.monitor.addr, find("manager.on")->from};
    } else {
      add_default("console.remote-on", "true");
      if (const auto* ip = find("external.ip"))
        add_default("console.hosts", ip->text);
    }
  }

  /// v2 may scan less often than it retries, which jindou rejects.
  void apply_retry_rule() {
    const option_sections::message_retry usual;
    const auto* interval = find("messageRetry.interval");
    const auto* scan = find("messageRetry.scanInterval");
    auto most = interval != nullptr ? *parse_time(interval->text)
                                    : usual.interval.count();
    auto wanted
      = scan != nullptr ? *parse_time(scan->text) : usual.scan_interval.count();
    const auto* given = scan != nullptr ? scan : interval;
    if (given == nullptr || wanted <= most)
      return;
    if (scan != nullptr)
      warn(*scan, "is longer than messageRetry.interval, so jindou lowers it");
    read_["messageRetry.scanInterval"]
      = {std::to_string(most) + "ns", given->from};
  }

  void apply_webhook_rules() {
    if (const auto* http = find("webhook.httpAddr");
        http != nullptr && find("webhook.grpcAddr") != nullptr)
      no_effect(*http, "webhook.grpcAddr receives the events, as in v2");
    auto* focus = find("webhook.focusEvents");
    if (focus == nullptr)
      return;
    if (!keep_events(items_of(focus->text), *focus).empty())
      warn(*focus, "has an item that is not an event and has no effect. Write "
                   "msg.notify, msg.offline, user.onlinestatus, msg.edited or "
                   "msg.deleted, with spaces between them");
  }

  void apply_cluster_rules() {
    auto members = take_members();
    if (members.size() < 2) {
      if (auto address = take("cluster.addr"))
        no_effect(*address, "a single node has no cluster port");
      return;
    }
    add_default("cluster.id", "wukongim");
    // A cluster on loopback addresses needs neither a wildcard nor TLS.
    auto parsed = peer::parse_members(comma_list(members));
    if (!parsed || !std::ranges::all_of(*parsed, peer::is_loopback))
      add_default("cluster.listen-addr", "0.0.0.0:11110");
  }

  /// Rewrites `cluster.initNodes` as a list of members, and returns them.
  std::vector<std::string> take_members() {
    auto nodes = take("cluster.initNodes");
    if (!nodes)
      return {};
    auto res = items_of(nodes->text, ",");
    auto id_of = [](const std::string& x) {
      auto at = x.find('@');
      return at == x.npos ? std::nullopt : number_of(x.substr(0, at));
    };
    if (std::erase_if(res, [&](const auto& x) { return !id_of(x); }) > 0)
      warn(*nodes, "has an item that is not id@host and has no effect");
    // The first member bootstraps the cluster, so all nodes need the same
    // order. v2 does not.
    std::ranges::sort(res, {}, id_of);
    std::ranges::transform(res, res.begin(), member_entry);
    read_["cluster.initNodes"] = {comma_list(res), nodes->from};
    return res;
  }

  void note_ignored(const setting& x, std::string_view why) {
    if (why.empty())
      return warn(x, "has no effect: it is not a setting of v2.2.5. Check its "
                     "spelling and, in a file, its indentation");
    no_effect(x, why);
  }
};

} // namespace

translation translate(settings all) {
  return v2_translator{std::move(all)}.run();
}

void apply_token_default(configuration& to) {
  auto& http = to.values.http;
  if (http.manager_token.empty() && http.manager_token_file.empty()
      && to.origins.try_emplace("http.manager-token-on").second)
    http.manager_token_on = false;
  auto demo = to.origins.find("demo.on");
  if (http.manager_token_on && demo != to.origins.end()
      && is_setting_of_v2(demo->second)
      && to.origins.try_emplace("demo.data-on").second)
    to.values.demo.data_on = false;
}

} // namespace jindou::configs::wk
