#include "actors/inspection/trace_queries/why.hpp"
#include "messages/basics/hash.hpp"
#include "tests/unit/actors/inspection/message_story.hpp"

#include <gtest/gtest.h>

namespace jindou::test {
namespace {

using namespace std::chrono_literals;

/// Tests the shell command `why`, which explains what happened to a message.
/// User u1 sends message 2001 to group g1. The tests ask about the receiver u2,
/// who has connection 5.
struct why_test : testing::Test, message_story {
  static constexpr message_id id = 2'001;

  why_test() {
    to.note(trace_event::opened, 5, "u2");
  }

  why_facts facts() const {
    why_facts x;
    message_traces found{to.look(), 0, [](auto&) { return true; }};
    if (!found.all().empty())
      x.way = found.all().front();
    if (x.way && x.way->is_answered() && x.way->verdict == errc::none)
      x.at.emplace(to.look(),
                   receipt_question{uid, channel, id, sent_us, open});
    x.member = member;
    x.remembered = true;
    x.now_us = actors::steady_us() + later_us;
    x.retry_interval = 60s;
    x.retry_max = 5;
    return x;
  }

  std::string_view why() const {
    return to_string(cause_of(facts()));
  }

  void change_list(const command::any& x) {
    to.listed(channel, x, [](auto&) { return true; });
  }

