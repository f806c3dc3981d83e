#include "configs/src/command_line.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/table/manual.hpp"
#include "configs/src/table/reload.hpp"
#include "configs/src/table/remembered.hpp"
#include "configs/src/table/value.hpp"
#include "configs/src/wukongim/table.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace jindou::configs {
namespace {

using namespace std::chrono_literals;

bool has_part(const std::string& text, std::string_view part) {
  return text.find(part) != text.npos;
}

/// Parses arguments with an environment and a home directory of its own.
class sources_test : public testing::Test {
protected:
  options started(environment variables, std::vector<std::string> flags = {}) {
    auto parsed = run(std::move(variables), std::move(flags));
    if (auto* done = std::get_if<ending>(&parsed)) {
      ADD_FAILURE() << done->text;
      return {};
    }
    return std::get<options>(parsed);
  }

  ending ended(environment variables, std::vector<std::string> flags = {}) {
    auto parsed = run(std::move(variables), std::move(flags));
    auto* done = std::get_if<ending>(&parsed);
    return done == nullptr ? ending{-1, "accepted"} : *done;
  }

  std::string written(const std::string& name, std::string_view text) {
    std::filesystem::create_directories(home / "wukongim");
    std::ofstream{home / name} << text;
    return home / name;
  }

  static auto mentions(const options& x, std::string_view part) {
    return std::ranges::count_if(
      x.warnings, [part](const auto& line) { return has_part(line, part); });
  }

