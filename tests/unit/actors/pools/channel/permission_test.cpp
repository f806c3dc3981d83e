#include "actors/pools/channel/permission.hpp"
#include "messages/options.hpp"

#include <gtest/gtest.h>

using namespace jindou;
using namespace jindou::actors;

namespace flags = command::channel_flags;

TEST(permission_test, refuses_a_banned_channel_before_a_disbanded_one) {
  EXPECT_EQ(permission::of_channel(2, flags::ban | flags::disband),
            errc::banned);
  EXPECT_EQ(permission::of_channel(2, flags::disband), errc::disbanded);
  EXPECT_EQ(permission::of_channel(2, 0), errc::none);
}

TEST(permission_test, asks_no_channel_rule_of_service_channels) {
  for (auto type : {channel_type::customer_service, channel_type::info,
                    channel_type::visitors, channel_type::agent})
    EXPECT_EQ(permission::of_channel(type, flags::ban | flags::disband),
              errc::none)
      << int{type};
}

TEST(permission_test, lets_http_and_system_accounts_pass) {
  for (std::uint8_t type = 0; type <= 12; ++type)
    for (permission::sender who : {permission::sender{"u", true, false},
                                   permission::sender{"u", false, true}}) {
      EXPECT_FALSE(permission::asks_channel(who, type, "a@b"));
      EXPECT_EQ(permission::person_to_ask(who, type, "a@b"), "");
    }
  EXPECT_TRUE(permission::asks_channel({"u"}, 2, "g"));
}

TEST(permission_test, lets_both_ends_of_an_agent_channel_write) {
  EXPECT_FALSE(permission::asks_channel({"u"}, 11, "u@bot"));
  EXPECT_FALSE(permission::asks_channel({"bot"}, 11, "u@bot"));
  EXPECT_TRUE(permission::asks_channel({"x"}, 11, "u@bot"));
}

TEST(permission_test, lets_a_visitor_write_to_its_own_channel_only) {
  EXPECT_FALSE(permission::asks_channel({"v"}, 10, "v"));
  EXPECT_TRUE(permission::asks_channel({"w"}, 10, "v"));
}

TEST(permission_test, asks_whoever_gets_messages_because_of_his_name) {
  struct channel_of_a {
    std::uint8_t type;
    const char* id;
    const char* asked;
  };
  for (auto [type, id, asked] :
       {channel_of_a{1, "b@a", "b"}, channel_of_a{1, "a@b____cmd", "b"},
        channel_of_a{1, "odd", ""}, channel_of_a{11, "a@bot", "bot"},
        channel_of_a{3, "v|shop", "v"}, channel_of_a{3, "v____cmd", "v"},
        channel_of_a{3, "a|shop", ""}, channel_of_a{10, "v", "v"},
        channel_of_a{10, "a", ""}, channel_of_a{2, "g", ""},
        channel_of_a{6, "a", ""}, channel_of_a{251, "v|x", ""}})
    EXPECT_EQ(permission::person_to_ask({"a"}, type, id), asked)
      << int{type} << ' ' << id;
}

TEST(permission_test, puts_the_deny_list_of_a_person_first) {
  for (auto type : {channel_type::person, channel_type::customer_service,
                    channel_type::visitors, channel_type::agent})
    EXPECT_EQ(permission::of_person({true, true, true}, {type, true, true}),
              errc::denied);
  EXPECT_EQ(permission::of_person({false, false, false}, {1, true}),
            errc::none);
  EXPECT_EQ(permission::of_person({false, false, false}, {1, false}),
            errc::not_allowed);
  EXPECT_EQ(permission::of_person({false, true, true}, {1, false}), errc::none);
}

