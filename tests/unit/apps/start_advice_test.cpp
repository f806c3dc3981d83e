#include "apps/node/start/start_advice.hpp"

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
