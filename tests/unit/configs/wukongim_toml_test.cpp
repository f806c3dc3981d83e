#include "configs/src/command_line.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/wukongim/v3/table.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace jindou::configs {
namespace {

using namespace std::chrono_literals;

/// Parses arguments in a working directory and a home directory of its own.
class wukongim_toml_test : public testing::Test {
protected:
  wukongim_toml_test() {
    std::filesystem::current_path(folder.path());
  }

  ~wukongim_toml_test() override {
    std::filesystem::current_path(first_folder_);
  }

  void write(const std::string& name, std::string_view text) {
    const std::filesystem::path path = folder / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << text;
  }

  options started(std::string_view more = {}) {
    auto parsed = run(more);
    if (const auto* done = std::get_if<ending>(&parsed)) {
      ADD_FAILURE() << done->text;
      return {};
    }
    return std::get<options>(parsed);
  }

  std::string output(std::string_view more = {}) {
    const auto parsed = run(more);
    const auto* done = std::get_if<ending>(&parsed);
    return done == nullptr ? "accepted" : done->text;
  }

  static auto warnings_with(const options& x, std::string_view part) {
    return std::ranges::count_if(
      x.warnings, [part](const auto& line) { return line.contains(part); });
  }

  test::temp_folder folder;
  std::string head = "[node]\nid = 2\ndata_dir = \"/srv/wk\"\n";
  /// The file that gets `head` and the further text, or "" for none.
  std::string file = "w.toml";
  std::vector<std::string> flags{"--wukongim", "--config", file};
  environment variables{{"HOME", folder.path()}};

private:
  std::variant<options, ending> run(std::string_view more) {
    if (!file.empty())
      write(file, head + std::string{more});
    return parse(flags, {}, variables);
  }

