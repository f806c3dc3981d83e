#include "storage/state/overlays/sender_notes.hpp"

#include <gtest/gtest.h>

#include <map>

namespace jindou::storage {

namespace {

using note_rows = std::map<std::string, last_sent>;

note_rows checkpoint_of(sender_notes& notes) {
  note_rows res;
  notes.seal([&](std::string_view uid, message_seq seq) {
    res[std::string{uid}] = {seq, true};
  });
  return res;
}

/// Returns the rows that one journal compaction step would write.
note_rows compaction_of(sender_notes& notes, std::size_t limit = 100) {
  note_rows res;
  notes.compact(limit, [&](auto& uid, auto& x) { res[uid] = x; });
  return res;
}

} // namespace

TEST(sender_notes_test, keeps_the_last_message_of_each) {
  sender_notes aut;
  EXPECT_TRUE(aut.sent("a", 1));
  EXPECT_TRUE(aut.sent("b", 2));
  EXPECT_FALSE(aut.sent("a", 3));
  EXPECT_EQ(*aut.find("a"), (last_sent{3, true}));
  EXPECT_EQ(*aut.find("b"), (last_sent{2, true}));
  EXPECT_EQ(aut.find("c"), nullptr);
}

TEST(sender_notes_test, gives_new_notes_to_each_state_checkpoint) {
  sender_notes aut;
  aut.sent("a", 1);
  aut.sent("b", 2);
  EXPECT_EQ(checkpoint_of(aut),
            (note_rows{{"a", {1, true}}, {"b", {2, true}}}));
  aut.sent("b", 3);
  EXPECT_EQ(checkpoint_of(aut), (note_rows{{"b", {3, true}}}));
  EXPECT_TRUE(checkpoint_of(aut).empty());
}

TEST(sender_notes_test, compacts_the_values_of_the_last_state_checkpoint) {
  sender_notes aut;
  aut.sent("a", 1);
  aut.sent("b", 2);
  EXPECT_TRUE(compaction_of(aut).empty());
  checkpoint_of(aut);
  aut.sent("b", 3);
  EXPECT_EQ(compaction_of(aut),
            (note_rows{{"a", {1, true}}, {"b", {2, true}}}));
  EXPECT_EQ(*aut.find("a"), (last_sent{1, true})) << "not on disk yet";
  aut.compacted();
  EXPECT_EQ(aut.find("a"), nullptr);
  EXPECT_EQ(*aut.find("b"), (last_sent{3, true}));
  EXPECT_EQ(aut.open(), 0U);
  checkpoint_of(aut);
  EXPECT_EQ(compaction_of(aut), (note_rows{{"b", {3, true}}}));
}

TEST(sender_notes_test, keeps_what_changed_while_a_step_was_written) {
  sender_notes aut;
  aut.sent("a", 1);
  checkpoint_of(aut);
  compaction_of(aut);
  aut.sent("a", 2);
  aut.compacted();
  EXPECT_EQ(*aut.find("a"), (last_sent{2, true}));
  EXPECT_EQ(checkpoint_of(aut), (note_rows{{"a", {2, true}}}));
}

TEST(sender_notes_test, compacts_many_notes_in_steps) {
  sender_notes aut;
  for (message_seq i = 1; i <= 10; ++i)
    aut.sent("u" + std::to_string(i), i);
  checkpoint_of(aut);
  note_rows all;
  for (auto steps = 1; aut.size() > 0; ++steps) {
    ASSERT_LE(steps, 4);
    auto some = compaction_of(aut, 3);
    EXPECT_LE(some.size(), 3U);
    all.merge(some);
    aut.compacted();
  }
  EXPECT_EQ(all.size(), 10U);
}

TEST(sender_notes_test, prefers_the_more_precise_note) {
  sender_notes aut;
  aut.found("a", {9, false});
  aut.found("a", {5, false});
  aut.found("a", {7, false});
  EXPECT_EQ(*aut.find("a"), (last_sent{5, false}));
  aut.found("a", {3, true});
  aut.found("a", {2, false});
  EXPECT_EQ(*aut.find("a"), (last_sent{3, true}));
  aut.found("a", {4, true}); // A later journal row has a newer message.
  EXPECT_EQ(*aut.find("a"), (last_sent{4, true}));
  EXPECT_EQ(compaction_of(aut), (note_rows{{"a", {4, true}}}));
}

} // namespace jindou::storage