  std::string uid = "u2";
  std::uint64_t channel = hash_of_channel(2, "g1");
  std::int64_t sent_us = actors::steady_us();
  std::vector<connection_id> open{5};
  std::optional<bool> member = true;
  std::int64_t later_us = 0;
};

TEST_F(why_test, finds_no_such_message) {
  EXPECT_EQ(why(), "no such message");
}

TEST_F(why_test, names_the_queue_in_which_it_waits) {
  read(1, "n");
  EXPECT_EQ(why(), "waits in the user's queue");
  to.submitted(batch(1), actors::steady_us());
  EXPECT_EQ(why(), "waits in the channel's queue");
  to.proposed(batch(1));
  EXPECT_EQ(why(), "waits in the log's queue");
  answer(1, id);
  EXPECT_EQ(why(), "waits in the push queue");
}

TEST_F(why_test, distinguishes_rejected_from_quarantined) {
  read(1, "n");
  answer(1, id, errc::denied);
  EXPECT_EQ(why(), "refused");
  read(2, "m");
  answer(2, id + 1, errc::quarantined);
  why_facts x;
  x.way = message_traces{to.look(), 0,
                         [](auto& r) { return r.client_msg_no == "m"; }}
            .all()
            .front();
  EXPECT_EQ(to_string(cause_of(x)), "set aside");
}

TEST_F(why_test, detects_an_offline_user) {
  open.clear();
  to.note(trace_event::closed, 5, "u2");
  accept(1, "n", id);
  push(id, {});
  EXPECT_EQ(why(), "off line");
}

TEST_F(why_test, detects_no_persist_for_an_offline_user) {
  open.clear();
  flags.no_persist = true;
  accept(1, "n", id);
  push(id, {});
  EXPECT_EQ(why(), "noPersist while off line");
}

TEST_F(why_test, knows_that_commands_wait_until_they_are_asked_for) {
  open.clear();
  flags.sync_once = true;
  accept(1, "n", id);
  push(id, {});
  EXPECT_EQ(why(), "a command");
}

TEST_F(why_test, detects_a_user_who_was_not_a_member) {
  member = false;
  accept(1, "n", id);
  push(id, {});
  EXPECT_EQ(why(), "not a member then");
}

TEST_F(why_test, detects_a_user_who_joined_later) {
  accept(1, "n", id);
  push(id, {});
  change_list(
    command::members_add{{2, "g1"}, command::list::subscriber, false, {"u2"}});
  EXPECT_EQ(why(), "not a member then");
}

TEST_F(why_test, detects_a_user_who_was_removed_later) {
  open.clear();
  member = false;
  accept(1, "n", id);
  push(id, {});
  change_list(
    command::members_remove{{2, "g1"}, command::list::subscriber, {"u2"}});
  EXPECT_EQ(why(), "removed since");
}

TEST_F(why_test, ignores_changes_to_the_deny_list) {
  open.clear();
  accept(1, "n", id);
  push(id, {});
  change_list(
    command::members_add{{2, "g1"}, command::list::deny, false, {"u2"}});
  EXPECT_EQ(why(), "off line");
}

TEST_F(why_test, knows_the_connection_that_sent_it) {
  uid = "u1";
  open = {1};
  accept(1, "n", id);
  push(id, {{5}});
  EXPECT_EQ(why(), "sent by this connection itself");
}

TEST_F(why_test, knows_a_full_push_queue) {
  accept(1, "n", id);
  to.push_full(content(id));
  EXPECT_EQ(why(), "push queue was full");
}

TEST_F(why_test, follows_a_message_to_its_recvack) {
  accept(1, "n", id);
  push(id, {{5}});
  EXPECT_EQ(why(), "slow reader") << "nothing is written yet";
  to.note(trace_event::written, 5);
  EXPECT_EQ(why(), "written and not acknowledged");
  auto one = id;
  to.acked(5, {&one, 1});
  EXPECT_EQ(why(), "acknowledged");
}

TEST_F(why_test, counts_the_tries) {
  accept(1, "n", id);
  push(id, {{5}});
  to.note(trace_event::written, 5);
  for (unsigned i = 1; i <= 5; ++i) {
    EXPECT_EQ(why(), "written and not acknowledged");
    to.resent(5, id, i);
  }
  EXPECT_EQ(why(), "written and not acknowledged")
    << "the last retry was recent";
  later_us = 61'000'000;
  EXPECT_EQ(why(), "tries used up");
}

TEST_F(why_test, distinguishes_a_lost_connection_from_a_slow_reader) {
  accept(1, "n", id);
  push(id, {{5}});
  to.note(trace_event::written, 5);
  to.note(trace_event::closed, 5, "u2");
  EXPECT_EQ(why(), "connection lost");
  to.note(trace_event::too_slow, 5);
  EXPECT_EQ(why(), "slow reader");
}

TEST_F(why_test, follows_connections_whose_ids_need_all_bits) {
  auto theirs = connection_id_of(1'023, 77, 0xf'0000'0005);
  auto own = theirs + 1;
  sender = std::make_shared<recording_session>(own, io);
  uid = "u1";
  open = {own, theirs};
  accept(1, "n", id);
  push(id, {{theirs, traces::push::too_slow}});
  auto x = facts();
  ASSERT_EQ(x.at->links.size(), 2U);
  EXPECT_EQ(cause_at(x.at->links[0], x), cause::sent_by_itself);
  EXPECT_EQ(x.at->links[1].to, theirs);
  EXPECT_EQ(cause_at(x.at->links[1], x), cause::slow_reader);
}

TEST_F(why_test, expects_no_recvack_for_no_persist) {
  flags.no_persist = true;
  accept(1, "n", id);
  push(id, {{5}});
  to.note(trace_event::written, 5);
  EXPECT_EQ(why(), "written");
}

TEST_F(why_test, counts_the_connection_that_got_farthest) {
  to.note(trace_event::opened, 6, "u2");
  accept(1, "n", id);
  push(id, {{5}, {6}});
  to.note(trace_event::closed, 5, "u2");
  to.note(trace_event::written, 6);
  auto one = id;
  to.acked(6, {&one, 1});
  EXPECT_EQ(why(), "acknowledged");
}

TEST_F(why_test, reports_a_message_older_than_the_traces) {
  auto x = facts();
  x.kept = kept_message{id, 1, "u1", "n", 0, false};
  x.remembered = false;
  x.at.emplace(to.look(), receipt_question{uid, channel, id, sent_us, open});
  EXPECT_EQ(to_string(cause_of(x)), "not remembered");
}

} // namespace
} // namespace jindou::test
