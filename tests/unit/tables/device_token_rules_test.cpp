#include "storage/state/reads/state_views.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <string>

namespace jindou::test {
namespace {

struct device_token_rules_test : testing::Test, revision_world {
  errc give(const std::string& id, std::uint8_t flag = 1) {
    return run(command::device_token_put{"ann", flag, id, device_level::slave,
                                         std::string(token_hash_bytes, 'a')})
      .error;
  }

  void revoke(const std::string& id) {
    EXPECT_EQ(run(command::devices_log_out{"ann", 1, false, id}).error,
              errc::none);
  }

  void share(const char* token) {
    run(command::device_put{"ann", 1, device_level::slave, token});
  }

  user_view view(const std::string& id, int flag = 1) {
    fetch_user query{"ann", flag, {}};
    query.device_id = id;
    return *storage::view_of(query, node.replica());
  }

  bool has_token(const std::string& id, int flag = 1) {
    return std::ranges::count(view(id, flag).device_tokens, id,
                              &keyed::device_token_row::device_id)
           != 0;
  }
};

TEST_F(device_token_rules_test, replaces_the_oldest_token_of_a_full_flag) {
  raise_level();
  give("other flag", 0);
  for (std::size_t i = 0; i < device_tokens_per_flag_max; ++i)
    give(std::to_string(i));
  give("0");
  EXPECT_EQ(view("").device_tokens.size(), device_tokens_per_flag_max);
  give("new");
  EXPECT_EQ(view("").device_tokens.size(), device_tokens_per_flag_max);
  EXPECT_FALSE(has_token("1"));
  EXPECT_TRUE(has_token("0") && has_token("new") && has_token("other flag", 0));
  EXPECT_EQ(give(""), errc::invalid_argument);
  EXPECT_EQ(give(std::string(129, 'x')), errc::invalid_argument);
}

TEST_F(device_token_rules_test, a_device_stays_revoked_if_its_token_gives_way) {
  raise_level();
  share("shared");
  revoke("lost");
  give("lost");
  for (std::size_t i = 0; i < device_tokens_per_flag_max; ++i)
    give(std::to_string(i));
  EXPECT_FALSE(has_token("lost"));
  EXPECT_TRUE(view("lost").is_revoked_device);
  EXPECT_FALSE(view("lost", 0).is_revoked_device);
  EXPECT_FALSE(view("0").is_revoked_device);
}

TEST_F(device_token_rules_test, ends_the_shared_token_to_forget_revocations) {
  raise_level();
  share("shared");
  give("kept");
  for (std::size_t i = 0; i < revoked_devices_per_flag_max; ++i)
    revoke(std::to_string(i));
  revoke("0");
  EXPECT_EQ(view("0").asked_device.value().token, "shared");
  revoke("one more");
  EXPECT_EQ(view("0").asked_device.value().token, "");
  EXPECT_FALSE(view("0").is_revoked_device);
  EXPECT_TRUE(view("one more").is_revoked_device);
  EXPECT_TRUE(has_token("kept"));
}

TEST_F(device_token_rules_test, a_logout_ends_only_the_tokens_that_it_names) {
  raise_level();
  for (const auto flag : std::array<std::uint8_t, 3>{0, 1, 7})
    for (const auto* id : {"a", "b"})
      give(id, flag);
  run(command::devices_log_out{"ann", 0, true, "a"});
  EXPECT_FALSE(has_token("a", 0) || has_token("a", 1) || has_token("a", 7));
  EXPECT_TRUE(view("a", 2).is_revoked_device && view("a", 7).is_revoked_device);
  run(command::devices_log_out{"ann", 1});
  EXPECT_FALSE(has_token("b", 1) || view("a", 1).is_revoked_device);
  EXPECT_TRUE(has_token("b", 0) && view("a", 0).is_revoked_device);
  run(command::devices_log_out{"ann", 1, true});
  EXPECT_FALSE(has_token("b", 0) || has_token("b", 7));
}

TEST_F(device_token_rules_test, an_erased_user_keeps_and_gets_no_row) {
  raise_level();
  give("a");
  revoke("b");
  run(command::user_drop{"ann"});
  revoke("c");
  auto& rows = node.replica().rows();
  EXPECT_FALSE(*rows.has<keyed::device_token_row>("ann"));
  EXPECT_FALSE(*rows.has<keyed::revoked_device_row>("ann"));
  EXPECT_FALSE(view("").exists);
}

} // namespace
} // namespace jindou::test
