#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http::test {

namespace {

class group_endpoints_test : public http_fixture {
protected:
  group_endpoints_test() {
    node.serve(options);
  }

  ~group_endpoints_test() override {
    // Stop the listener before the fake node that it calls is destroyed.
    listener.reset();
  }

  fake_node node;
};

} // namespace

TEST_F(group_endpoints_test, names_upgrade_finalize_for_a_group_with_own_id) {
  options.node.has_level = [](auto x) { return x < sixth_feature_level; };
  node.applied_error = node.proposal_error = errc::unsupported;
  for (const auto* path : {"/channel/role", "/channel/silence"}) {
    const auto res = post(path, R"({"channel_id":"class-7","channel_type":2,
      "member_uid":"ann","role":2,"silenced":1})");
    EXPECT_EQ(res.status, 503U) << path;
    EXPECT_NE(res.body.find("`upgrade finalize`"), std::string::npos) << path;
  }
}

TEST_F(group_endpoints_test, names_upgrade_finalize_for_an_observer) {
  options.node.has_level = [](auto x) { return x < seventh_feature_level; };
  const auto res = post("/channel/observer_add", R"({"channel_id":"ticket",
    "channel_type":2,"observers":["oli"]})");
  EXPECT_EQ(res.status, 503U);
  EXPECT_NE(res.body.find("`upgrade finalize`"), std::string::npos);
}

} // namespace jindou::actors::http::test
