#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/cluster/secret_transfer.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>

namespace jindou::app {
namespace {

using action = secret_transfer::action;

/// Node 1 is an active member, and node 3 joins.
class secret_transfer_test : public testing::Test {
protected:
  secret_transfer_test() {
    list.all = {{{1, "a", 1}, 0, member_state::active, "one"},
                {{3, "c", 1}, 1, member_state::joining, "three"}};
  }

  static peer::link_state link_to(node_id node, std::string uuid) {
    return {.node = node, .epoch = 7, .up = true, .data_uuid = std::move(uuid)};
  }

  void link(std::string uuid_of_joiner = "three") {
    member.on_link(link_to(3, std::move(uuid_of_joiner)), &list);
    joiner.on_link(link_to(1, "one"), nullptr);
  }

  /// Delivers the requests and their responses. Returns the number of the
  /// responses.
  std::size_t exchange() {
    for (auto& x : joiner.take())
      member.on_batch({3, x.epoch, x.service, x.records}, &list);
    auto responses = member.take();
    for (auto& x : responses)
      joiner.on_batch({1, x.epoch, x.service, x.records}, &list);
    return responses.size();
  }

  member_list list;
  secret_set secrets{"token",    "look", "operate", "",
                     "moderate", "",     "one\ntwo"};
  secret_transfer member{{1, "one", secrets}};
  secret_transfer joiner{{3, "three", {"a", "b", "c", ""}, true}};
};

TEST_F(secret_transfer_test, restarts_only_after_it_has_stored_the_secrets) {
  list.all[1].state = member_state::awaited;
  link();
  EXPECT_EQ(exchange(), 0U);
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  list.all[1].state = member_state::joining;
  EXPECT_EQ(joiner.next(&list, true, 0), action::remember);
  EXPECT_EQ(joiner.next(&list, true, 0), action::none);
  EXPECT_EQ(exchange(), 1U);
  ASSERT_EQ(joiner.next(&list, true, 1), action::store);
  EXPECT_EQ(joiner.received(), secrets);
  EXPECT_EQ(joiner.next(&list, true, 1), action::restart);
}

TEST_F(secret_transfer_test, fetches_after_a_kill_even_if_it_is_promoted_soon) {
  link();
  exchange();
  list.all[1].state = member_state::active;
  EXPECT_EQ(joiner.next(&list, false, 0), action::store);
  EXPECT_EQ(joiner.next(&list, false, 0), action::restart);
}

TEST_F(secret_transfer_test, responds_only_to_the_directory_that_joins) {
  link("another");
  EXPECT_EQ(exchange(), 0U);
}

TEST_F(secret_transfer_test, does_not_respond_to_an_active_member) {
  list.all[1].state = member_state::active;
  link();
  EXPECT_EQ(exchange(), 0U);
}

TEST_F(secret_transfer_test, does_not_pass_on_secrets_that_are_still_due) {
  member = secret_transfer{{1, "one", secrets, true, true}};
  link();
  EXPECT_EQ(exchange(), 0U);
}

TEST_F(secret_transfer_test, warns_and_restarts_if_no_member_responds) {
  EXPECT_EQ(joiner.next(&list, true, 0), action::remember);
  EXPECT_EQ(joiner.next(&list, true, 0), action::none);
  EXPECT_EQ(joiner.next(&list, true, 9'999), action::none);
  EXPECT_EQ(joiner.next(&list, true, 10'000), action::warn);
  EXPECT_EQ(joiner.next(&list, true, 10'000), action::restart);
}

TEST_F(secret_transfer_test, never_continues_without_an_awaited_secret) {
  joiner = secret_transfer{
    {3, "three", {"a"}, true, false, false, {jwt_secrets_place}}};
  EXPECT_FALSE(joiner.is_incomplete()) << "it can still be a founder";
  EXPECT_EQ(joiner.next(&list, true, 0), action::remember);
  EXPECT_EQ(joiner.next(&list, true, 0), action::none);
  EXPECT_EQ(joiner.next(&list, true, 10'000), action::warn);
  EXPECT_EQ(joiner.next(&list, true, 99'000), action::none);
  EXPECT_TRUE(joiner.is_incomplete());
  list.all[1].state = member_state::active;
  link("another");
  EXPECT_EQ(joiner.next(&list, true, 99'000), action::none);
  EXPECT_EQ(exchange(), 0U) << "only the listed directory gets them";
  member.on_link({.node = 3}, &list);
  link();
  EXPECT_EQ(joiner.next(&list, false, 99'000), action::none);
  EXPECT_EQ(exchange(), 1U);
  ASSERT_EQ(joiner.next(&list, false, 99'000), action::store);
  EXPECT_EQ(joiner.received(),
            (secret_set{"", "", "", "", "", "", "one\ntwo"}));
  EXPECT_EQ(joiner.next(&list, false, 99'000), action::restart);
}

TEST_F(secret_transfer_test, keeps_its_secrets_only_after_a_bootstrap) {
  list.all[1] = {{3, "c", 1}, 1, member_state::active, "predecessor"};
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  list.all[1].data_uuid = "three";
  EXPECT_EQ(joiner.next(&list, false, 0), action::keep);
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  joiner = secret_transfer{{3, "three", secrets, true, true}};
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  EXPECT_EQ(joiner.next(&list, false, 10'000), action::warn);
}

TEST_F(secret_transfer_test, ignores_secrets_that_it_could_not_read_back) {
  for (const auto& text :
       {std::string{"a\nb\nc\n"}, std::string{" \nb\nc\nd\ne\nf\n"},
        std::string(1'025, 'a') + "\nb\nc\nd\ne\nf\n"}) {
    link();
    auto bytes = as_bytes(text);
    shared_bytes body{byte_vector{bytes.begin(), bytes.end()}};
    joiner.on_batch({1, 7, peer::service::secrets, {{2, {}, body}}}, &list);
    EXPECT_EQ(joiner.next(nullptr, false, 0), action::none);
  }
}

TEST_F(secret_transfer_test, members_take_the_webhook_secret_of_the_first) {
  member = secret_transfer{
    {1, "one", {"token", "", "", "first"}, false, false, true}};
  joiner
    = secret_transfer{{3, "three", {"", "", "", "own"}, false, false, true}};
  list.all[1].state = member_state::active;
  link("another");
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  EXPECT_EQ(exchange(), 0U) << "only the listed directory gets it";
  member.on_link({.node = 3}, &list);
  link();
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  EXPECT_EQ(exchange(), 1U);
  ASSERT_EQ(joiner.next(&list, false, 0), action::store_webhook_secret);
  EXPECT_EQ(joiner.received_webhook_secret(), "first");
  EXPECT_EQ(joiner.next(&list, false, 0), action::none);
  EXPECT_TRUE(joiner.take().empty());
  EXPECT_EQ(member.next(&list, false, 0), action::keep_webhook_secret);
}

TEST_F(secret_transfer_test, holds_back_a_webhook_secret_that_may_change) {
  member
    = secret_transfer{{2, "two", {"token", "", "", "own"}, false, false, true}};
  list.all.push_back({{2, "b", 1}, 2, member_state::active, "two"});
  link();
  exchange();
  ASSERT_EQ(joiner.next(&list, true, 0), action::store);
  EXPECT_EQ(joiner.received(), secret_set{"token"});
}

TEST(member_secrets_test, takes_optional_files_only_into_a_new_store) {
  const test::temp_folder folder;
  option_values config;
  config.node.data_dir = folder.path();
  config.node.public_url = "https://chat.example.com";
  const auto files = secret_files_of(config);
  secret_set given;
  given[jwt_secrets_place] = "one\ntwo";
  member_secrets old{files, folder.path()};
  ASSERT_TRUE(old.replace(given));
  old.keep();
  EXPECT_FALSE(std::filesystem::exists(folder / "jwt.secret"));
  EXPECT_TRUE(member_secrets(files, folder.path(), true).wants_secrets());
  ASSERT_TRUE(member_secrets(files, folder.path()).replace(given));
  EXPECT_EQ(member_secrets(files, folder.path()).awaited(),
            std::vector{web_key_place});
  EXPECT_EQ(member_secrets(files, folder.path()).values()[jwt_secrets_place],
            "one\ntwo");
}

TEST(member_secrets_test, replaces_only_generated_files_after_a_restart) {
  const test::temp_folder folder;
  option_values config;
  config.node.data_dir = folder.path();
  config.webhook.secret_file = folder / "hook";
  auto files = secret_files_of(config);
  ASSERT_TRUE(write_secret(files[1], "given before"));
  ASSERT_TRUE(member_secrets(files, folder.path()).mark_due());
  member_secrets aut{files, folder.path()};
  EXPECT_TRUE(aut.due());
  ASSERT_TRUE(write_secret(files[2], "given later"));
  EXPECT_EQ(aut.generated(), files[0].path + ", " + files[4].path);
  EXPECT_TRUE(aut.wants_webhook_secret());
  ASSERT_TRUE(aut.replace({"token", "look", "operate", "hook", "mod"}));
  const member_secrets after{files, folder.path()};
  EXPECT_EQ(after.values(), (secret_set{"token", "given before", "given later",
                                        "hook", "mod"}));
  EXPECT_FALSE(after.due());
  using std::filesystem::perms;
  EXPECT_EQ(std::filesystem::status(files[0].path).permissions(),
            perms::owner_read | perms::owner_write);
}

TEST(member_secrets_test, neither_stores_nor_offers_a_token_given_as_a_value) {
  const test::temp_folder folder;
  option_values config;
  config.node.data_dir = folder.path();
  config.http.manager_token = " a b\n";
  EXPECT_EQ(given_manager_token(config), "a b");
  member_secrets aut{secret_files_of(config), folder.path()};
  EXPECT_EQ(aut.values().front(), "");
  EXPECT_EQ(aut.generated_for_back_end(), "");
  ASSERT_TRUE(aut.replace({"token", "look", "operate", ""}));
  const auto file = manager_token_file(config).path;
  EXPECT_FALSE(std::filesystem::exists(file));
  // White space alone is no token, so the API stays closed by the file.
  config.http.manager_token = " \n";
  const member_secrets blank{secret_files_of(config), folder.path()};
  EXPECT_EQ(blank.generated_for_back_end(), file);
}

} // namespace
} // namespace jindou::app
