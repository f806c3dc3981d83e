#include "actors/chat/push/service/providers/provider_settings.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "configs/src/table/cluster_wide.hpp"
#include "configs/src/table/reload.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::app {
namespace {

struct push_keys_test : testing::Test {
  push_keys_test() {
    config.node.data_dir = folder.path();
    config.push.web_key_file = folder / "web.key";
  }

  /// Returns what a node that starts now tells the other members.
  member_profile profile() const {
    push_offer offer;
    EXPECT_TRUE(offer.open(config));
    member_profile res{configs::cluster_wide_options(config)};
    offer.describe(res);
    return res;
  }

  test::temp_folder folder;
  option_values config;
};

TEST_F(push_keys_test, replaces_only_a_web_key_that_the_node_has_generated) {
  member_secrets aut{secret_files_of(config), folder.path()};
  const auto generated = profile();
  secret_set given;
  given[web_key_place] = random_web_key();
  ASSERT_TRUE(aut.replace(given));
  EXPECT_NE(profile(), generated);
  secret_set other;
  other[web_key_place] = random_web_key();
  ASSERT_TRUE(aut.replace(other));
  EXPECT_EQ(*read_web_key(web_key_file(config)), given[web_key_place]);
}

TEST_F(push_keys_test, compares_the_web_key_and_not_its_spelling) {
  ASSERT_TRUE(write_secret(web_key_file(config), std::string(64, '1')));
  const auto in_hex = profile();
  const auto line = *read_web_key(web_key_file(config));
  ASSERT_TRUE(write_secret(web_key_file(config), "# a comment\n" + line));
  EXPECT_EQ(profile(), in_hex);
  EXPECT_LT(in_hex.options.size() + 3, member_profile::options_max)
    << "the keys for JWTs need three further entries";
}

TEST_F(push_keys_test, applies_reloaded_ids_of_the_keys_for_apns) {
  config.push = {};
  config.push.apns_key_file = config.push.apns_sandbox_key_file = "key.p8";
  config.push.apns_team_id = config.push.apns_topic = "same";
  auto fresh = config;
  fresh.push.apns_key_id = "first";
  fresh.push.apns_sandbox_key_id = "second";
  const auto used = actors::device_push::providers::provider_settings::parse(
    configs::taken_over(config, fresh),
    [](const std::string&) { return random_web_key(); });
  ASSERT_TRUE(used);
  EXPECT_EQ(used->apns->key_id, "first");
  EXPECT_EQ(used->apns_sandbox->key_id, "second");
}

} // namespace
} // namespace jindou::app