  std::filesystem::path first_folder_ = std::filesystem::current_path();
};

// -- finding the file ---------------------------------------------------------

TEST_F(wukongim_toml_test, has_the_rules_and_defaults_of_v3) {
  const auto x = started();
  EXPECT_TRUE(x.node.v3_rules && !x.node.v2_rules);
  EXPECT_EQ(x.node.id, 2U);
  EXPECT_EQ(x.node.data_dir, "/srv/wk/jindou");
  EXPECT_EQ(x.gateway.tcp_addr, "0.0.0.0:5100");
  EXPECT_EQ(x.gateway.ws_addr, "0.0.0.0:5200");
  EXPECT_TRUE(x.auth.token_auth_on && x.auth.whitelist_off_of_person);
  EXPECT_FALSE(x.auth.visitors_on || x.demo.on || x.console.remote_on);
  EXPECT_EQ(x.client_api.history, "since-join");
  EXPECT_EQ(x.channel.subscriber_compress_of_count, 511U);
}

TEST_F(wukongim_toml_test, opens_the_api_only_if_v3_would_have_one) {
  EXPECT_TRUE(started().http.manager_token_on);
  const auto x = started("[api]\nlisten_addr = ':5011'");
  EXPECT_EQ(x.http.addr, "0.0.0.0:5011");
  EXPECT_FALSE(x.http.manager_token_on);
  EXPECT_EQ(warnings_with(x, "no token is required"), 1);
  variables["JINDOU_HTTP_MANAGER_TOKEN"] = "t";
  EXPECT_TRUE(started("[api]\nlisten_addr = ':5011'").http.manager_token_on);
}

TEST_F(wukongim_toml_test, recognises_v3_by_the_name_or_by_its_own_flag) {
  for (const auto* name : {"WUKONGIM.TOML", "wukongim.toml.example"}) {
    flags = {"--wukongim", "--config=" + (file = name)};
    EXPECT_TRUE(started().node.v3_rules) << name;
  }
  file = "settings";
  flags = {"--wukongim", "-config", file};
  EXPECT_TRUE(started().node.v3_rules);
  flags = {"--wukongim", "--config", file};
  EXPECT_TRUE(output().contains("-config FILE")) << output();
  flags = {"-config=settings"};
  EXPECT_TRUE(output().contains("requires --wukongim")) << output();
}

TEST_F(wukongim_toml_test, looks_for_the_file_where_v3_does) {
  flags = {"--wukongim"};
  file = "conf/Wukongim.toml";
  EXPECT_EQ(started().node.id, 2U);
  file = "wukongim.toml";
  head = "node.id = 3\nnode.data_dir = 'd'";
  EXPECT_EQ(started().node.id, 3U);
}

TEST_F(wukongim_toml_test, starts_with_only_the_variables_of_v3) {
  flags = {"--wukongim"};
  file = "";
  EXPECT_TRUE(started().node.v2_rules);
  variables["WK_GATEWAY_TOKEN_AUTH_ON"] = "true";
  EXPECT_TRUE(output().contains("WK_NODE_DATA_DIR")) << output();
  variables.insert({{"WK_NODE_ID", "7"}, {"WK_NODE_DATA_DIR", "/v"}});
  const auto x = started();
  EXPECT_TRUE(x.node.v3_rules);
  EXPECT_EQ(x.node.data_dir, "/v/jindou");
}

TEST_F(wukongim_toml_test, does_not_guess_between_v2_and_v3) {
  flags = {"--wukongim"};
  file = "wukongim.toml";
  write("wukongim/wk.yaml", "mode: release");
  EXPECT_TRUE(output().contains("wk.yaml belongs to WuKongIM v2")) << output();
  flags = {"--wukongim", "--config="};
  EXPECT_TRUE(started().node.v2_rules);
  flags = {"--wukongim", "-config="};
  EXPECT_TRUE(started().node.v3_rules);
}

TEST_F(wukongim_toml_test, rejects_the_rules_of_both_versions) {
  flags.emplace_back("--node.v2-rules");
  EXPECT_TRUE(output().contains("together with node.v2-rules")) << output();
}

// -- the text of the file -----------------------------------------------------

TEST_F(wukongim_toml_test, reads_the_file_as_windows_saves_it) {
  const std::string text = "[Node]\r\nID = 5\r\ndata_dir = '/d'\r\n";
  head = "\xef\xbb\xbf" + text;
  EXPECT_EQ(started().node.id, 5U);
  head = "\xff\xfe";
  for (const auto c : text)
    head.append({c, '\0'});
  EXPECT_EQ(started().node.id, 5U);
}

TEST_F(wukongim_toml_test, names_the_line_of_each_value_that_is_wrong) {
  for (const auto* text :
       {"[gateway]\ntoken_auth_on = 'yes'", "[gateway]\ntoken_auth_on = yes",
        "[gateway]\nlisteners = [1]", "[mqtt]\nenable = true",
        "[channel]\nmessage_retention_max_age = 720",
        "[channel]\nmessage_retention_max_age = '30d'",
        "[channel]\nmessage_retention_max_age = '-1h'",
        "[message]\nsystem_uid = 'admin'", "[message]\nsystem_device_id = 'd'",
        "[message]\ncmd_channel_suffix = '_c'", "[cluster]\nnodes = 'a'",
        "[cluster]\nseeds = ['10.0.0.1:7000']",
        "[webhook]\nfocus_events = 'msg.notify'",
        "[webhook.before_send]\nenabled = true",
        "[webhook.before_send]\non_error = 'pass'"})
    EXPECT_TRUE(output(text).starts_with("w.toml:5: ")) << output(text);
  EXPECT_TRUE(output("[NODE]\nid = 3").contains("set twice"));
  EXPECT_TRUE(output("[log]\nlevel = \u201cinfo\u201d").contains("curly"));
}

TEST_F(wukongim_toml_test, lets_a_variable_replace_or_clear_a_setting) {
  variables.insert({{"WK_EXTERNAL_WSADDR", "wss://chat.example.com"},
                    {"WK_WEBHOOK_HTTP_ADDR", ""},
                    {"WK_WEBHOOK_FOCUS_EVENTS", R"(["msg.offline"])"},
                    {"WK_MESSAGE_PERSON_WHITELIST_ENABLED", "1"},
                    {"WK_NODE_ID", "3"},
                    {"JINDOU_NODE_ID", "4"}});
  const auto x = started("[webhook]\nhttp_addr = 'http://a/'");
  EXPECT_EQ(x.gateway.external_ws_addr, "wss://chat.example.com");
  EXPECT_EQ(x.webhook.http_addr, "");
  EXPECT_EQ(x.webhook.focus_events, "msg.offline");
  EXPECT_FALSE(x.auth.whitelist_off_of_person);
  EXPECT_EQ(x.node.id, 4U);
}

// -- single settings ----------------------------------------------------------

TEST_F(wukongim_toml_test, takes_one_listener_of_each_network) {
  const auto x = started(R"([gateway]
listeners = [
  { network = "websocket", address = ":1884", protocol = "mqtt" },
  { network = "websocket", address = "127.0.0.1:2", path = "/hidden" },
  { Network = "tcp", address = ":1", proxy_protocol_trusted_cidrs = [
    "10.1.0.0/16"] },
  { network = "tcp", address = ":3" },
])");
  EXPECT_EQ(x.gateway.tcp_addr, "0.0.0.0:1");
  EXPECT_EQ(x.gateway.ws_addr, "127.0.0.1:2");
  EXPECT_EQ(x.gateway.trusted_proxies, "10.1.0.0/16");
  EXPECT_EQ(warnings_with(x, "is not opened"), 2);
  EXPECT_EQ(warnings_with(x, "at every path"), 1);
}

TEST_F(wukongim_toml_test, opens_no_public_port_that_v3_would_not_have) {
  const auto x = started("[[gateway.listeners]]\nnetwork = 'websocket'\n"
                         "address = ':2'\nproxy_protocol_trusted = []");
  EXPECT_EQ(x.gateway.tcp_addr, "127.0.0.1:0");
  EXPECT_EQ(warnings_with(x, "has no listener for tcp"), 1);
  EXPECT_EQ(warnings_with(x, "the key proxy_protocol_trusted,"), 1);
}

TEST_F(wukongim_toml_test, makes_a_cluster_of_several_nodes) {
  const std::string cluster = "[cluster]\nlisten_addr = '0.0.0.0:7000'\n"
                              "nodes = [{ id = 2, addr = 'b:7000' }";
  EXPECT_EQ(started(cluster + "]").cluster, option_sections::cluster{});
  const auto two = cluster + ", { id = 1, addr = 'a:7000' }]";
  EXPECT_TRUE(output(two).contains("need TLS")) << output(two);
  variables["JINDOU_CLUSTER_PRIVATE_NETWORK"] = "true";
  const auto x = started(two);
  EXPECT_EQ(x.cluster.members, "1@a:7000,2@b:7000");
  EXPECT_EQ(x.cluster.listen_addr, "0.0.0.0:7000");
  EXPECT_EQ(x.cluster.id, "wukongim");
}

TEST_F(wukongim_toml_test, checks_messages_only_if_the_check_is_enabled) {
  const std::string hook = "[webhook.before_send]\nhttp_addr = 'http://a/'\n"
                           "secret = 's'\ntimeout = '1m'\non_error = 'allow'";
  auto x = started(hook);
  EXPECT_EQ(x.webhook.before_send_addr, "");
  EXPECT_EQ(warnings_with(x, "no message is checked"), 1);
  variables["WK_WEBHOOK_BEFORE_SEND_ENABLED"] = "true";
  x = started(hook);
  EXPECT_EQ(x.webhook.before_send_addr, "http://a/");
  EXPECT_EQ(x.webhook.before_send_secret, "s");
  EXPECT_EQ(x.webhook.before_send_on_error, "allow");
  EXPECT_EQ(x.webhook.before_send_on_timeout, "deny");
  EXPECT_EQ(warnings_with(x, "timeout is out of range"), 1);
}

TEST_F(wukongim_toml_test, sends_no_other_events_for_one_that_jindou_lacks) {
  EXPECT_EQ(started("[webhook]\nfocus_events = []").webhook.focus_events, "");
  const auto x = started("[webhook]\nfocus_events = ['agent.loop_limit']");
  EXPECT_EQ(x.webhook.focus_events, "msg.stream");
  EXPECT_EQ(warnings_with(x, "agent.loop_limit"), 1);
}

TEST_F(wukongim_toml_test, says_that_retention_deletes_what_v3_only_hides) {
  const std::string age = "[channel]\nmessage_retention_max_age = '1h30m'\n";
  const auto x = started(age);
  EXPECT_EQ(x.retention.max_age, 90min);
  EXPECT_EQ(warnings_with(x, "from the disk"), 1);
  EXPECT_EQ(
    warnings_with(started(age + "message_retention_physical_gc_enable = true"),
                  "from the disk"),
    0);
}

TEST_F(wukongim_toml_test, names_each_plugin_that_v3_would_run) {
  head = "node.id = 1\nnode.data_dir = 'd'\n";
  write("d/plugins/filter.wkp", "");
  write("other/second.wkp", "");
  EXPECT_EQ(warnings_with(started(), "the plugin filter.wkp"), 1);
  EXPECT_EQ(warnings_with(started("plugin.dir = 'other'"), "second.wkp"), 1);
  EXPECT_EQ(warnings_with(started("plugin.enable = false"), ".wkp"), 0);
}

TEST_F(wukongim_toml_test, warns_of_other_settings_and_shows_no_secret) {
  const std::string text = "[manager]\njwt_secret = 'hush'\nauth_on = true\n"
                           "[webhook]\nsecret = 'hush'\n"
                           "[webhook.beforesend]\nenabled = true";
  const auto x = started(text);
  EXPECT_EQ(x.webhook.secret_text, "hush");
  EXPECT_EQ(warnings_with(x, "manager.auth_on, manager.jwt_secret have no"), 1);
  EXPECT_EQ(warnings_with(x, "beforesend.enabled has no effect: it is not"), 1);
  EXPECT_EQ(warnings_with(x, "hush"), 0);
  flags.emplace_back("--dump-config");
  EXPECT_TRUE(output(text).contains("; file w.toml:2 (node.id)\nid = 2"));
  EXPECT_FALSE(output(text).contains("hush"));
}

TEST(wukongim_v3_table_test, is_documented_row_by_row) {
  const auto page = read_file(test::in_source("docs/wukongim/v3.md"));
  ASSERT_TRUE(page);
  for (const auto& x : wk::v3::counterparts()) {
    const auto start = page->find("\n| `" + std::string{x.key} + "` |");
    ASSERT_NE(start, page->npos) << x.key;
    const auto row = page->substr(start, page->find('\n', start + 1) - start);
    EXPECT_TRUE(row.contains(x.option)) << row;
  }
}

} // namespace
} // namespace jindou::configs
