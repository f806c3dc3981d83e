#include "messages/options.hpp"
#include "messages/policy/tenants.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace jindou {

namespace {

option_values with_separator(std::string text) {
  option_values res;
  res.client_api.tenant_separator = std::move(text);
  return res;
}

} // namespace

TEST(tenants_test, takes_the_text_before_the_first_separator) {
  const auto x = with_separator(":");
  EXPECT_EQ(tenant_of(x, "acme:ann"), "acme");
  EXPECT_EQ(tenant_of(x, "acme:north:ann"), "acme");
  EXPECT_EQ(tenant_of(x, "acme"), "");
  EXPECT_EQ(tenant_of(x, ":acme:ann"), "");
  EXPECT_EQ(tenant_of(with_separator("--"), "a-b--ann"), "a-b");
  EXPECT_EQ(tenant_of(with_separator(""), "acme:ann"), "");
}

TEST(tenants_test, connects_only_users_with_the_same_tenant) {
  const auto x = with_separator(":");
  EXPECT_TRUE(share_tenant(x, "acme:ann", "acme:ben"));
  for (const auto* other : {"acme2:bob", "Acme:bob", "acme", "x:acme:bob"}) {
    EXPECT_FALSE(share_tenant(x, "acme:ann", other)) << other;
    EXPECT_FALSE(share_tenant(x, other, "acme:ann")) << other;
  }
  EXPECT_FALSE(share_tenant(x, "ann", "ben"));
  EXPECT_FALSE(share_tenant(x, ":ann", ":ben"));
}

TEST(tenants_test, gives_no_tenant_to_a_uid_that_needs_no_token) {
  auto x = with_separator(":");
  const auto visitor = "acme:mal" + x.auth.visitors_suffix;
  x.auth.visitors_on = true;
  EXPECT_FALSE(share_tenant(x, visitor, "acme:ann"));
  x.auth.visitors_on = false;
  EXPECT_TRUE(share_tenant(x, visitor, "acme:ann"));
}

} // namespace jindou
