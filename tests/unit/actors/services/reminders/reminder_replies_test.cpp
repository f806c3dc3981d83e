#include "tests/unit/actors/services/reminders/reminder_world.hpp"

// Tests what the replies of a thread cost the reminders.

namespace jindou::actors::reminders {

namespace {

using reminder_replies_test = reminder_world;

TEST_F(reminder_replies_test, reads_no_reply_again_for_each_member) {
  const channel_key team{channel_type::group, "team"};
  auto& members = subscribers[team.id] = {"writer"};
  while (members.size() < 100)
    members.insert("x" + std::to_string(100 + members.size()));
  auto& reply = store(1, "", team).stored.body;
  reply.from_uid = "ann";
  reply.flags = command::append_flags::red_dot;
  reply.reply.parent_seq = 1;
  jump(6 * minute_ms);
  pass(10'000);
  ASSERT_EQ(taken.size(), members.size());
  for (const auto& x : taken)
    EXPECT_EQ(x["chats"][0]["mentioned"], x["uid"] == "writer" ? 1 : 0);
  EXPECT_LT(reply_reads, 20U);
}

} // namespace

} // namespace jindou::actors::reminders
