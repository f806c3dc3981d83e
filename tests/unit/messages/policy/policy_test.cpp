#include "messages/basics/notes_id.hpp"
#include "messages/options.hpp"
#include "messages/policy/policy.hpp"
#include "messages/policy/rights.hpp"
#include "tests/support/known_facts.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::policy {
namespace {

namespace bit = command::channel_flags;
using keyed::member_role;
using reads = std::vector<unsigned>;

/// Ann is a plain member of a user group.
class policy_test : public ::testing::Test {
protected:
  policy_test() {
    options.client_api.groups_on = true;
    options.auth.whitelist_off_of_person = true;
  }

  ruling ask(action what = action::send) const {
    return decide(what, chat, uid, facts, options).why;
  }

  /// Returns what the policy asks for, if it knows only `known` at first.
  reads reads_of(action what, unsigned known = 0) const {
    reads res;
    auto some = facts;
    some.known = known;
    for (;;) {
      const auto x = decide(what, chat, uid, some, options);
      if (x.needs == 0)
        return res;
      EXPECT_NE(x.why, errc::none) << "an open decision must allow nothing";
      res.push_back(x.needs);
      some.known |= x.needs;
    }
  }

  reads reads_of_send() const {
    return reads_of(action::send, fact::bans | fact::member);
  }

  std::string_view shown(action what) const {
    auto preview = facts;
    preview.is_preview = true;
    return verdict_of(what, chat, uid, preview, options);
  }

  void chat_with(const std::string& peer) {
    chat = {channel_type::person, uid + "@" + peer};
    member = {};
  }

