#include "configs/src/command_line.hpp"
#include "configs/src/defaults/public_defaults.hpp"
#include "configs/src/input/sources.hpp"
#include "configs/src/table/manual.hpp"
#include "configs/src/table/value.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <set>

namespace jindou::configs {
namespace {

class public_defaults_test : public testing::Test {
protected:
  using texts = std::map<std::string, std::string>;

  static std::vector<assignment> as_flags(texts given) {
    given.emplace("node.public-url", "HTTPS://Example.com/chat/");
    std::vector<assignment> res;
    for (const auto& [key, text] : given)
      res.push_back({find_option(key), text, {origin::kind::flag, key}});
    return res;
  }

  /// Applies only the table, and insists on a valid result.
  configuration with(const texts& given) const {
    configuration res;
    res.apply(as_flags(given));
    apply_public_defaults(
      res, {"/srv/ann", has_file_flag,
            [this](const std::string& x) { return files.contains(x); }});
    EXPECT_TRUE(res.errors.empty()) << res.errors.front().text;
    return res;
  }

  /// Loads all sources, and insists on a valid result.
  static configuration loaded(const texts& given, sources from = {}) {
    from.flags = as_flags(given);
    auto res = load(from);
    EXPECT_TRUE(res.errors.empty()) << res.errors.front().text;
    const auto good = validate(res.values);
    EXPECT_TRUE(good) << good.error().text;
    return res;
  }

  static texts derived(const configuration& x) {
    texts res;
    for (const auto& [key, from] : x.origins)
      if (from.is == origin::kind::public_url) {
        res[key] = render(*find_option(key), x.values);
        std::erase(res[key], '"');
      }
    return res;
  }

  static texts member(texts more = {}) {
    more.emplace("cluster.id", "east");
    more.emplace("cluster.members",
                 "1@127.0.0.1:1, 2@127.0.0.1:2, 3@127.0.0.1:3");
    return more;
  }

  static texts own_tls(const std::string& url) {
    return {{"node.public-url", url},
            {"client-api.tls-on", "true"},
            {"gateway.tls-cert-file", "cert"},
            {"gateway.tls-key-file", "key"}};
  }