TEST(permission_test, counts_a_common_tenant_as_an_entry_of_the_allow_list) {
  option_values options;
  options.client_api.tenant_separator = ":";
  const auto ask = [&options](permission::contact users, person_view lists) {
    return permission::of_contact(options, users, lists, {1, false});
  };
  const ruling apart{errc::not_allowed, rejection_cause::other_tenant};
  EXPECT_EQ(ask({"acme:ann", "acme:ben"}, {}), ruling{});
  EXPECT_EQ(ask({"acme:ann", "acme:ben"}, {true}), ruling{errc::denied});
  EXPECT_EQ(ask({"acme:ann", "acme2:bob"}, {}), apart);
  EXPECT_EQ(ask({"resident", "acme:ann"}, {}), apart);
  EXPECT_EQ(ask({"acme:ann", "acme2:bob"}, {false, true, true}), ruling{});
  EXPECT_EQ(ask({"ann", "ben"}, {}), ruling{errc::not_allowed});
}

TEST(permission_test, hides_a_group_from_outsiders_only_with_tenants) {
  using permission::is_hidden_from_outsiders;
  const channel_key ticket{channel_type::group, "ticket"};
  option_values options;
  options.client_api.closed_on = true;
  EXPECT_FALSE(is_hidden_from_outsiders(options, {"ann"}, ticket));
  options.client_api.tenant_separator = ":";
  EXPECT_TRUE(is_hidden_from_outsiders(options, {"ann"}, ticket));
  EXPECT_FALSE(is_hidden_from_outsiders(options, {"ann", true}, ticket));
  EXPECT_FALSE(is_hidden_from_outsiders(options, {"ann", false, true}, ticket));
  EXPECT_FALSE(is_hidden_from_outsiders(options, {"ann"}, {1, "ann@ben"}));
}

TEST(permission_test, excuses_staff_and_agents_from_the_allow_list) {
  for (auto type : {channel_type::customer_service, channel_type::visitors,
                    channel_type::agent}) {
    EXPECT_EQ(permission::of_person({false, false, true}, {type, false, false}),
              errc::not_allowed);
    EXPECT_EQ(permission::of_person({false, false, true}, {type, false, true}),
              errc::none)
      << "a subscriber";
    EXPECT_EQ(
      permission::of_person({false, false, false}, {type, false, false}),
      errc::none)
      << "he allows nobody in particular";
    EXPECT_EQ(permission::of_person({false, false, true}, {type, true, false}),
              errc::none);
  }
}

TEST(permission_test, lets_everybody_listen_to_a_data_channel_in_force) {
  EXPECT_EQ(permission::of_listener(7, 0, {false, false}), errc::none);
  EXPECT_EQ(permission::of_listener(7, 0, {true, true}), errc::denied);
  EXPECT_EQ(permission::of_listener(7, flags::ban, {true, true}), errc::banned);
  EXPECT_EQ(permission::of_listener(7, flags::disband, {true, false}),
            errc::disbanded);
}

TEST(permission_test, left_a_data_channel_with_an_allow_list_open) {
  EXPECT_EQ(permission::of_listener(7, 0, {false, false, false}),
            errc::not_allowed);
  EXPECT_EQ(permission::of_listener(7, 0, {false, false, true}), errc::none);
  EXPECT_EQ(permission::of_listener(7, 0, {true, false, false}), errc::none)
    << "a subscriber";
  EXPECT_EQ(permission::of_listener(7, 0, {true, true, false}), errc::denied);
}

TEST(permission_test, confirms_receivers_of_other_types_and_nobody_else) {
  for (std::uint8_t type = 0; type <= 12; ++type) {
    if (type == channel_type::data)
      continue;
    EXPECT_EQ(permission::of_listener(type, flags::ban, {true, true}),
              errc::none);
    EXPECT_EQ(permission::of_listener(type, 0, {false, false}),
              errc::not_subscribed);
  }
}

TEST(permission_test, keeps_the_order_of_the_group_rules) {
  EXPECT_EQ(permission::of_group({true, false, true, false}), errc::denied);
  EXPECT_EQ(permission::of_group({false, false, false, false}),
            errc::not_subscribed);
  EXPECT_EQ(permission::of_group({false, true, false, false}),
            errc::not_allowed);
  EXPECT_EQ(permission::of_group({false, true, false, true}), errc::none);
  EXPECT_EQ(permission::of_group({false, true, true, false}), errc::none);
}
