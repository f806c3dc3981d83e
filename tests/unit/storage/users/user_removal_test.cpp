#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/users/scans/user_records.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/support/found_places.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <algorithm>
#include <string>
#include <vector>

// Tests the scans and the commands that erase and export a user.

namespace jindou::storage {

namespace {

using command::list;
using seq_list = std::vector<message_seq>;

const channel_key team{2, "team"};
const channel_key chat_of_ann{1, "ann@ben"};

struct user_removal_test : testing::Test, test::erasure_world {
  user_removal_test() {
    raise_level();
  }

  void say(const std::string& from, const channel_key& to, int times = 1) {
    for (int i = 0; i < times; ++i) {
      const auto payload = "<text of " + from + ">";
      command::append_message x;
      x.message_id = node.make.head().index;
      x.channel_type = to.type;
      x.channel_id = to.id;
      x.from_uid = from;
      x.payload = payload;
      run(x);
    }
  }

  /// Returns the commands of one round, without applying them.
  std::vector<command::any> plan(bool first = true, const char* uid = "ann") {
    node.save_to_tables();
    scanned_store store{node.connect()};
    test::expect_same_with_finder(store, uid, first);
    std::vector<command::any> res;
    for (user_removal walk{store, 1, uid, first}; walk.busy();) {
      auto step = *walk.step();
      res.insert(res.end(), step.commands.begin(), step.commands.end());
      for (const auto& x : step.changes)
        res.insert(res.end(), x.commands.begin(), x.commands.end());
    }
    return res;
  }

  erasure_counts run_all(const std::vector<command::any>& all) {
    erasure_part part;
    for (const auto& x : all)
      part.count(x, run(x));
    return part.counts;
  }

  std::vector<exported_record> exported(const std::string& uid,
                                        std::size_t page_size = 1'000) {
    node.save_to_tables();
    scanned_store store{node.connect()};
    std::vector<exported_record> res;
    for (export_cursor at; at.part <= 1;) {
      user_records page{at, page_size, {}};
      user_scan scan{store, 1, uid, true};
      while (!page.full() && page.cursor().part <= 1)
        EXPECT_TRUE(page.step(scan));
      std::ranges::move(page.take(), std::back_inserter(res));
      at = *parse_export_cursor(to_string(page.cursor()));
    }
    return res;
  }

  std::vector<stored_message> messages_of(const std::string& uid,
                                          std::size_t page_size = 1'000) {
    std::vector<stored_message> res;
    for (const auto& x : exported(uid, page_size))
      if (const auto* one = std::get_if<exported_message>(&x))
        res.push_back(one->message);
    return res;
  }

  seq_list seqs_of(const std::string& uid, std::size_t page_size = 1'000) {
    seq_list res;
    for (const auto& x : messages_of(uid, page_size))
      res.push_back(x.seq);
    return res;
  }