  std::set<std::string> files;
  bool has_file_flag = false;
};

TEST_F(public_defaults_test, derives_the_production_set_up) {
  const auto x = with({});
  EXPECT_EQ(x.values.node.public_url, "https://example.com/chat");
  EXPECT_TRUE(x.values.warnings.empty());
  EXPECT_TRUE(creates_jwt_secret(x.values));
  const texts expected{
    {"auth.token-auth-on", "true"},
    {"backup.dir", "/srv/ann/data/backups"},
    {"client-api.addr", "127.0.0.1:5002"},
    {"client-api.group-lines-on", "true"},
    {"client-api.groups-on", "true"},
    {"client-api.origins", "*"},
    {"demo.client-api-urls", "https://example.com/chat/client"},
    {"demo.data-on", "false"},
    {"demo.on", "true"},
    {"files.dir", "files"},
    {"files.public-url", "https://example.com/chat/files"},
    {"gateway.external-ws-addr", "wss://example.com/chat/socket"},
    {"gateway.external-wss-addr", "wss://example.com/chat/socket"},
    {"gateway.trusted-proxies", "127.0.0.1,::1"},
    {"jwt.secret-file", "data/jwt.secret"},
    {"moderation.on", "true"},
    {"push.web-contact", "mailto:postmaster@example.com"},
    {"push.web-key-file", "data/web-push.key"},
    {"push.web-url", "https://example.com/chat/demo/"},
    {"search.on", "true"},
  };
  EXPECT_EQ(derived(x), expected);
}

TEST_F(public_defaults_test, changes_nothing_without_the_option) {
  EXPECT_EQ(dump(load({}).values, load({}).origins), dump({}, {}));
  const auto x = loaded({{"node.public-url", ""}});
  EXPECT_EQ(dump(x.values, {}), dump({}, {}));
  const auto closed
    = loaded({{"node.public-url", ""}, {"client-api.closed-on", "true"}});
  EXPECT_TRUE(closed.values.client_api.rename_on);
  EXPECT_TRUE(derived(closed).empty());
}

TEST_F(public_defaults_test, a_dump_names_it_for_each_value_that_it_changes) {
  const auto x = loaded({});
  const auto marked = derived(x);
  for (const auto& one : option_table())
    if (render(one, x.values) != render(one, {}))
      EXPECT_TRUE(marked.contains(full_name(one)) || x.is_given(full_name(one)))
        << full_name(one);
  EXPECT_NE(dump(x.values, x.origins)
              .find("; default with node.public-url\nstrict-payloads = true\n"),
            std::string::npos);
}

TEST_F(public_defaults_test, each_option_can_be_set_to_its_usual_default) {
  for (const auto& [key, unused] : derived(loaded({}))) {
    const auto& one = *find_option(key);
    auto usual = render(one, {});
    std::erase(usual, '"');
    const auto x = loaded({{key, usual}});
    EXPECT_EQ(render(one, x.values), render(one, {})) << key;
    EXPECT_TRUE(x.is_given(key)) << key;
  }
}

TEST_F(public_defaults_test, every_source_wins_but_not_the_defaults_of_v2) {
  const test::temp_folder home;
  std::ofstream{home / "node.conf"} << "[search]\non = false\n";
  const auto x = loaded({}, {.variables = {{"HOME", home / ""},
                                           {"JINDOU_BACKUP_DIR", ""},
                                           {"WK_EXTERNAL_WSADDR", "ws://a"}},
                             .file = home / "node.conf",
                             .wukongim = true,
                             .v2 = {{}, true, ""}})
                   .values;
  EXPECT_FALSE(x.search.on);
  EXPECT_EQ(x.backup.dir, "");
  EXPECT_EQ(x.gateway.external_ws_addr, "ws://a");
  EXPECT_TRUE(x.auth.token_auth_on);
  EXPECT_EQ(x.gateway.trusted_proxies, "127.0.0.1,::1");
}

TEST_F(public_defaults_test, leaves_out_what_a_set_option_excludes) {
  const std::pair<texts, std::vector<const char*>> cases[]{
    {{{"client-api.addr", ""}}, {"files.dir", "demo.client-api-urls"}},
    {{{"auth.token-auth-on", "false"}},
     {"client-api.addr", "jwt.secret-file", "files.dir"}},
    {{{"files.bucket-url", "https://s3.example.com/a"},
      {"files.access-key-id", "a"},
      {"files.secret-access-key", "b"}},
     {"files.dir", "files.public-url"}},
    {{{"jwt.jwks-file", "keys"}, {"jwt.issuer", "a"}, {"jwt.audience", "b"}},
     {"jwt.secret-file"}},
    {{{"moderation.on", "false"}}, {"rates.user-burst"}},
    {{{"node.public-url", "http://localhost"}}, {"gateway.external-wss-addr"}},
    {{{"gateway.external-ws-addr", "wss://a"}}, {"gateway.external-wss-addr"}},
    {own_tls("https://example.com"), {"gateway.trusted-proxies"}},
  };
  for (const auto& [given, absent] : cases)
    for (const auto* key : absent)
      EXPECT_FALSE(derived(loaded(given)).contains(key)) << key;
  EXPECT_FALSE(creates_jwt_secret(with({{"jwt.secret-file", "a"}}).values));
}

TEST_F(public_defaults_test, with_its_own_tls_the_node_listens_at_the_url) {
  const texts cases{{"https://example.com", "0.0.0.0:443"},
                    {"https://[2001:db8::1]:8443", "[::]:8443"},
                    {"https://localhost:8443", "127.0.0.1:8443"},
                    {"https://[::1]:8443", "[::1]:8443"}};
  for (const auto& [url, listener] : cases)
    EXPECT_EQ(loaded(own_tls(url)).values.client_api.addr, listener);
  EXPECT_EQ(load({.flags = as_flags(own_tls("http://a"))}).errors.size(), 1u);
}

TEST_F(public_defaults_test, a_closed_service_has_no_groups_and_no_renaming) {
  auto x = loaded({{"client-api.closed-on", "true"}}).values.client_api;
  EXPECT_FALSE(x.groups_on || x.rename_on);
  x = loaded({{"client-api.closed-on", "true"},
              {"client-api.groups-on", "true"},
              {"client-api.rename-on", "true"}})
        .values.client_api;
  EXPECT_TRUE(x.groups_on && x.rename_on);
}

TEST_F(public_defaults_test, only_the_installed_service_has_its_own_backups) {
  const texts installed{{"node.data-dir", "/var/lib/jindou/"}};
  has_file_flag = true;
  EXPECT_EQ(with(installed).values.backup.dir, "/var/lib/jindou/backups");
  files = {"/var/backups/jindou"};
  EXPECT_EQ(with(installed).values.backup.dir, "/var/backups/jindou");
  EXPECT_EQ(with({{"node.data-dir", "../a"}}).values.backup.dir,
            "/srv/a/backups");
  has_file_flag = false;
  EXPECT_EQ(with(installed).values.backup.dir, "/var/lib/jindou/backups");
}

TEST_F(public_defaults_test, a_member_is_told_what_it_still_needs) {
  auto x = with(member()).values;
  EXPECT_TRUE(validate(x));
  EXPECT_EQ(x.files.dir + x.jwt.secret_file + x.push.web_key_file, "");
  ASSERT_EQ(x.warnings.size(), 3u);
  EXPECT_NE(x.warnings[0].find("files.bucket-url"), std::string::npos);
  EXPECT_NE(x.warnings[1].find("data/jwt.secret"), std::string::npos);
  EXPECT_NE(x.warnings[2].find("data/web-push.key"), std::string::npos);
  files = {"data/jwt.secret", "data/web-push.key"};
  x = with(member({{"files.bucket-url", ""}})).values;
  EXPECT_TRUE(x.warnings.empty());
  EXPECT_EQ(x.jwt.secret_file, "data/jwt.secret");
  EXPECT_EQ(x.push.web_key_file, "data/web-push.key");
  EXPECT_FALSE(creates_jwt_secret(x));
}

TEST_F(public_defaults_test, an_error_names_the_source_of_the_url) {
  const auto x = std::get<ending>(
    parse({}, {}, {{"JINDOU_NODE_PUBLIC_URL", "chat.example.org"}}));
  EXPECT_EQ(x.code, exit_config);
  EXPECT_EQ(x.text, "JINDOU_NODE_PUBLIC_URL: node.public-url must begin with "
                    "https:// or http://. Write https://chat.example.org\n");
}

} // namespace
} // namespace jindou::configs
