#include "messages/chat/history/change_author_row.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <optional>
#include <string>
#include <utility>

// Tests what the replicas do in a group with final messages, and whom they name
// for a change. A node can have checked a command before the setting changed.

namespace jindou::test {

namespace {

/// Ann has sent the messages 1 to 3.
struct final_messages_test : testing::Test, revision_world {
  using enum command::changer;

  final_messages_test() {
    begin_at_level(eighth_feature_level);
    run(command::channel_put{a, command::channel_flags::exists});
    command::append_message x;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.from_uid = "ann";
    for (x.message_id = 1; x.message_id <= 3; ++x.message_id)
      run(x);
  }

  errc change(message_seq seq, bool is_from_back_end) {
    const auto x = at(seq);
    const auto id = std::to_string(x.version);
    return run(*edit_of(a, x, {"new", x.version, id, {}, {}, is_from_back_end}))
      .error;
  }

  errc erase_as(message_seq seq, command::change_author by) {
    auto x = deletion({seq});
    x.by_user = by.kind == administrator;
    x.by = std::move(by);
    return run(x).error;
  }

  /// Lists who has made each change, as the webhooks get it.
  std::string authors() {
    std::string res;
    for (const auto& x : changes(0, 9, "").changes)
      res += std::string{keyed::name_of_changer(x.by.kind)} + x.by.uid + ' ';
    return res;
  }
};

} // namespace

TEST_F(final_messages_test, rejects_only_the_changes_of_users) {
  raise_level();
  EXPECT_EQ(run(command::finality_put{a, true}).error, errc::none);
  run(command::channel_put{a, command::channel_flags::exists});
  EXPECT_EQ(change(1, false), errc::final_messages);
  EXPECT_EQ(erase_as(1, {administrator, "ann"}), errc::final_messages);
  EXPECT_EQ(change(1, true), errc::none);
  EXPECT_EQ(erase_as(2, {moderator}), errc::none);
  run(command::finality_put{a, false});
  EXPECT_EQ(change(3, false), errc::none);
  EXPECT_EQ(authors(), "back_end moderator author ");
}

TEST_F(final_messages_test, names_the_first_who_deletes_a_message) {
  raise_level();
  for (const auto seq : {1U, 2U, 3U})
    change(seq, true);
  erase_as(1, {administrator, "ann"});
  erase_as(2, {administrator, "ben"});
  erase_as(2, {back_end});
  auto erased = deletion({3});
  erased.messages.front().from_uid.clear();
  run(erased);
  EXPECT_EQ(authors(), "author administratorben erasure ");
}

TEST_F(final_messages_test, has_the_results_of_release_0_9_0_at_level_8) {
  EXPECT_EQ(run(command::finality_put{a, true}).error, errc::corrupt);
  EXPECT_EQ(erase_as(1, {back_end}), errc::corrupt);
  EXPECT_EQ(change(1, false), errc::none);
  raise_level();
  EXPECT_EQ(authors(), " ");
}

} // namespace jindou::test
