#include "apps/node/start/banner/start_advice.hpp"

#include <gtest/gtest.h>

using namespace jindou;

TEST(start_advice_test, names_the_option_of_a_port_that_is_taken) {
  configs::options x;
  x.http.addr = "127.0.0.1:5001";
  auto got = app::explained(
    "cannot listen on 127.0.0.1:5001: Address already in use", x);
  EXPECT_EQ(got.key, "http.addr");
  EXPECT_EQ(got.text.find("http.addr: cannot listen on 127.0.0.1:5001"), 0u);
  EXPECT_NE(got.text.find("choose another port"), std::string::npos);
}

TEST(start_advice_test, distinguishes_certificate_and_key) {
  configs::options x;
  EXPECT_EQ(app::explained("certificate file 'c' cannot be read", x).key,
            "gateway.tls-cert-file");
  EXPECT_EQ(app::explained("key file 'k' cannot be read", x).key,
            "gateway.tls-key-file");
  EXPECT_EQ(app::explained("key does not fit the certificate, key file 'k': "
                           "key values mismatch",
                           x)
              .key,
            "gateway.tls-key-file");
}

TEST(start_advice_test, names_the_option_of_an_unreadable_token) {
  auto got = app::explained("manager token /etc/t: Permission denied", {}).text;
  EXPECT_EQ(got.find("http.manager-token-file: manager token /etc/t"), 0u);
}

TEST(start_advice_test, leaves_other_reasons_alone) {
  auto got = app::explained("the disk is full", {});
  EXPECT_EQ(got.key, "");
  EXPECT_EQ(got.text, "the disk is full");
}

TEST(start_advice_test, warns_of_a_public_api_without_a_token) {
  configs::options x;
  EXPECT_TRUE(app::option_warnings(x).empty());
  x.http.addr = "0.0.0.0:5001";
  EXPECT_TRUE(app::option_warnings(x).empty());
  x.http.manager_token_on = false;
  ASSERT_EQ(app::option_warnings(x).size(), 1u);
  EXPECT_NE(app::option_warnings(x)[0].find("http.manager-token-on"),
            std::string::npos);
  for (auto near : {"127.0.0.1:5001", "127.8.0.1:1", "[::1]:5001"}) {
    x.http.addr = near;
    EXPECT_TRUE(app::option_warnings(x).empty()) << near;
  }
}

TEST(start_advice_test, warns_of_a_short_token_and_of_an_unused_token_file) {
  configs::options x;
  x.http.manager_token = "0123456789abcdef";
  EXPECT_TRUE(app::option_warnings(x).empty());
  x.http.manager_token = "hush";
  x.http.manager_token_file = "/etc/token";
  const auto all = app::option_warnings(x);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_TRUE(all[0].starts_with("http.manager-token is shorter"));
  EXPECT_EQ(all[0].find("hush"), std::string::npos);
  EXPECT_TRUE(all[1].starts_with("http.manager-token-file has no effect"));
}

TEST(start_advice_test, warns_of_a_push_contact_that_apple_rejects) {
  configs::options x;
  x.push.web_key_file = "web.key";
  for (const auto* local :
       {"mailto:ops@localhost", "mailto:a@Box.LOCAL?subject=x",
        "https://chat.localhost:8443/a"}) {
    x.push.web_contact = local;
    ASSERT_EQ(app::option_warnings(x).size(), 1U) << local;
    EXPECT_TRUE(app::option_warnings(x)[0].starts_with("push.web-contact"));
  }
  for (const auto* good : {"mailto:localhost@example.com", "mailto:a@glocal",
                           "https://example.com/a@b.local"}) {
    x.push.web_contact = good;
    EXPECT_TRUE(app::option_warnings(x).empty()) << good;
  }
}

TEST(start_advice_test, warns_of_a_private_network_only_if_links_lack_tls) {
  configs::options x;
  x.cluster.private_network = true;
  EXPECT_TRUE(app::option_warnings(x).empty());
  x.cluster.members = "1@im1:5400, 2@im2:5400";
  ASSERT_EQ(app::option_warnings(x).size(), 1U);
  EXPECT_TRUE(app::option_warnings(x)[0].starts_with("cluster.private-net"));
  x.cluster.tls_cert_file = "node.pem";
  EXPECT_TRUE(app::option_warnings(x).empty());
}
