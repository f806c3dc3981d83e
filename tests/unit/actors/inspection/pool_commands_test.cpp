#include "actors/inspection/commands/pool_commands.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

#include <algorithm>

using namespace jindou;
using namespace jindou::actors;
using namespace jindou::actors::inspection;

/// Runs shell commands against user actors. The channels never respond, so the
/// SENDs stay in the users' queues.
class pool_commands_test : public test::user_fixture {
protected:
  pool_commands_test() {
    answer_submits = false;
    test::edit(services->config)->auth.disable_encryption = true;
    parts.users = users;
    parts.sessions = services->sessions;
    parts.ask_status
      = [this](const status_actor& whom, const reply_ptr<std::string>& answer) {
          ++asked;
          (void)whom;
          answer->answer(std::string{"waits_for nothing\n"});
        };
    add_top_commands(commands, parts);
    add_queue_command(commands, parts);
    add_show_command(commands, parts);
  }

  table run(const std::string& name, std::vector<std::string> arguments,
            std::string sort = {}, std::size_t limit = 20) {
    inspection::request x;
    x.command = name;
    x.arguments = std::move(arguments);
    x.sort = std::move(sort);
    x.limit = limit;
    table res;
    commands.find(name)->run(x, make_reply<table>([&](result<table> got) {
                               ASSERT_TRUE(got);
                               res = *std::move(got);
                             }));
    return res;
  }

  void send(const std::string& uid, const session_ptr& from, int n) {
    std::vector<user_event> events;
    for (int i = 0; i < n; ++i)
      events.emplace_back(plain_send("b", "hi", ++seq));
    deliver(uid, from, std::move(events));
    settle();
  }

  static std::string cell(const table& of, std::size_t row,
                          std::string_view column) {
    for (std::size_t i = 0; i < of.columns.size(); ++i)
      if (of.columns[i].name == column)
        return of.rows.at(row).at(i);
    return "no column " + std::string{column};
  }

  node_parts parts;
  registry commands;
  std::uint32_t seq = 0;
  int asked = 0;
};

TEST_F(pool_commands_test, lists_the_busiest_actors_first) {
  for (auto* uid : {"a", "c", "e"}) {
    know(uid, "t");
    auto link = log_in(uid, "t");
    send(uid, link, *uid - 'a' + 1);
  }
  auto top = run("top", {"user"}, {}, 2);
  ASSERT_EQ(top.rows.size(), 2u);
  EXPECT_EQ(top.total, 3u);
  EXPECT_EQ(cell(top, 0, "actor"), "user:e");
  EXPECT_EQ(cell(top, 0, "queue"), "5");
  EXPECT_EQ(cell(top, 0, "state"), "waiting");
  EXPECT_EQ(cell(top, 1, "actor"), "user:c");
  auto ps = run("ps", {"user"});
  EXPECT_EQ(cell(ps, 0, "actor"), "user:a");
  EXPECT_EQ(asked, 0) << "a list must not query the actors";
}

TEST_F(pool_commands_test, shows_what_waits_for_a_user_oldest_first) {
  know("a", "t");
  auto link = log_in("a", "t");
  send("a", link, 2);
  send("a", link, 1);
  auto queue = run("queue", {"user:a"});
  ASSERT_EQ(queue.rows.size(), 2u);
  EXPECT_EQ(cell(queue, 0, "event"), "OnSend");
  EXPECT_EQ(cell(queue, 0, "events"), "2");
  EXPECT_EQ(cell(queue, 0, "from"), "a");
  EXPECT_EQ(cell(queue, 1, "place"), "3");
  EXPECT_GE(std::stoll(cell(queue, 0, "age")),
            std::stoll(cell(queue, 1, "age")));
}

TEST_F(pool_commands_test, makes_no_actor_by_asking_for_it) {
  EXPECT_FALSE(run("queue", {"user:nobody"}).notes.empty());
  EXPECT_EQ(run("show", {"user:nobody"}).facts.at(1).text, "not in memory");
  EXPECT_EQ(users->size(), 0u);
}

TEST_F(pool_commands_test, shows_the_devices_of_a_user) {
  know("a", "t");
  auto link = log_in("a", "t", "phone");
  auto shown = run("show", {"user:a"});
  ASSERT_EQ(shown.rows.size(), 1u);
  EXPECT_EQ(cell(shown, 0, "device"), "phone");
  EXPECT_EQ(asked, 1);
  auto session = run("show", {"session:" + std::to_string(link->id())});
  EXPECT_EQ(session.facts.at(0).text, "a");
}

TEST_F(pool_commands_test, says_how_an_actor_is_named) {
  for (auto* name : {"a", "user:", "channel:g1", "session:x", "pusher:"}) {
    EXPECT_EQ(run("show", {name}).end, inspection::outcome::usage) << name;
    EXPECT_EQ(run("queue", {name}).end, inspection::outcome::usage) << name;
  }
  EXPECT_EQ(run("top", {"cat"}).end, inspection::outcome::usage);
}