  message_seq last_of(const std::string& uid) {
    auto& channels = node.replica().channels();
    return channels.last_of(**channels.find(team.type, team.id), uid)->seq;
  }
};

} // namespace

TEST_F(user_removal_test, removes_an_observer_through_the_channel_actor) {
  say("ben", team);
  run(command::observers_add{team, {"ann", "cat"}});
  const auto all = plan();
  EXPECT_EQ(std::ranges::count(
              all, command::any{command::observers_remove{team, {"ann"}}}),
            1);
  EXPECT_EQ(run_all(all).memberships, 1U);
  run_all(plan(false));
  EXPECT_TRUE(exported("ann").empty());
  EXPECT_EQ(exported("cat").size(), 1U);
}

TEST_F(user_removal_test,
       finds_messages_in_blocks_in_the_head_and_the_journal) {
  say("ann", team);
  say("ben", team, 700);
  say("ann", team, 2);
  node.compact();
  say("ben", team, 70);
  say("ann", team);
  say("ben", team);
  EXPECT_EQ(seqs_of("ann"), (seq_list{1, 702, 703, 774}));
  EXPECT_EQ(seqs_of("ann", 1), seqs_of("ann"));
  EXPECT_EQ(run_all(plan()).messages, 4U);
  EXPECT_TRUE(plan(false).empty());
  EXPECT_EQ(seqs_of("ben").size(), 771U);
}

TEST_F(user_removal_test, skips_other_users_in_long_lists) {
  const std::vector<std::string> wanted{"a", "u25", "u25x", "u26", "\u5f20"};
  std::vector<std::string> others;
  others.reserve(900);
  for (int i = 100; i < 1'000; ++i)
    others.push_back("u" + std::to_string(i));
  // Each wanted user is a sender in one room, and on a list in two others.
  for (std::size_t i = 0; i < 15; ++i) {
    const channel_key room{2, "room" + std::to_string(i)};
    for (const auto to : {list::subscriber, list::allow})
      for (auto at = others.begin(); at != others.end(); at += 100)
        run(command::members_add{room, to, false, {at, at + 100}});
    for (std::size_t n = 0; n < others.size(); n += 20)
      say(others[n], room);
    if (i % 3 == 0)
      say(wanted[i / 3], room);
    else
      run(command::members_add{room,
                               i % 3 == 1 ? list::subscriber : list::allow,
                               false,
                               {wanted[i / 3]}});
  }
  run(command::pending_drop{0, UINT32_MAX}); // as the leader does
  node.compact();
  scanned_store store{node.connect()};
  user_finder finder{store, 1, wanted};
  ASSERT_TRUE(finder.step());
  ASSERT_FALSE(finder.busy()) << "reading all 27,000 rows takes seven steps";
  for (const auto& uid : wanted)
    EXPECT_EQ(finder.places_of(uid).value_or(user_places{}).channels.size(), 3U)
      << uid;
}

TEST_F(user_removal_test, finds_the_places_of_many_users_in_one_pass) {
  constexpr std::size_t rooms = user_finder::places_max + 1;
  std::vector<std::string> uids;
  uids.reserve(11);
  for (int i = 0; i < 11; ++i)
    uids.push_back("u" + std::to_string(i));
  for (std::size_t i = 0; i < rooms; ++i) {
    const channel_key room{2, "room" + std::to_string(i)};
    auto members = uids;
    members.erase(members.begin() + static_cast<std::ptrdiff_t>(i % 11));
    run(command::members_add{room, list::subscriber, false, members});
    say("ann", room);
  }
  run(command::pending_drop{0, UINT32_MAX}); // as the leader does
  node.compact();
  scanned_store store{node.connect()};
  auto wanted = uids;
  wanted.insert(wanted.end(), {"ann", "stranger"});
  user_finder finder{store, 1, wanted};
  auto steps = 0;
  for (; finder.busy(); ++steps)
    ASSERT_TRUE(finder.step());
  EXPECT_GT(steps, 2) << "the finder continues in the middle of a table";
  for (const auto& uid : uids)
    EXPECT_EQ(finder.places_of(uid).value().channels.size(), rooms / 11 * 10);
  EXPECT_TRUE(finder.places_of("stranger").value().channels.empty());
  EXPECT_FALSE(finder.places_of("ann")) << "a large user scans alone";
  test::expect_same_with_finder(store, "u3", true);
}

TEST_F(user_removal_test, finds_messages_from_before_senders_were_recorded) {
  say("ben", team, 100);
  say("ann", team, 2);
  say("ben", team);
  node.compact();
  node.sql("DELETE FROM sender; REPLACE INTO store_meta VALUES('unnoted_to', "
           + std::to_string(node.last_at) + ")");
  ASSERT_EQ(node.open(), "");
  say("ben", team, 100);
  EXPECT_EQ(seqs_of("ann"), (seq_list{101, 102}));
  EXPECT_EQ(run_all(plan()).messages, 2U);
}

TEST_F(user_removal_test, erases_edited_hidden_and_deleted_messages) {
  say("ann", team, 3);
  const auto all = messages_of("ann");
  run(*edit_of(team, all[1], {"<edit of ann>", 0, "r"}));
  run(command::messages_delete{team, {deletion_of(all[2])}});
  erase();
  run(command::messages_hide{team, 1, {}});
  ASSERT_EQ(seqs_of("ann"), seq_list{2});
  EXPECT_EQ(messages_of("ann")[0].body.payload, "<edit of ann>");
  EXPECT_EQ(run_all(plan()).messages, 2U);
  erase();
  EXPECT_FALSE(files_hold(" of ann>"));
  EXPECT_EQ(count("revision WHERE instr(rec, CAST('ann' AS BLOB))"), 0);
}

TEST_F(user_removal_test, removes_both_sides_of_chats_and_their_conversations) {
  const channel_key other{1, "anna@ben"};
  for (const auto& in : {chat_of_ann,
                         other,
                         {1, "ann@ben____cmd"},
                         channel_key{11, "cem@ann"}}) {
    say("ben", in, 40);
    run(command::conversations_open{in, 0, 0, {"ben"}});
  }
  run(command::conversations_open{team, 0, 0, {"ann", "ben"}});
  EXPECT_EQ(run_all(plan()), (erasure_counts{120, 2, 0}));
  EXPECT_TRUE(plan(false).empty());
  EXPECT_EQ(seqs_of("ben").size(), 40U);
  EXPECT_EQ(count("conversation"), 2);
  EXPECT_TRUE(exported("ann").empty());
}

TEST_F(user_removal_test, marking_a_chat_and_its_settings_keep_each_other) {
  using namespace command::channel_flags;
  auto flags = [this] {
    auto& channels = node.replica().channels();
    return (*channels.find(chat_of_ann.type, chat_of_ann.id))->row.flags;
  };
  say("ben", chat_of_ann);
  const auto commands = plan();
  run(command::channel_put{chat_of_ann, ban});
  run_all(commands);
  EXPECT_EQ(flags(), ban | exists | lost_conversations);
  run(command::channel_put{chat_of_ann, large});
  EXPECT_EQ(flags(), large | exists | lost_conversations);
}

TEST_F(user_removal_test, keeps_list_entries_whose_removal_would_give_access) {
  const channel_key closed{2, "closed"};
  run(command::members_add{team, list::subscriber, false, {"ann", "ben"}});
  run(command::members_add{team, list::allow, false, {"ann", "ben"}});
  run(command::members_add{team, list::deny, false, {"ann"}});
  run(command::members_add{closed, list::allow, false, {"ann"}});
  run(command::members_add{{1, "ben"}, list::allow, false, {"ann"}});
  run(command::members_add{{1, "ann"}, list::deny, false, {"cem", "dan"}});
  run(command::channel_put{{1, "ann"}, command::channel_flags::ban});
  EXPECT_EQ(exported("ann", 1).size(), 7U);
  EXPECT_EQ(run_all(plan()).memberships, 2U);
  // The second round deletes the record of the membership that has just ended.
  run_all(plan(false));
  EXPECT_EQ(exported("ann").size(), 2U);
  EXPECT_EQ(count("member WHERE uid = 'ann'"), 3);
  EXPECT_EQ(count("member WHERE uid <> 'ann'"), 2);
}

TEST_F(user_removal_test, two_erasures_at_once_do_not_empty_an_allow_list) {
  run(command::members_add{team, list::allow, false, {"ann", "ben"}});
  const auto of_ann = plan();
  const auto of_ben = plan(true, "ben");
  EXPECT_EQ(run_all(of_ann).memberships, 1U);
  EXPECT_EQ(run_all(of_ben).memberships, 0U);
  EXPECT_TRUE(plan(false, "ben").empty());
  EXPECT_EQ(count("member WHERE uid = 'ben'"), 1);
}

TEST_F(user_removal_test, finds_commands_that_were_sent_with_subscribers) {
  using uids = std::vector<std::string>;
  for (const auto& to : {uids{"ann"}, uids{"ben", "ann"}, uids{"ben"}}) {
    const channel_key in{channel_type::temp, temp_channel_id(to)};
    say("shop", in);
    run(command::conversations_open{in, 1, 0, to});
  }
  EXPECT_EQ(seqs_of("ann").size(), 2U);
  EXPECT_EQ(run_all(plan()).messages, 1U);
  EXPECT_TRUE(exported("ann").empty());
  EXPECT_EQ(seqs_of("ben").size(), 2U);
}

TEST_F(user_removal_test, erases_current_and_replaced_tokens_and_notes) {
  for (const auto* token : {"<token 1>", "<token 2, a longer one>"}) {
    run(command::device_put{"ann", 0, device_level::master, token});
    run(command::device_put{"ben", 0, device_level::master, "<kept>"});
    node.state_checkpoint();
  }
  run(command::control_put{"synced/ann", "x"});
  run(command::control_put{"stream/1", R"({"from_uid":"ann"})"});
  run(command::control_put{"stream/2", R"({"from_uid":"anna"})"});
  const auto commands = plan();
  run(command::device_put{"ann", 1, device_level::master, "<token 3>"});
  run_all(commands);
  EXPECT_FALSE(*node.replica().rows().has<device_row>("ann"));
  erase();
  EXPECT_FALSE(files_hold("<token"));
  EXPECT_EQ(count("user"), 1);
  EXPECT_EQ(count("device"), 1);
  EXPECT_EQ(count("control WHERE name GLOB 's*/*'"), 1);
}

TEST_F(user_removal_test, a_restart_does_not_bring_a_dropped_sender_back) {
  say("ann", team);
  node.compact();
  say("ann", team);
  say("ben", team);
  run_all(plan());
  node.state_checkpoint();
  EXPECT_EQ(count("sender WHERE uid = 'ann'"), 0);
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(last_of("ann"), 0U);
  node.compact();
  EXPECT_EQ(count("sender WHERE uid = 'ann'"), 0);
  EXPECT_EQ(last_of("ben"), 3U);
  say("ann", team);
  node.state_checkpoint();
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(last_of("ann"), 4U);
}

TEST_F(user_removal_test, the_next_round_finds_a_message_sent_during_a_round) {
  say("ann", team);
  const auto commands = plan();
  say("ann", team);
  EXPECT_EQ(run_all(commands).messages, 1U);
  EXPECT_EQ(run_all(plan(false)).messages, 1U);
  EXPECT_EQ(last_of("ann"), 0U);
}

} // namespace jindou::storage
