#include "configs/src/input/strict_load.hpp"
#include "configs/src/wukongim/conversion.hpp"

#include <gtest/gtest.h>

#include <chrono>

namespace jindou::configs {
namespace {

/// Returns the converted configuration file, or the line number and text of the
/// error.
std::string made_of_yaml(std::string_view yaml, const environment& more = {}) {
  auto res = wk::converted(yaml, "wk.yaml", {.variables = more});
  return res ? *res : std::to_string(res.error().line) + " " + res.error().text;
}

options loaded_from_yaml(std::string_view yaml, const environment& more = {}) {
  options res;
  auto text = made_of_yaml(yaml, more);
  EXPECT_TRUE(strict_load(text, "made", res).errors.empty()) << text;
  return res;
}

TEST(wk_yaml_test, an_empty_file_has_the_defaults_of_v2) {
  auto x = loaded_from_yaml("# nothing\n");
  EXPECT_EQ(x.node.id, 1'001u);
  EXPECT_EQ(x.gateway.tcp_addr, "0.0.0.0:5100");
  EXPECT_FALSE(x.auth.token_auth_on);
  EXPECT_FALSE(x.http.manager_token_on);
  EXPECT_EQ(x.webhook.refusals_max, 1'000'000U);
}

TEST(wk_yaml_test, takes_values_as_go_writes_them_and_keys_in_any_case) {
  auto x = loaded_from_yaml(R"(
addr: "tcp://localhost:7000" # 监听地址
WSADDR: ws://:7001
tokenAuthOn: True
connIdleTime: 1.5h30s
logger: {level: 3, dir: /var/log/im}
webhook:
  httpAddr: "http://back:8/hook?a=1#;"
  focusEvents:
    - msg.offline
    - "msg.notify"
)");
  EXPECT_EQ(x.gateway.tcp_addr, "127.0.0.1:7000");
  EXPECT_EQ(x.gateway.ws_addr, "0.0.0.0:7001");
  EXPECT_TRUE(x.auth.token_auth_on);
  EXPECT_EQ(x.gateway.conn_idle_time, std::chrono::seconds{5'430});
  EXPECT_EQ(x.log.level, "warn");
  EXPECT_EQ(x.log.file, "/var/log/im/jindou.log");
  EXPECT_EQ(x.webhook.http_addr, "http://back:8/hook?a=1#;");
  EXPECT_EQ(x.webhook.focus_events, "msg.offline,msg.notify");
}

TEST(wk_yaml_test, zero_and_empty_are_the_default_but_for_a_switch) {
  EXPECT_EQ(made_of_yaml("addr: ''\nmanagerToken:\nconnIdleTime: 0s\n"
                         "messageRetry.maxCount: 0\n"),
            made_of_yaml(""));
  EXPECT_FALSE(
    loaded_from_yaml("whitelistOffOfPerson: 0").auth.whitelist_off_of_person);
}

TEST(wk_yaml_test, names_what_has_no_counterpart_without_its_value) {
  const auto* yaml = "managerToken: s3cret\njwt: {secret: s3cret}\n"
                     "tokenAuth: s3cret\n\"a\\nb\": 1\n";
  auto text = made_of_yaml(yaml);
  for (const auto* line :
       {"; TO DO: the manager token is left out",
        "; jwt.secret has no effect: the web console has no users",
        "; TO DO: tokenAuth has no effect: it is not a setting"})
    EXPECT_NE(text.find(line), std::string::npos) << text;
  EXPECT_EQ(text.find("s3cret"), std::string::npos);
  EXPECT_TRUE(loaded_from_yaml(yaml).http.manager_token_on);
}

TEST(wk_yaml_test, reads_a_file_of_windows_and_merged_anchors) {
  auto x
    = loaded_from_yaml("\xef\xbb\xbf---\r\nx: &x {nodeId: 2, maxCount: 3}\r\n"
                       "cluster: {<<: *x}\r\n"
                       "messageRetry: {<<: [*x], maxCount: 4}\r\n");
  EXPECT_EQ(x.node.id, 2u);
  EXPECT_EQ(x.message_retry.max_count, 4u);
}

TEST(wk_yaml_test, applies_the_variables_of_v2) {
  auto x = loaded_from_yaml("tokenAuthOn: false\nexternal: {ip: a}\n",
                            {{"WK_TOKENAUTHON", "true"},
                             {"WK_EXTERNAL_IP", ""},
                             {"WK_CLUSTER_INITNODES", "1001@a 1002@b"}});
  EXPECT_TRUE(x.auth.token_auth_on);
  EXPECT_EQ(x.gateway.external_ip, "a");
  EXPECT_EQ(x.cluster.members, "1001@a:11110,1002@b:11110");
  EXPECT_NE(made_of_yaml("", {{"WK_CLUSTER_SEED", "1@a:1"}})
              .find("; TO DO: WK_CLUSTER_SEED"),
            std::string::npos);
}

TEST(wk_yaml_test, turns_the_console_on_unless_the_manager_is_off) {
  const auto on = loaded_from_yaml("external: {ip: 203.0.113.7}");
  EXPECT_TRUE(on.console.remote_on);
  EXPECT_EQ(on.console.hosts, "203.0.113.7");
  EXPECT_FALSE(loaded_from_yaml("manager: {on: false}").console.remote_on);
}

TEST(wk_yaml_test, refuses_with_the_line) {
  for (const auto* wrong :
       {"cluster: {nodeId: 5000}", "Mode: debug", "a: b: c", "a: &a {b: *a}"}) {
    auto text = made_of_yaml(std::string{"mode: release\n"} + wrong);
    EXPECT_TRUE(text.starts_with("2 ")) << text;
  }
  EXPECT_NE(made_of_yaml("a:\n\tb: 1\n").find("tabs"), std::string::npos);
  EXPECT_FALSE(wk::converted("WK_MODE=release\n", "wk.yaml", {}));
}

} // namespace
} // namespace jindou::configs
