#include "apps/node/start/banner/public_banner.hpp"

#include <gtest/gtest.h>

namespace jindou::app {
namespace {

class public_banner_test : public testing::Test {
protected:
  public_banner_test() {
    x.node.public_url = "https://chat.example.com";
    x.jwt.secret_file = "data/jwt.secret";
    x.push.web_key_file = "data/web-push.key";
    x.backup.dir = "/srv/data/backups";
    node.data_dir = "data";
    node.client_api = "127.0.0.1:5002";
    node.inspection = "127.0.0.1:5301";
    node.demo = true;
  }

  bool has(std::string_view text) const {
    return public_banner(x, node).find(text) != std::string::npos;
  }

  option_values x;
  banner_facts node;
};

TEST_F(public_banner_test, says_what_is_on_and_what_to_paste) {
  EXPECT_TRUE(has("on        chat page, JWT login, Web Push, backups\n"));
  EXPECT_TRUE(has("off       files, search, moderation, user groups\n"));
  EXPECT_TRUE(has("data/jwt.secret") && has("data/web-push.key"));
  EXPECT_TRUE(has("<jindou-chat server=\"https://chat.example.com\""));
  EXPECT_EQ(public_banner({}, node), "");
}

TEST_F(public_banner_test, warns_of_backups_that_have_no_other_disk) {
  EXPECT_FALSE(has("share a disk"));
  node.backups_share_disk = true;
  EXPECT_TRUE(has("share a disk"));
  x.backup.command = "copy";
  EXPECT_FALSE(has("share a disk"));
  x.backup.command = "";
  x.backup.url = "https://s3.example.org/chat-backups";
  EXPECT_FALSE(has("share a disk"));
}

TEST_F(public_banner_test, names_a_proxy_only_if_users_need_one) {
  EXPECT_TRUE(has("--from chat.example.com --to 127.0.0.1:5002\n"));
  x.node.public_url = "https://example.com/chat";
  EXPECT_TRUE(has("pass https://example.com/chat/ to 127.0.0.1:5002"));
  x.node.public_url = "http://localhost:5002";
  EXPECT_FALSE(has("proxy") || has("trial"));
  x.node.public_url = "http://10.0.0.1:5002";
  EXPECT_TRUE(has("has no TLS") && has("--client-api.addr=0.0.0.0:5002"));
  x.node.public_url = "https://example.com";
  node.client_api_tls = true;
  EXPECT_FALSE(has("proxy"));
}

TEST_F(public_banner_test, gives_a_caddy_command_only_if_it_works) {
  x.node.public_url = "http://chat.example.com";
  EXPECT_TRUE(has("--from :80 --to 127.0.0.1:5002\n"));
  x.node.public_url = "http://10.0.0.1:8080";
  EXPECT_TRUE(has("--from :8080 --to 127.0.0.1:5002\n"));
  x.node.public_url = "http://chat.example.com:443";
  EXPECT_TRUE(has("Let a proxy pass") && !has("caddy"));
  x.node.public_url = "https://chat.example.com:5002";
  EXPECT_TRUE(has("or in client-api.addr.\n") && !has("caddy"));
  x.node.public_url = "http://chat.example.com:5301";
  EXPECT_TRUE(has("or in inspection.addr.\n") && !has("caddy"));
}

TEST_F(public_banner_test, gives_no_command_that_changes_the_trust_store) {
  for (const auto* url : {"https://localhost:8443", "https://10.0.0.1",
                          "https://[fd00::1]", "https://chat.local"}) {
    x.node.public_url = url;
    EXPECT_TRUE(has("Rehearse without") && !has("reverse-proxy")) << url;
  }
}

TEST_F(public_banner_test, shows_one_way_to_log_in) {
  node.demo_secret_file = "data/demo.secret";
  node.has_public_login = true;
  const auto shows = [this](std::string_view text) {
    node.public_lines = public_banner(x, node);
    return banner(node).find(text) != std::string::npos;
  };
  EXPECT_TRUE(shows("login-link"));
  EXPECT_FALSE(shows("demo.secret") || shows("--token"));
  x.inspection.payloads_on = false;
  EXPECT_TRUE(shows("demo.secret"));
  EXPECT_FALSE(shows("login-link") || shows("--token"));
}

TEST_F(public_banner_test, gives_a_login_command_only_if_it_works) {
  EXPECT_TRUE(has("  jindou-shell -e \"login-link alice\"\n"));
  node.data_dir = "/ann's data";
  EXPECT_TRUE(has("--secret-file '/ann'\\''s data/operate.secret' -e"));
  x.inspection.payloads_on = false;
  EXPECT_FALSE(has("login-link"));
}

TEST_F(public_banner_test, suggests_no_guessable_token_on_a_public_host) {
  EXPECT_NE(banner(node).find("alice-secret"), std::string::npos);
  node.is_public = true;
  EXPECT_EQ(banner(node).find("alice-secret"), std::string::npos);
}

} // namespace
} // namespace jindou::app
