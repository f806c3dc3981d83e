#include "configs/src/wukongim/v3/translation.hpp"

#include "configs/src/wukongim/translator.hpp"
#include "configs/src/wukongim/v3/lists.hpp"
#include "configs/src/wukongim/v3/settings.hpp"
#include "configs/src/wukongim/v3/table.hpp"
#include "configs/src/wukongim/values.hpp"
#include "messages/peers/peer_address.hpp"

#include <algorithm>
#include <utility>

namespace jindou::configs::wk::v3 {

namespace {

/// The names that v3 can change, each with the only value that jindou has.
constexpr std::pair<std::string_view, std::string_view> fixed_names[]{
  {"message.system_uid", "____system"},
  {"message.system_device_id", "____device"},
  {"message.cmd_channel_suffix", "____cmd"},
};

/// A listener for clients, which a node has exactly once.
struct client_port {
  std::string_view network;
  std::string_view option;
  std::string_view otherwise;
};

constexpr client_port client_ports[]{
  {"tcp", "gateway.tcp-addr", "0.0.0.0:5100"},
  {"websocket", "gateway.ws-addr", "0.0.0.0:5200"},
};

constexpr auto free_local_port = "127.0.0.1:0";

/// Unlike v2, v3 needs a unit. Otherwise a retention of 720 would be 720 ns.
std::optional<std::int64_t> time_with_unit(const std::string& text) {
  return number_of(text).value_or(0) != 0 ? std::nullopt : duration_of(text);
}

class v3_translator : translator {
public:
  explicit v3_translator(settings all) {
    for (const auto& row : counterparts())
      if (auto x = all.extract(key_of(row.key));
          x && normalise(row, x.mapped()))
        read_.emplace(row.key, std::move(x.mapped()));
    others_ = std::move(all);
  }

  translation run() && {
    res_.rules = dialect::v3;
    add_default("node.v3-rules", "true");
    check_required_settings();
    check_missing_features();
    apply_listener_rules();
    apply_cluster_rules();
    apply_event_rule();
    apply_before_send_rule();
    for (const auto& row : counterparts())
      write(row);
    note_other_settings();
    res_.has_open_api = find("api.listen_addr") != nullptr;
    res_.data_dir = take("node.data_dir");
    res_.seed = take("cluster.seeds");
    res_.has_plugins_on = !says("plugin.enable", "false");
    res_.plugin_dir = take("plugin.dir");
    return std::move(res_);
  }

private:
  // -- single values ----------------------------------------------------------

  /// Rewrites the text of `x` in the notation of options. Returns false if the
  /// setting is invalid, or if v3 would use the default.
  bool normalise(const counterpart& row, setting& x) {
    if (row.is == type::boolean) {
      const auto value = boolean_of(x);
      if (!value)
        reject(x, "must be true or false");
      x.text = value.value_or(false) ? "true" : "false";
      return value.has_value();
    }
    if (row.is != type::number && row.is != type::duration)
      return true;
    const auto is_time = row.is == type::duration;
    const auto value
      = (is_time ? time_with_unit(x.text) : number_of(x.text)).value_or(-1);
    if (value < 0)
      reject(x, is_time ? R"(must be a duration, such as "500ms" or "720h")"
                        : "must be a whole number that is not negative");
    if (value <= 0)
      return false;
    store_number(row, value, x);
    return true;
  }

  // -- rules that involve several settings ------------------------------------

  void check_required_settings() {
    if (find("node.id") == nullptr || find("node.data_dir") == nullptr)
      res_.errors.push_back(
        {.file = "--wukongim",
         .text = "WuKongIM v3 needs node.id, which is above 0, and "
                 "node.data_dir. Set them in wukongim.toml, or set WK_NODE_ID "
                 "and WK_NODE_DATA_DIR"});
  }

  void check_missing_features() {
    for (const auto& [key, value] : fixed_names)
      if (const auto* x = find(key); x != nullptr && x->text != value)
        reject(*x, "jindou supports only the default, " + std::string{value});
    if (says("mqtt.enable", "true"))
      reject(*find("mqtt.enable"),
             "jindou has no MQTT. Set it to false to start without MQTT");
    if (says("delivery.enable", "false"))
      warn(*find("delivery.enable"),
           "has no effect: jindou always pushes messages to online clients");
    if (const auto* age = find("channel.message_retention_max_age");
        age != nullptr
        && !says("channel.message_retention_physical_gc_enable", "true"))
      warn(*age, "deletes old messages from the disk. v3 only hides them, "
                 "unless message_retention_physical_gc_enable is true");
  }

