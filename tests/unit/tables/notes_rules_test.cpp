#include "messages/basics/hash.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <utility>
#include <vector>

// Tests the rules for the notes of a ticket.

namespace jindou::test {

namespace {

/// The ticket has the members ann and ben, and the observer oli.
struct notes_rules_test : testing::Test, erasure_world {
  using uid_list = std::vector<std::string>;

  notes_rules_test() {
    begin_at_level(seventh_feature_level);
    run(command::channel_put{ticket, command::channel_flags::exists});
    run(command::members_add{ticket, {}, false, {"ann", "ben"}});
    run(command::observers_add{ticket, {"oli"}});
  }

  void create_notes() {
    raise_level();
    EXPECT_EQ(name_staff({"oli", "ben", "sam", "ben"}), errc::none);
  }

  errc name_staff(uid_list uids) {
    return run(command::staff_put{ticket, std::move(uids)}).error;
  }

  channel_view view() {
    return *storage::view_of(fetch_channel{notes, nullptr}, node.replica());
  }

  uid_list readers_after(const command::any& x) {
    EXPECT_EQ(run(x).error, errc::none);
    return view().subscribers;
  }

  channel_key ticket{channel_type::group, "ticket"};
  channel_key notes = notes_channel_of(ticket);
};

} // namespace

TEST(notes_id_test, is_a_stored_format_with_the_slot_of_the_ticket) {
  const auto notes = notes_channel_of({channel_type::group, "ticket"});
  EXPECT_EQ(notes.id, "ticket____notes1147");
  EXPECT_EQ(slot_of(hash_of_channel(2, notes.id)),
            slot_of(hash_of_channel(2, "ticket")));
  EXPECT_EQ(ticket_of_notes(notes), "ticket");
  EXPECT_EQ(ticket_of_notes(notes, command::channel_flags::exists), "");
  EXPECT_EQ(ticket_of_notes(channel_type::person, notes.id), "");
  for (const auto* id : {"", "1147", "ticket____notes", "ticket____notes1146"})
    EXPECT_EQ(ticket_of_notes(channel_type::group, id), "") << id;
}

TEST_F(notes_rules_test, follow_every_change_of_the_lists_of_the_ticket) {
  using namespace command;
  create_notes();
  EXPECT_EQ(view().subscribers, (uid_list{"ben", "oli"}));
  EXPECT_EQ(readers_after(observers_add{ticket, {"ben", "sam"}}),
            (uid_list{"ben", "oli", "sam"}));
  EXPECT_EQ(readers_after(observers_remove{ticket, {"oli"}}),
            (uid_list{"ben", "sam"}));
  EXPECT_EQ(readers_after(members_remove{ticket, {}, {"ben", "sam"}}),
            uid_list{});
  run(group_settings{ticket, {}, {}, true});
  run(group_rules_put{ticket, {127, 0}});
  run(role_put{ticket, {}, "ann", keyed::member_role::owner});
  EXPECT_EQ(readers_after(group_join{ticket, "sam"}), uid_list{"sam"});
  EXPECT_EQ(readers_after(group_remove{ticket, "sam", {"sam"}}), uid_list{});
  EXPECT_EQ(readers_after(group_add{ticket, "ann", {"ben", "eve"}, 9}),
            uid_list{"ben"});
  EXPECT_EQ(readers_after(channel_put{ticket, channel_flags::ban}),
            uid_list{"ben"});
  EXPECT_EQ(readers_after(members_add{ticket, {}, true, {"ann", "oli"}}),
            uid_list{"oli"});
  EXPECT_EQ(readers_after(staff_put{ticket, {"ann"}}), uid_list{"ann"});
  EXPECT_EQ(readers_after(members_clear{ticket, {}}), uid_list{});
}

TEST_F(notes_rules_test, follow_the_deny_list_but_no_silence) {
  using namespace command;
  constexpr auto deny = list::deny;
  const uid_list both{"ben", "oli"};
  create_notes();
  EXPECT_EQ(readers_after(members_add{ticket, deny, false, both}), uid_list{});
  EXPECT_EQ(readers_after(staff_put{ticket, {"ann", "ben", "oli"}}),
            uid_list{"ann"});
  run(staff_put{ticket, both});
  EXPECT_EQ(readers_after(members_remove{ticket, deny, {"oli"}}),
            uid_list{"oli"});
  EXPECT_EQ(readers_after(members_clear{ticket, deny}), both);
  for (const auto resets : {false, true}) {
    EXPECT_EQ(readers_after(group_silence{ticket, {}, "ben", true}), both);
    EXPECT_EQ(readers_after(members_add{ticket, deny, resets, {"ben"}}),
              uid_list{"oli"});
    EXPECT_EQ(readers_after(group_silence{ticket, {}, "ben", false}), both);
  }
}

TEST_F(notes_rules_test, ignore_the_deny_list_at_level_8) {
  begin_at_level(eighth_feature_level);
  name_staff({"ben"});
  const command::members_add denial{
    ticket, command::list::deny, false, {"ben"}};
  EXPECT_EQ(readers_after(denial), uid_list{"ben"});
}

TEST_F(notes_rules_test, notify_only_the_staff) {
  using kind = chat_change::kind;
  create_notes();
  const auto before = node.replica().mark().applied;
  std::vector<chat_change> notices;
  node.replica().reported_changes = &notices;
  name_staff({"oli", "sam"});
  node.replica().reported_changes = nullptr;
  EXPECT_EQ(notices, (std::vector<chat_change>{{kind::removal, notes, "ben"},
                                               {kind::profile, ticket, "ben"},
                                               {kind::members, notes}}));
  EXPECT_FALSE(storage::channel_news_of(node.replica(), ticket, before)->any());
  EXPECT_FALSE(
    storage::channel_news_of(node.replica(), notes, before)->removal);
}

TEST_F(notes_rules_test, have_a_reserved_id) {
  using namespace command;
  const auto expect_reserved = [this] {
    for (const any& x : std::vector<any>{
           channel_put{notes, channel_flags::exists}, channel_disband{notes},
           flag_put{notes, channel_flags::ban, true}, members_clear{notes, {}},
           members_add{notes, {}, false, {"ann"}}, group_join{notes, "ann"},
           members_remove{notes, {}, {"ben"}}, observers_add{notes, {"ann"}},
           profile_put{notes, {}, {.name = "x"}}, labels_put{notes, "x"},
           role_put{notes, {}, "ben", keyed::member_role::owner},
           group_rules_put{notes, {1, 0}}, staff_put{notes, {"ben"}}})
      EXPECT_EQ(run(x).error, errc::reserved_for_notes) << x.index();
  };
  raise_level();
  expect_reserved();
  EXPECT_EQ(send(notes.id, 1).error, errc::reserved_for_notes);
  create_notes();
  expect_reserved();
  EXPECT_EQ(send(notes.id, 2).seq, 1U);
}

TEST_F(notes_rules_test, leave_the_id_to_a_group_of_an_earlier_release) {
  EXPECT_NE(name_staff({"ben"}), errc::none);
  run(command::members_add{notes, {}, false, {"eve"}});
  raise_level();
  EXPECT_EQ(name_staff({"ben"}), errc::not_allowed);
  EXPECT_EQ(send(notes.id, 1).seq, 1U);
  run(command::group_erase{ticket});
  EXPECT_EQ(readers_after(command::members_add{notes, {}, false, {"fay"}}),
            (uid_list{"eve", "fay"}));
}

TEST_F(notes_rules_test, are_erased_by_the_entry_that_erases_the_ticket) {
  create_notes();
  send(notes.id, 1);
  EXPECT_EQ(readers_after(command::group_erase{ticket}), uid_list{});
  run(command::group_erase_end{ticket, 1});
  run(command::members_add{ticket, {}, false, {"ann", "ben"}});
  EXPECT_EQ(name_staff({"ann"}), errc::group_erasing);
  run(command::group_erase_end{notes, 1});
  EXPECT_EQ(send(notes.id, 2).error, errc::reserved_for_notes);
  EXPECT_EQ(readers_after(command::staff_put{ticket, {"ann"}}),
            uid_list{"ann"});
  EXPECT_EQ((*node.replica().channels().find(2, notes.id))->row.hidden_to, 1U);
}

TEST_F(notes_rules_test, lose_their_staff_if_they_are_erased_alone) {
  create_notes();
  run(command::group_erase{notes});
  run(command::group_erase_end{notes, 1});
  EXPECT_EQ(readers_after(command::members_add{ticket, {}, false, {"sam"}}),
            uid_list{});
  EXPECT_FALSE(*node.replica().rows().has<keyed::staff_row>(ticket));
}

TEST_F(notes_rules_test, cut_a_long_name_between_two_characters) {
  create_notes();
  std::string name;
  while (name.size() < keyed::profile_row::name_bytes_max)
    name += "\xc3\xa4";
  run(command::profile_put{ticket, {}, {.name = name}});
  const auto row = *node.replica().rows().find<keyed::profile_row>(notes);
  EXPECT_EQ(row.value().name, "\xf0\x9f\x94\x92 " + name.substr(0, 250));
}

} // namespace jindou::test