  test::temp_folder home;
  std::vector<std::string> first_flags;

private:
  std::variant<options, ending> run(environment variables,
                                    std::vector<std::string> flags) {
    variables.emplace("HOME", home.path());
    flags.insert(flags.begin(), first_flags.begin(), first_flags.end());
    return parse(flags, {}, std::move(variables));
  }
};

// -- JINDOU_ variables --------------------------------------------------------

TEST_F(sources_test, changes_unsafe_defaults_with_the_client_api) {
  const std::string on = "--client-api.addr=127.0.0.1:5002";
  EXPECT_FALSE(started({}).auth.strict_payloads);
  EXPECT_TRUE(started({}, {on}).auth.strict_payloads);
  EXPECT_FALSE(started({}).auth.visitors_on);
  EXPECT_TRUE(started({}, {"--node.v2-rules"}).auth.visitors_on);
  EXPECT_FALSE(started({}, {on, "--node.v2-rules"}).auth.visitors_on);
  const auto given = started({{"JINDOU_AUTH_VISITORS_ON", "true"}},
                             {on, "--auth.strict-payloads=false"});
  EXPECT_FALSE(given.auth.strict_payloads);
  EXPECT_TRUE(given.auth.visitors_on);
  EXPECT_TRUE(has_part(ended({}, {on, "--auth.token-auth-on=false"}).text,
                       "needs auth.token-auth-on"));
  EXPECT_TRUE(has_part(ended({}, {on, "--client-api.tls-on=true"}).text,
                       "gateway.tls-cert-file"));
}

TEST_F(sources_test, lets_no_stream_time_out_with_the_rules_of_v2) {
  EXPECT_EQ(whole_ms(started({}).channel.stream_timeout), 600'000);
  EXPECT_EQ(whole_ms(started({}, {"--node.v2-rules"}).channel.stream_timeout),
            0);
}

TEST_F(sources_test, a_copy_of_the_manual_changes_no_default) {
  const std::string url = "--node.public-url=https://chat.example.com";
  const auto copy = "--config-file=" + written("copy.conf", manual());
  EXPECT_EQ(dump(started({}, {url, copy})), dump(started({}, {url})));
}

TEST_F(sources_test, deletes_through_the_bucket_url_unless_told_otherwise) {
  first_flags = {"--files.bucket-url=http://127.0.0.1:1/b",
                 "--files.access-key-id=a", "--files.secret-access-key=b"};
  EXPECT_EQ(started({}).files.delete_url, "http://127.0.0.1:1/b");
  EXPECT_TRUE(started({}).has_default_delete_url);
  const auto off = started({}, {"--files.delete-url="});
  EXPECT_EQ(off.files.delete_url, "");
  EXPECT_FALSE(off.has_default_delete_url);
}

TEST_F(sources_test, a_closed_service_has_only_the_channel_types_1_and_2) {
  first_flags = {"--client-api.closed-on=true"};
  const std::string flag = "--moderation.channel-types=";
  EXPECT_EQ(started({}).moderation.channel_types, "1,2");
  EXPECT_EQ(started({}, {flag}).moderation.channel_types, "1,2");
  EXPECT_EQ(started({}, {flag + "1,3"}).moderation.channel_types, "1,3");
}

TEST_F(sources_test, misses_only_remembered_options_that_nobody_has_set) {
  const std::string http = "--webhook.http-addr=http://127.0.0.1:1/";
  const auto last
    = options_in_use(started({}, {http, "--webhook.focus-events=msg.unread"}));
  const auto error = [&](std::vector<std::string> flags) {
    return omission_error(started({}, std::move(flags)).omitted, last, false);
  };
  EXPECT_TRUE(has_part(error({}), "now: webhook.http-addr. "));
  EXPECT_TRUE(has_part(error({http}), "now: webhook.focus-events. "));
  EXPECT_EQ(error({"--webhook.http-addr="}), "");
  EXPECT_EQ(error({"--webhook.grpc-addr=a:1", "--webhook.focus-events="}), "");
  EXPECT_EQ(error({"--node.v2-rules=true"}), "");
}

TEST_F(sources_test, rejects_a_variable_that_nearly_matches_an_option) {
  for (const auto& [name, meant] :
       {std::pair{"CLIENT_API_CLOSED", "CLIENT_API_CLOSED_ON"},
        std::pair{"NODE_DATADIR", "NODE_DATA_DIR"},
        std::pair{"BACKUP_URI", "BACKUP_URL"},
        std::pair{"CONFIGFILE", "CONFIG_FILE"},
        std::pair{"WEBHOOK_HTTP_ADDRESS", "WEBHOOK_HTTP_ADDR"}}) {
    const auto x = ended({{std::string{"JINDOU_"} + name, "s3cret"}});
    EXPECT_EQ(x.code, exit_config) << name;
    EXPECT_TRUE(has_part(x.text, std::string{"JINDOU_"} + meant + '?'))
      << x.text;
    EXPECT_FALSE(has_part(x.text, "s3cret"));
  }
  // Back ends and the examples have such variables.
  for (const std::string name : {"URL", "API", "CLIENT_API", "DATA", "TOKEN",
                                 "SOCKET", "JWT_SECRET", "WEBHOOK_SECRET"})
    EXPECT_EQ(started({{"JINDOU_" + name, "x"}}).warnings.size(), 1U) << name;
}

TEST_F(sources_test, a_closed_service_needs_the_allow_lists) {
  const std::string on = "--client-api.closed-on=true";
  EXPECT_TRUE(started({}).auth.whitelist_off_of_person);
  EXPECT_FALSE(started({}, {on}).auth.whitelist_off_of_person);
  EXPECT_TRUE(
    has_part(ended({}, {on, "--auth.whitelist-off-of-person=true"}).text,
             "must be false with client-api.closed-on"));
}

TEST_F(sources_test, tenants_need_a_closed_service_and_a_usable_separator) {
  const std::string closed = "--client-api.closed-on";
  const std::string flag = "--client-api.tenant-separator=";
  EXPECT_EQ(started({}, {closed, flag + ":"}).client_api.tenant_separator, ":");
  EXPECT_TRUE(
    has_part(ended({}, {flag + ":"}).text, "needs client-api.closed-on"));
  for (const auto* text : {"@", "#", ":&", "\x7f", "\":\"", ": "})
    EXPECT_TRUE(has_part(ended({}, {closed, flag + text}).text,
                         "client-api.tenant-separator must"))
      << text;
}

TEST_F(sources_test, changes_defaults_with_moderation_on) {
  const std::string on = "--moderation.on=true";
  EXPECT_EQ(started({}).moderation.channel_types, "");
  const auto strict = started({}, {on});
  EXPECT_TRUE(strict.auth.strict_payloads);
  EXPECT_EQ(strict.moderation.channel_types, "1,2");
  EXPECT_EQ(strict.moderation.payload_bytes_max, 65'536u);
  EXPECT_EQ(strict.rates.user_per_second, 5u);
  EXPECT_EQ(strict.rates.user_burst, 30u);
  EXPECT_TRUE(strict.warnings.empty());
  const auto given = started({{"JINDOU_RATES_USER_PER_SECOND", "0"}},
                             {on, "--moderation.channel-types=1,2,3"});
  EXPECT_EQ(given.rates.user_per_second, 0u);
  EXPECT_EQ(given.moderation.channel_types, "1,2,3");
  ASSERT_EQ(given.warnings.size(), 1u);
  EXPECT_TRUE(has_part(given.warnings[0], "set: rates.user-per-second. "));
}

TEST_F(sources_test, gives_every_option_a_variable_of_its_own) {
  environment all;
  const options defaults;
  for (const auto& x : option_table()) {
    auto name = variable_name(x);
    auto text = render(x, defaults);
    std::erase(text, '"');
    EXPECT_TRUE(all.emplace(name, text).second) << name;
    // Each variable that Kubernetes makes for a service has one of these words.
    EXPECT_FALSE(has_part(name + "_", "_PORT_") || has_part(name, "_SERVICE_"))
      << name;
  }
  EXPECT_EQ(assignments_of(all).size(), option_table().size());
  EXPECT_TRUE(started(all).warnings.empty());
}

TEST_F(sources_test, lets_flags_win_over_variables_and_those_over_the_file) {
  auto path = written("a.conf", "[rates]\nuser-burst = 1\nip-burst = 1\n"
                                "channel-burst = 1\n");
  auto x = started({{"JINDOU_CONFIG_FILE", path},
                    {"JINDOU_RATES_USER_BURST", "2"},
                    {"JINDOU_RATES_IP_BURST", "2\r\n"},
                    {"JINDOU_RATES_CHANNEL_BURST", ""},
                    {"JINDOU_INSPECTION_ADDR", ""},
                    {"JINDOU_LOG_LEVELS_NODE", "debug"}},
                   {"--rates.user-burst=3"});
  EXPECT_EQ(x.rates.user_burst, 3U);
  EXPECT_EQ(x.rates.ip_burst, 2U);
  EXPECT_EQ(x.rates.channel_burst, 1U);
  EXPECT_EQ(x.inspection.addr, "");
  EXPECT_EQ(x.log_levels.node, "debug");
}

TEST_F(sources_test, names_the_variable_with_a_wrong_value) {
  for (const std::string name :
       {"JINDOU_NODE_ID", "JINDOU_HTTP_ADDR", "JINDOU_WUKONGIM"}) {
    auto done = ended({{name, "http://a:1"}});
    EXPECT_EQ(done.code, exit_config);
    EXPECT_TRUE(done.text.starts_with(name + ": ")) << done.text;
  }
}

TEST_F(sources_test, only_warns_of_unknown_variables_and_those_of_v2) {
  auto x = started({{"JINDOU_PORT", "tcp://10.0.0.1:5100"},
                    {"JINDOU_SERVICE_HOST", "10.0.0.1"},
                    {"JINDOU_GATEWAY_PORT_5100_TCP_ADDR", "10.0.0.1"},
                    {"JINDOU_DATA_DIR", "s3cret"},
                    {"JINDOU_BIN_DIR", "bin"},
                    {"WK_TOKENAUTHON", "false"},
                    {"WK_MANAGERTOKEN", "s3cret"}});
  EXPECT_EQ(static_cast<const option_values&>(x), option_values{});
  EXPECT_EQ(x.warnings.size(), 3U);
  for (const auto* part :
       {"JINDOU_PORT JINDOU_SERVICE_HOST", "Did you mean JINDOU_NODE_DATA_DIR?",
        "--wukongim: WK_MANAGERTOKEN WK_TOKENAUTHON"})
    EXPECT_EQ(mentions(x, part), 1) << part;
  EXPECT_EQ(mentions(x, "s3cret"), 0);
}

TEST_F(sources_test, warns_of_quotes_around_the_value_of_a_variable) {
  const auto x = started({{"JINDOU_HTTP_MANAGER_UID", "\"s3cret\""},
                          {"JINDOU_NODE_DATA_DIR", " 'data' "},
                          {"JINDOU_AUTH_VISITORS_SUFFIX", "'a"},
                          {"OTHER", "'a'"}});
  EXPECT_EQ(mentions(x, "has quotes"), 2);
  EXPECT_EQ(mentions(x, "JINDOU_NODE_DATA_DIR has quotes"), 1);
  EXPECT_EQ(mentions(x, "s3cret"), 0);
}

// -- --dump-config and secrets ------------------------------------------------

TEST_F(sources_test, dumps_the_origin_of_each_value) {
  auto path = written("a.conf", "[log]\nlevel = warn\n[demo]\non = false\n");
  auto yaml = written("wukongim/wk.yaml", "\nlogger: {level: 4}\n");
  auto text = ended({{"JINDOU_NODE_ID", "7"},
                     {"WK_CLUSTER_NODEID", "8"},
                     {"WK_MANAGERUID", "boss"}},
                    {"--dump-config", "--wukongim", "--config-file=" + path,
                     "--backup.keep=2"})
                .text;
  for (const auto& line : std::vector<std::string>{
         "environment JINDOU_NODE_ID\nid = 7", "flag --backup.keep\nkeep = 2",
         "environment WK_MANAGERUID\nmanager-uid = \"boss\"",
         "file " + yaml + ":2 (logger.level)\nlevel = \"error\"",
         "file " + path + ":4\non = false", "default\nreaders = 2",
         "default of the compatibility mode\ntoken-auth-on = false"})
    EXPECT_TRUE(has_part(text, "\n; " + line + "\n")) << line;
}

TEST_F(sources_test, hides_secrets_and_loads_none_from_a_dump) {
  for (const auto* url :
       {"http://me:s3cret@a/", "https://a/b?key=s3cret", "http://a#s3cret",
        "http://me:s3cret/x@a", "http://a?m=b@s3cret", "me:s3cret@a",
        "http://a/b;s3cret", "http://a/hook/s3cret0123456789/b"}) {
    const environment all{{"JINDOU_HTTP_MANAGER_TOKEN", "s3cret"},
                          {"JINDOU_WEBHOOK_HTTP_ADDR", url},
                          {"JINDOU_DATASOURCE_ADDR", "http://a:1/v1/source"}};
    auto text = ended(all, {"--dump-config"}).text;
    EXPECT_FALSE(has_part(text, "s3cret")) << url;
    options loaded;
    EXPECT_TRUE(strict_load(text, "dump", loaded).errors.empty());
    EXPECT_EQ(loaded.http.manager_token + loaded.webhook.http_addr, "");
    EXPECT_EQ(loaded.datasource.addr, "http://a:1/v1/source");
    for (const auto& x : changes({}, started(all)))
      EXPECT_FALSE(has_part(x.after, "s3cret")) << x.after;
  }
}

TEST_F(sources_test, warns_if_a_loaded_dump_lacks_a_hidden_option) {
  auto warnings = [this](const char* url) {
    auto dumped = ended({{"JINDOU_WEBHOOK_VETO_ADDR", url}}, {"--dump-config"});
    return started({{"JINDOU_CONFIG_FILE", written("a.conf", dumped.text)}})
      .warnings.size();
  };
  EXPECT_EQ(warnings("http://a/veto"), 0U);
  EXPECT_EQ(warnings("http://a/veto?key=s3cret"), 1U);
}

TEST_F(sources_test, rejects_wrong_secrets_without_printing_them) {
  for (const auto* flag :
       {"--http.manager-token=s3cret\x01", "--webhook.proxy=http://s3cret\n",
        "-http.manager-token=s3cret", "--http.manager-tokn=s3cret",
        "--http.manager-token=<hidden>",
        "--webhook.http-addr=http://<hidden>@a"}) {
    auto done = ended({}, {flag});
    EXPECT_EQ(done.code, exit_usage) << flag;
    EXPECT_FALSE(has_part(done.text, "s3cret")) << done.text;
  }
}

// -- the compatibility mode ---------------------------------------------------

class wukongim_mode_test : public sources_test {
protected:
  wukongim_mode_test() {
    first_flags = {"--wukongim"};
  }

  options with_yaml(std::string_view text, environment variables = {}) {
    written("wukongim/wk.yaml", text);
    return started(std::move(variables));
  }
};

TEST_F(wukongim_mode_test, has_the_defaults_of_v2_and_warns_once_of_each) {
  auto x = started({});
  EXPECT_EQ(x.node.id, 1'001U);
  EXPECT_EQ(x.node.data_dir, home / "wukongim/jindou");
  EXPECT_EQ(x.wukongim.data_dir, home / "wukongim/data");
  EXPECT_EQ(x.http.addr, "0.0.0.0:5001");
  EXPECT_FALSE(x.auth.token_auth_on || x.http.manager_token_on);
  EXPECT_TRUE(has_part(x.gateway.trusted_proxies, "172.16.0.0/12"));
  EXPECT_EQ(x.warnings.size(), 5U);
  for (const auto* part :
       {"tokenAuthOn", "managerToken", "0.0.0.0:5300", "/demo", "PROXY"})
    EXPECT_EQ(mentions(x, part), 1) << part;
}

TEST_F(wukongim_mode_test, has_no_warning_when_all_defaults_are_closed) {
  auto x = with_yaml("tokenAuthOn: true\nmanagerToken: t\nmanager: {on: 0}\n"
                     "demo: {on: false}\nmode: release\nexternal: {ip: ''}\n",
                     {{"JINDOU_GATEWAY_TRUSTED_PROXIES", ""}});
  EXPECT_EQ(x.warnings, std::vector<std::string>{});
  EXPECT_EQ(x.http.manager_token, "t");
  EXPECT_TRUE(x.http.manager_token_on);
  EXPECT_EQ(x.monitor.addr, "127.0.0.1:5300");
  for (const auto* name :
       {"JINDOU_HTTP_MANAGER_TOKEN", "JINDOU_HTTP_MANAGER_TOKEN_FILE"})
    EXPECT_TRUE(with_yaml("", {{name, "t"}}).http.manager_token_on);
}

TEST_F(wukongim_mode_test, left_the_demo_calls_open_beside_a_manager_token) {
  const std::string token = "managerToken: t\n";
  EXPECT_TRUE(with_yaml("").demo.data_on);
  EXPECT_FALSE(with_yaml(token).demo.data_on);
  EXPECT_FALSE(with_yaml(token + "demo: {on: true}").demo.data_on);
  EXPECT_FALSE(with_yaml(token, {{"WK_DEMO_ON", "true"}}).demo.data_on);
  EXPECT_FALSE(
    with_yaml("", {{"JINDOU_HTTP_MANAGER_TOKEN", "t"}}).demo.data_on);
  for (const auto* own : {"JINDOU_DEMO_DATA_ON", "JINDOU_DEMO_ON"})
    EXPECT_TRUE(with_yaml(token, {{own, "true"}}).demo.data_on) << own;
}

TEST_F(wukongim_mode_test, lets_variables_win_unless_they_are_empty) {
  auto x = with_yaml("external: {ip: a, tcpAddr: 'b:1'}\nconnIdleTime: 9s\n",
                     {{"WK_EXTERNAL_IP", ""},
                      {"WK_EXTERNAL_TCPADDR", "c:1"},
                      {"WK_EXTERNAL_WSADDR", "c:2"},
                      {"WK_CONNIDLETIME", "0"},
                      {"WK_WEBHOOK_GRPCADDR", "dns:///back:6979"},
                      {"WK_DATASOURCE_ADDR", "http://back/v1"}});
  EXPECT_EQ(x.gateway.external_ip, "a");
  EXPECT_EQ(x.gateway.external_tcp_addr, "c:1");
  EXPECT_EQ(x.gateway.external_ws_addr, "c:2");
  EXPECT_EQ(x.gateway.conn_idle_time, 3min);
  EXPECT_EQ(x.webhook.grpc_addr, "dns:///back:6979");
  EXPECT_EQ(x.datasource.addr, "http://back/v1");
}

TEST_F(wukongim_mode_test, reads_booleans_as_v2_does) {
  const std::string key = "whitelistOffOfPerson";
  for (const std::string text : {"1", "t", "TRUE", "'True'", "2"})
    EXPECT_TRUE(with_yaml("disableJSONRPC: " + text).gateway.disable_json_rpc);
  for (const auto* text : {"yes", "on", "tRUE", "'2'", "''", "[true]"}) {
    auto x = with_yaml(key + ": " + text);
    EXPECT_FALSE(x.auth.whitelist_off_of_person) << text;
    EXPECT_EQ(mentions(x, key), 1) << text;
  }
  EXPECT_TRUE(with_yaml(key + ":").auth.whitelist_off_of_person);
  EXPECT_FALSE(started({{"WK_TOKENAUTHON", "off"}}).auth.token_auth_on);
  for (const auto* text : {"yes", "on", "\"true\""})
    EXPECT_TRUE(has_part(ended({{"WK_TOKENAUTHON", text}}).text,
                         "any client could log in as any user"))
      << text;
  auto x = started({{"WK_TOKENAUTHON", "true"}, {"WK_STRESS", "true"}});
  EXPECT_FALSE(x.auth.token_auth_on);
  EXPECT_EQ(mentions(x, "WK_TOKENAUTHON has no effect"), 1);
}

TEST_F(wukongim_mode_test, starts_with_any_number_that_v2_starts_with) {
  auto x = started({{"WK_CONNIDLETIME", "1d"},
                    {"WK_CONVERSATION_USERMAXCOUNT", "999999"},
                    {"WK_MESSAGERETRY_MAXCOUNT", "many"},
                    {"WK_MESSAGERETRY_INTERVAL", "0m2.5s"}});
  EXPECT_EQ(x.gateway.conn_idle_time, 3min);
  EXPECT_EQ(x.conversation.user_max_count, 100'000U);
  EXPECT_EQ(x.message_retry.max_count, 5U);
  EXPECT_EQ(x.message_retry.scan_interval, 2'500ms);
  EXPECT_EQ(mentions(x, "WK_"), 3);
}

TEST_F(wukongim_mode_test, selects_only_the_events_that_v2_would_send) {
  auto events = [this](const char* text) {
    return started({{"WK_WEBHOOK_FOCUSEVENTS", text}}).webhook.focus_events;
  };
  EXPECT_EQ(events("msg.notify x  msg.offline"), "msg.notify,msg.offline");
  EXPECT_EQ(events("msg.notify,msg.offline"), "msg.stream");
  EXPECT_EQ(events("msg.edited msg.deleted"), "msg.edited,msg.deleted");
}

TEST_F(wukongim_mode_test, names_each_setting_without_effect_but_no_value) {
  auto x = with_yaml("jwt: {secret: s3cret, expire: 1h}\n",
                     {{"WK_JWT_SECRET", "s3cret"},
                      {"WK_CLUSTER_SERVERADDR_IP", "s3cret"},
                      {"WK_tokenAuthOn", "true"}});
  for (const std::string name : {"WK_JWT_SECRET", "jwt.expire",
                                 "WK_CLUSTER_SERVERADDR_IP", "WK_tokenAuthOn"})
    EXPECT_EQ(mentions(x, name + " has no effect"), 1) << name;
  EXPECT_EQ(mentions(x, "jwt.secret") + mentions(x, "s3cret"), 0);
  EXPECT_FALSE(x.auth.token_auth_on);
}

TEST_F(wukongim_mode_test, keeps_its_data_beside_the_data_of_v2) {
  auto x = with_yaml("rootDir: ./im/\nlogger: {dir: ./logs}\n");
  auto root = std::filesystem::current_path() / "im";
  EXPECT_EQ(x.node.data_dir, root / "jindou");
  EXPECT_EQ(x.log.file, root / "logs/jindou.log");
  EXPECT_EQ(mentions(x, "rootDir is a relative path"), 1);
  x = with_yaml("rootDir: /a\ndataDir: /a/b\n");
  EXPECT_EQ(x.node.data_dir, "/a/jindou");
  EXPECT_EQ(x.wukongim.data_dir, "/a/b");
  EXPECT_EQ(started({{"WK_DATADIR", "/ab"}}).node.data_dir, "/ab/jindou");
}

TEST_F(wukongim_mode_test, finds_the_folder_that_the_image_of_v2_used) {
  auto before = std::filesystem::current_path();
  std::filesystem::current_path(home.path());
  auto of_image = std::filesystem::current_path() / "wukongimdata";
  std::filesystem::create_directory(of_image);
  auto x = started({});
  EXPECT_EQ(x.node.data_dir, of_image / "jindou");
  EXPECT_EQ(x.wukongim.data_dir, of_image / "data");
  EXPECT_EQ(mentions(x, "WK_ROOTDIR"), 1);
  for (const auto* used : {"wukongim/data", "wukongim/jindou"}) {
    std::filesystem::create_directories(home / used);
    EXPECT_EQ(started({}).node.data_dir, home / "wukongim/jindou");
    std::filesystem::remove(home / used);
  }
  std::filesystem::current_path(before);
}

TEST_F(wukongim_mode_test, starts_with_odd_settings_that_v2_starts_with) {
  // The resolver reads 127.2 as an address, so the test needs no name server.
  auto x = with_yaml("httpAddr: 127.2:5001\nwssAddr: wss://0.0.0.0:5210\n"
                     "connIdleTime: -1s\ncluster: {seed: [1@a:1]}\n");
  EXPECT_EQ(x.http.addr, "127.0.0.2:5001");
  EXPECT_EQ(x.gateway.wss_addr, "");
  EXPECT_EQ(x.gateway.conn_idle_time, 24h);
  EXPECT_EQ(mentions(x, "wssAddr has no") + mentions(x, "seed has no"), 2);
  EXPECT_EQ(ended({{"JINDOU_GATEWAY_WSS_ADDR", "0.0.0.0:1"}}).code,
            exit_config);
  std::filesystem::remove(home / "wukongim/wk.yaml");
  std::filesystem::create_directory(home / "wukongim/wk.yaml");
  EXPECT_EQ(started({}).node.id, 1'001U);
}

TEST_F(wukongim_mode_test, takes_the_flags_of_v2) {
  auto path = written("other.yaml", "cluster: {nodeId: 3}\n");
  auto x = started({}, {"--config", path, "--mode", "debug", "--noStdout"});
  EXPECT_EQ(x.node.id, 3U);
  EXPECT_EQ(x.log.level, "debug");
  auto missing = "--config=" + home / "none.yaml";
  EXPECT_EQ(ended({}, {missing}).code, exit_config);
  for (const auto* flag : {"-i", "--ignoreMissingConfig=true"})
    EXPECT_EQ(started({}, {missing, flag}).node.id, 1'001U);
  EXPECT_EQ(ended({}, {"-d"}).code, exit_usage);
  written("wukongim/wk.yaml", "a: b: c\n");
  EXPECT_TRUE(has_part(ended({}).text, "wk.yaml:1: "));
  first_flags.clear();
  EXPECT_EQ(ended({}, {"--config", path}).code, exit_usage);
  EXPECT_EQ(started({{"JINDOU_WUKONGIM", "1"}}, {"--config", path}).node.id,
            3U);
}

TEST_F(wukongim_mode_test, makes_a_cluster_of_init_nodes) {
  environment all{{"WK_CLUSTER_INITNODES", "1002@b:7 1001@a.wk 999@[::2]:8"}};
  auto done = ended(all);
  EXPECT_EQ(done.code, exit_config);
  EXPECT_TRUE(has_part(done.text, "openssl req"));
  EXPECT_TRUE(has_part(done.text, "JINDOU_CLUSTER_PRIVATE_NETWORK=true"));
  all["JINDOU_CLUSTER_PRIVATE_NETWORK"] = "true";
  auto x = started(all).cluster;
  EXPECT_EQ(x.members, "999@[::2]:8,1001@a.wk:11110,1002@b:7");
  EXPECT_EQ(x.id, "wukongim");
  EXPECT_EQ(x.listen_addr, "0.0.0.0:11110");
  all["JINDOU_CLUSTER_TLS_CA_FILE"] = "ca.pem";
  EXPECT_EQ(ended(all).code, exit_config);
  x = with_yaml("cluster:\n  initNodes: [1001@127.0.0.1, 2@127.0.0.2]").cluster;
  EXPECT_EQ(x.members, "2@127.0.0.2:11110,1001@127.0.0.1:11110");
}

TEST_F(wukongim_mode_test, runs_alone_only_without_a_seed) {
  auto x = with_yaml("cluster: {addr: ':1', initNodes: [''], seed: ['']}",
                     {{"WK_CLUSTER_SERVERADDR", "wukongim:11110"}});
  EXPECT_EQ(x.cluster, option_sections::cluster{});
  auto done = ended({{"WK_CLUSTER_SEED", "1@a:11110"}});
  EXPECT_EQ(done.code, exit_config);
  EXPECT_TRUE(done.text.starts_with("WK_CLUSTER_SEED: ")) << done.text;
  x = with_yaml("", {{"WK_CLUSTER_SEED", "1@127.0.0.1:1"},
                     {"WK_CLUSTER_INITNODES", "1@127.0.0.1:1 1001@127.0.0.2"}});
  EXPECT_EQ(mentions(x, "WK_CLUSTER_SEED has no effect"), 1);
}

TEST(wukongim_table_test, is_documented_row_by_row) {
  auto page = read_file(test::in_source("docs/wukongim/differences.md"));
  ASSERT_TRUE(page);
  for (const auto& x : wk::counterparts()) {
    auto start = page->find("\n| `" + std::string{x.key} + "` |");
    ASSERT_NE(start, page->npos) << x.key;
    auto row = page->substr(start, page->find('\n', start + 1) - start);
    EXPECT_TRUE(has_part(row, x.option) && has_part(row, x.otherwise)) << row;
  }
}

} // namespace
} // namespace jindou::configs