  void apply_listener_rules() {
    const auto list = take("gateway.listeners");
    for (const auto& port : client_ports)
      add_default(port.option, list ? free_local_port : port.otherwise);
    if (!list)
      return;
    auto all = listeners_in(list->text);
    if (!all)
      return reject(*list, "must be a list of tables with the texts network "
                           "and address. In a variable, write it as JSON");
    std::vector<std::string> proxies;
    for (const auto& port : client_ports)
      take_listener(port, *list, *all, proxies);
    if (!proxies.empty())
      res_.given.push_back({find_option("gateway.trusted-proxies"),
                            comma_list(proxies), list->from});
    for (const auto& x : *all)
      warn(*list, "has a listener at " + x.address.substr(0, 100)
                    + " that is not opened. jindou has one listener for tcp, "
                      "one for websocket, and none for MQTT");
  }

  /// Uses the first listener for the network of `port`, and removes it from
  /// `all`. Adds its trusted proxies to `proxies`.
  void take_listener(const client_port& port, const setting& list,
                     std::vector<listener>& all,
                     std::vector<std::string>& proxies) {
    const auto i = std::ranges::find_if(all, [&port](const listener& x) {
      return x.network == port.network && x.protocol != "mqtt";
    });
    if (i == all.end())
      return warn(list, "has no listener for " + std::string{port.network}
                          + ". jindou always has one, so it uses a free port "
                            "on 127.0.0.1");
    res_.given.push_back(
      {find_option(port.option), listen_address(i->address), list.from});
    if (!i->path.empty() && i->path != "/")
      warn(list, "has a path, but jindou accepts clients at every path");
    for (const auto& key : i->unknown_keys)
      warn(list, "has the key " + key.substr(0, 100)
                   + ", which has no effect. Check its spelling");
    for (const auto& network : i->trusted_proxies)
      if (std::ranges::count(proxies, network) == 0)
        proxies.push_back(network);
    all.erase(i);
  }

  void apply_cluster_rules() {
    auto nodes = take("cluster.nodes");
    const auto members = members_in(nodes ? nodes->text : "[]");
    if (!members)
      reject(*nodes, "must be a list of tables with the number id and the "
                     "text addr. In a variable, write it as JSON");
    // v3 needs a cluster port also on a single node, so this gets no note.
    if (!members || members->size() < 2) {
      take("cluster.listen_addr");
      return;
    }
    read_["cluster.nodes"] = {comma_list(*members), nodes->from};
    add_default("cluster.id", "wukongim");
    // v3's files give the nodes of one machine no ports for these two.
    if (const auto parsed = peer::parse_members(comma_list(*members));
        parsed && std::ranges::all_of(*parsed, peer::is_loopback)) {
      add_default("monitor.addr", free_local_port);
      add_default("inspection.addr", free_local_port);
    }
  }

  void apply_event_rule() {
    auto focus = take("webhook.focus_events");
    if (!focus)
      return;
    auto events = texts_in(focus->text);
    if (!events)
      return reject(*focus, R"(must be a list, such as ["msg.notify"])");
    if (events->empty())
      return;
    for (const auto& name : keep_events(*std::move(events), *focus))
      warn(*focus, "has " + name.substr(0, 100) + ", which jindou never sends");
    read_["webhook.focus_events"] = *std::move(focus);
  }

  /// In jindou, the address alone turns the check on.
  void apply_before_send_rule() {
    constexpr auto address = "webhook.before_send.http_addr";
    if (!says("webhook.before_send.enabled", "true")) {
      if (const auto x = take(address))
        no_effect(*x, "webhook.before_send.enabled is not true, so no message "
                      "is checked");
    } else if (find(address) == nullptr) {
      reject(*find("webhook.before_send.enabled"),
             "needs webhook.before_send.http_addr");
    }
  }

  // -- results ----------------------------------------------------------------

  /// v3's example file has over 100 settings without effect. Those with the
  /// same reason share a note, so that the other notes stay visible.
  void note_other_settings() {
    std::map<std::string_view, std::vector<std::string>> names;
    for (const auto& [key, x] : others_)
      if (const auto why = remark_on(key); !why.empty())
        names[why].push_back(x.from.name.substr(0, 100));
      else
        warn(x, "has no effect: it is not a setting of v3.4.6. Check its "
                "spelling and, in a file, its section");
    for (const auto& [why, all] : names)
      res_.notes.push_back({comma_list(all, ", ").substr(0, 4'000)
                            + (all.size() == 1 ? " has" : " have")
                            + " no effect: " + std::string{why}});
  }

  void reject(const setting& x, std::string text) {
    res_.errors.push_back(located({.text = std::move(text)}, x.from));
  }

  /// The settings that the table lacks.
  settings others_;
};

} // namespace

translation translate(settings all) {
  return v3_translator{std::move(all)}.run();
}

} // namespace jindou::configs::wk::v3