  option_values options;
  channel_key chat{channel_type::group, "g"};
  std::string uid = "ann";
  chat_facts facts = test::known_facts(
    {.member_count = 3, .user_group = true, .subscribed = true});
  member_facts& member = facts.member;
};

TEST_F(policy_test, the_send_ban_of_a_chat_stops_every_sender) {
  const ruling banned{errc::send_banned, rejection_cause::channel_send_banned};
  member.flags = bit::send_ban;
  EXPECT_EQ(ask(), errc::none);
  member.flags = bit::chat_send_ban;
  member.role = member_role::owner;
  for (const auto what : {action::send, action::edit, action::react,
                          action::upload, action::pin, action::change_profile})
    EXPECT_EQ(ask(what), banned);
  for (const auto what : {action::read, action::listen, action::recall,
                          action::unpin, action::remove_members})
    EXPECT_EQ(ask(what), errc::none);
  EXPECT_EQ(shown(action::send), "channel_send_banned");
  facts.from = origin::back_end;
  EXPECT_EQ(ask(), banned);
}

TEST_F(policy_test, reason_5_reveals_no_notes_and_no_other_tenant) {
  options.node.v3_rules = true;
  member = {};
  EXPECT_EQ(ask(), errc::not_found);
  chat = notes_channel_of({channel_type::group, "g"});
  EXPECT_EQ(ask(), errc::not_subscribed);
  chat.id = "acme:g";
  options.client_api.closed_on = true;
  options.client_api.tenant_separator = ":";
  EXPECT_EQ(ask(), errc::not_subscribed);
}

TEST_F(policy_test, keeps_the_order_of_the_errors_of_a_send) {
  using cause = rejection_cause;
  facts.user_flags = bit::send_ban | bit::muted_by_moderator;
  member.flags = bit::ban | bit::disband | bit::frozen | bit::read_only;
  member.subscribed = false;
  member.observer = member.denied = member.allows_some = true;
  EXPECT_EQ(ask(), (ruling{errc::send_banned, cause::muted}));
  facts.user_flags = 0;
  EXPECT_EQ(ask(), (ruling{errc::banned, cause::channel_banned}));
  member.flags &= ~bit::ban;
  EXPECT_EQ(ask(), ruling{errc::disbanded});
  member.flags &= ~bit::disband;
  EXPECT_EQ(ask(), (ruling{errc::not_allowed, cause::observer}));
  member.observer = false;
  EXPECT_EQ(ask(), (ruling{errc::denied, cause::silenced}));
  member.denied = false;
  EXPECT_EQ(ask(), ruling{errc::not_subscribed});
  member.subscribed = true;
  EXPECT_EQ(ask(), ruling{errc::not_allowed});
  member.allowed = true;
  EXPECT_EQ(ask(), ruling{errc::frozen});
  member.flags &= ~bit::frozen;
  EXPECT_EQ(ask(), (ruling{errc::not_allowed, cause::read_only}));
  member.role = member_role::administrator;
  EXPECT_EQ(ask(), ruling{});
}

TEST_F(policy_test, reads_for_a_send_only_what_decides_it) {
  EXPECT_EQ(reads_of_send(), reads{});
  member.flags = bit::read_only;
  EXPECT_EQ(reads_of_send(), (reads{fact::role, fact::accounts}));
  member.role = member_role::owner;
  EXPECT_EQ(reads_of_send(), reads{fact::role});
  member.flags |= bit::frozen;
  EXPECT_EQ(reads_of_send(), reads{});
  member.subscribed = false;
  EXPECT_EQ(reads_of_send(), reads{fact::accounts});
  member.flags = bit::ban;
  EXPECT_EQ(reads_of_send(), reads{});
  chat_with("ben");
  EXPECT_EQ(reads_of_send(), reads{fact::peer});
}

TEST_F(policy_test, confirms_a_guess_that_somebody_is_a_system_account) {
  chat_with("bot");
  facts.peer.denied = facts.peer_is_system = true;
  EXPECT_EQ(reads_of_send(), reads{fact::accounts});
  EXPECT_EQ(ask(), errc::none);
  std::swap(facts.is_system, facts.peer_is_system);
  EXPECT_EQ(reads_of_send(), reads{fact::accounts});
  EXPECT_EQ(ask(), errc::none);
}

TEST_F(policy_test, reads_for_a_call_only_what_decides_it) {
  EXPECT_EQ(reads_of(action::own_data), reads{});
  EXPECT_EQ(reads_of(action::recall), reads{fact::member});
  EXPECT_EQ(reads_of(action::leave), reads{fact::member});
  EXPECT_EQ(reads_of(action::silence), reads{fact::member});
  member.role = member_role::owner;
  EXPECT_EQ(reads_of(action::silence), (reads{fact::member, fact::bans}));
  chat_with("ben");
  EXPECT_EQ(reads_of(action::recall), reads{});
  EXPECT_EQ(reads_of(action::pin),
            (reads{fact::bans, fact::member | fact::peer}));
  chat_with("ann");
  EXPECT_EQ(reads_of(action::upload), reads{fact::bans});
}

TEST_F(policy_test, stops_a_system_account_as_an_observer_or_when_frozen) {
  facts.is_system = true;
  member = {.flags = bit::read_only, .denied = true, .allows_some = true};
  EXPECT_EQ(ask(), errc::none);
  member.flags |= bit::frozen;
  EXPECT_EQ(ask(), errc::frozen);
  member.observer = true;
  EXPECT_EQ(ask().cause, rejection_cause::observer);
  facts.from = origin::back_end_for_user;
  EXPECT_EQ(ask().cause, rejection_cause::observer);
  facts.from = origin::back_end;
  EXPECT_EQ(ask(), errc::none);
  member.flags |= bit::disband;
  EXPECT_EQ(ask(), errc::disbanded);
}

TEST_F(policy_test, lets_those_whom_the_id_names_write_to_a_service) {
  member = {.flags = bit::ban | bit::disband};
  const auto in = [this](std::uint8_t type, const std::string& id) {
    chat = {type, id};
    return ask();
  };
  EXPECT_EQ(in(channel_type::info, "news"), errc::none);
  EXPECT_EQ(in(channel_type::customer_service, "v|shop"), errc::none);
  EXPECT_EQ(in(channel_type::agent, "ann@bot"), errc::none);
  EXPECT_EQ(in(channel_type::agent, "bot@ann____cmd"), errc::none);
  EXPECT_EQ(in(channel_type::agent, "ben@bot"), errc::not_subscribed);
  EXPECT_EQ(in(channel_type::visitors, "ann"), errc::none);
  EXPECT_EQ(in(channel_type::visitors, "ben"), errc::not_subscribed);
}

TEST_F(policy_test, asks_whoever_gets_messages_because_of_the_id) {
  struct chat_of_a {
    std::uint8_t type;
    const char* id;
    const char* peer;
  };
  for (const auto& [type, id, peer] :
       {chat_of_a{1, "b@a", "b"}, chat_of_a{1, "a@b____cmd", "b"},
        chat_of_a{1, "odd", ""}, chat_of_a{11, "a@bot", "bot"},
        chat_of_a{3, "v|shop", "v"}, chat_of_a{3, "v____cmd", "v"},
        chat_of_a{3, "a|shop", ""}, chat_of_a{10, "v", "v"},
        chat_of_a{10, "a", ""}, chat_of_a{2, "g", ""}, chat_of_a{6, "a", ""},
        chat_of_a{251, "v|x", ""}})
    EXPECT_EQ(peer_of({type, id}, "a"), peer) << int{type} << ' ' << id;
}

TEST_F(policy_test, lets_a_blocked_user_only_unpin_and_shows_no_block) {
  chat_with("ben");
  facts.peer = {.denied = true, .allowed = true};
  for (const auto what : {action::send, action::edit, action::react,
                          action::upload, action::pin}) {
    EXPECT_EQ(ask(what), errc::denied);
    EXPECT_EQ(shown(what), "allowed");
  }
  EXPECT_EQ(ask(action::unpin), errc::none);
}

TEST_F(policy_test, counts_a_common_tenant_as_an_entry_of_the_allow_list) {
  options.auth.whitelist_off_of_person = false;
  options.client_api.tenant_separator = ":";
  chat_with("ben");
  EXPECT_EQ(ask(), ruling{errc::not_allowed});
  uid = "acme:ann";
  chat_with("acme:ben");
  EXPECT_EQ(ask(), errc::none);
  chat_with("acme2:bob");
  EXPECT_EQ(ask(), (ruling{errc::not_allowed, rejection_cause::other_tenant}));
  facts.peer.allowed = true;
  EXPECT_EQ(ask(), errc::none);
}

TEST_F(policy_test, excuses_staff_from_the_allow_list_of_a_visitor) {
  options.auth.whitelist_off_of_person = false;
  chat = {channel_type::customer_service, "v|shop"};
  member = {};
  EXPECT_EQ(ask(), errc::none) << "the list is empty";
  facts.peer.allows_some = true;
  EXPECT_EQ(ask(), errc::not_allowed);
  member.subscribed = true;
  EXPECT_EQ(ask(), errc::none);
  facts.peer.denied = true;
  EXPECT_EQ(ask(), errc::denied);
}

TEST_F(policy_test, hides_a_group_from_outsiders_only_with_tenants) {
  member = {.flags = bit::ban};
  EXPECT_EQ(ask(), errc::banned);
  options.client_api.tenant_separator = ":";
  EXPECT_EQ(ask(), errc::not_subscribed);
  member.observer = true;
  EXPECT_EQ(ask(), errc::banned);
}

TEST_F(policy_test, opens_a_public_data_channel_to_all_whom_its_lists_allow) {
  member = {};
  EXPECT_EQ(ask(action::listen), errc::not_subscribed);
  chat.type = channel_type::data;
  member.flags = bit::ban;
  EXPECT_EQ(ask(action::listen), errc::not_subscribed);
  member.flags = bit::public_read;
  EXPECT_EQ(ask(action::listen), errc::none);
  member.allows_some = true;
  EXPECT_EQ(ask(action::listen), errc::not_allowed);
  member.subscribed = true;
  EXPECT_EQ(ask(action::listen), errc::none);
  member.denied = true;
  EXPECT_EQ(ask(action::listen), errc::denied);
  member.flags = bit::ban;
  EXPECT_EQ(ask(action::listen), errc::banned);
  chat.type = channel_type::group;
  EXPECT_EQ(ask(action::listen), errc::none) << "a member receives anyway";
}

TEST_F(policy_test, opens_a_public_channel_only_to_the_tenant_of_its_id) {
  options.client_api.tenant_separator = ":";
  member = {.flags = bit::public_read | bit::public_write};
  for (const auto type : {channel_type::group, channel_type::data}) {
    uid = "acme:ann";
    for (const auto* id : {"acme2:live", "acme", "live"}) {
      chat = {type, id};
      for (const auto what : {action::listen, action::watch, action::send})
        EXPECT_EQ(ask(what), ruling{errc::not_subscribed}) << id;
    }
    chat = {type, "acme:live"};
    EXPECT_EQ(ask(action::listen), errc::none);
    uid = "acme.rita";
    EXPECT_EQ(ask(action::listen), errc::not_subscribed);
  }
}

TEST_F(policy_test, lets_a_watcher_write_only_with_both_flags) {
  member = {.flags = bit::public_write};
  EXPECT_EQ(ask(action::watch), errc::not_subscribed);
  EXPECT_EQ(ask(), errc::not_subscribed);
  member.flags = bit::public_read;
  EXPECT_EQ(ask(action::watch), errc::none);
  EXPECT_EQ(ask(), errc::not_subscribed);
  member.flags |= bit::public_write;
  EXPECT_EQ(ask(), errc::none);
  for (const auto what : {action::read, action::search, action::get_alerts,
                          action::upload, action::mention_all, action::pin})
    EXPECT_EQ(ask(what), errc::not_subscribed) << static_cast<int>(what);
  chat.id = "g____cmd";
  EXPECT_EQ(ask(), errc::not_subscribed);
  chat.id = "g";
  uid = "guest#1";
  EXPECT_EQ(ask(action::watch), errc::none);
  EXPECT_EQ(ask(), errc::not_subscribed);
  member.flags |= bit::notes;
  EXPECT_EQ(ask(action::watch), errc::not_subscribed);
}

TEST_F(policy_test, lets_a_silenced_user_watch_but_not_a_barred_one) {
  member = {.flags = bit::public_read | bit::public_write, .denied = true};
  EXPECT_EQ(ask(action::listen), errc::none);
  EXPECT_EQ(ask(action::react), errc::denied);
  member.denied = false;
  member.barred = true;
  for (const auto what : {action::listen, action::watch, action::send})
    EXPECT_EQ(ask(what), (ruling{errc::denied, rejection_cause::barred}));
}

TEST_F(policy_test, lets_an_observer_and_a_frozen_group_only_be_read) {
  member.role = member_role::owner;
  auto observer = facts;
  observer.member = {.user_group = true, .observer = true};
  member.flags = bit::frozen;
  for (auto i = static_cast<int>(action::send);
       i <= static_cast<int>(action::disband); ++i) {
    const auto what = static_cast<action>(i);
    const auto res = decide(what, chat, uid, observer, options).why;
    if (what == action::create_group || what == action::list_observers) {
      EXPECT_EQ(res, errc::none);
    } else {
      EXPECT_EQ(res.cause, rejection_cause::observer) << i;
      EXPECT_EQ(ask(what), what == action::join ? errc::none : errc::frozen)
        << i;
    }
  }
}

TEST_F(policy_test, lets_no_user_change_a_final_message) {
  member.role = member_role::owner;
  member.flags = bit::final_messages;
  for (auto i = static_cast<int>(action::send);
       i <= static_cast<int>(action::disband); ++i) {
    const auto what = static_cast<action>(i);
    const auto changes = what == action::edit || what == action::recall
                         || what == action::recall_any;
    EXPECT_EQ(ask(what) == errc::final_messages, changes) << i;
  }
  EXPECT_EQ(shown(action::recall), "final_messages");
}

TEST_F(policy_test, leaves_a_retry_to_the_replicas_but_does_not_show_it) {
  EXPECT_EQ(ask(action::set_roles), errc::none);
  EXPECT_EQ(shown(action::set_roles), "needs_role");
  member.flags = bit::disband;
  EXPECT_EQ(ask(action::disband), errc::none);
  EXPECT_EQ(shown(action::disband), "disbanded");
  EXPECT_EQ(shown(action::leave), "allowed");
}

TEST_F(policy_test, demanded_a_role_for_a_mention_of_all_without_a_limit) {
  EXPECT_EQ(shown(action::mention_all), "allowed");
  options.moderation.mention_all_members_max = 2;
  EXPECT_EQ(shown(action::mention_all), "needs_role");
}

TEST_F(policy_test, turns_off_only_the_groups_of_users) {
  const auto is_off = [this](action what) {
    return decide(what, chat, uid, facts, options).groups_are_off;
  };
  options.client_api.groups_on = false;
  member.role = member_role::owner;
  member.flags = bit::open;
  for (const auto what : {action::create_group, action::join, action::silence})
    EXPECT_TRUE(is_off(what));
  EXPECT_EQ(ask(action::leave), errc::none);
  facts.from = origin::back_end_for_user;
  EXPECT_EQ(ask(action::join), errc::none);
  facts.from = origin::user;
  member.user_group = false;
  member.rules.emplace();
  EXPECT_EQ(ask(action::silence), errc::none);
}

} // namespace
} // namespace jindou::policy
