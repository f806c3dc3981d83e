#include "actors/pools/channel/change_router.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "tests/support/fake_replica.hpp"
#include "tests/support/recording_session.hpp"
#include "tests/unit/storage/applier_world.hpp"
#include "tests/unit/tables/test_tables.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

// Tests the tables with `cached_by_channel`, from the log to the channel actor.

namespace jindou::test {

namespace {

/// Writes each notification down, and passes it to the channel actors.
struct noting_router : applied_listener {
  void on_channel_change(channel_news x, const read_fun& read) override {
    const auto view = read(x.channel);
    const auto title = (x.rows ? *x.rows : view->rows).one<title_row>();
    notes.push_back((x.rows ? "rows " : "entries ")
                    + (title ? title->title : "-"));
    if (passes_on)
      to.on_channel_change(std::move(x), read);
  }

  void on_command(const command::any&, bool) override {
    // nop
  }

  actors::change_router to;
  bool passes_on = true;
  std::vector<std::string> notes;
};

/// Real channel actors read from a real applier. The test writes the log, as
/// another node would.
class cached_rows_test : public applier_world {
protected:
  cached_rows_test() {
    auto with_router = options();
    with_router.listener = router;
    aut = sys.spawn(storage::applier, with_router);
    settle();
    send(order_of({driver.maker(group).newest_level()}));
    auto slots = std::make_shared<slot_map>();
    slots->cache_validity = versions;
    slots->group_of.fill(group);
    slots->groups.assign(2, {host, aut});
    services->slots = slots;
    services->stats = counters;
    services->now_ms = services->steady_ms = [] { return 1; };
    services->push = [](const auto& x) { x->answer(errc::none); };
    services->build_chains();
    channels = actors::make_channel_directory(sys, 100, counters,
                                              [this] { return services; });
    router->to.open(channels, std::make_shared<actors::session_table>(), slots,
                    counters);
  }

  ~cached_rows_test() override {
    router->to.close();
    for (auto& x : channels->close())
      self->send_exit(x.handle, caf::exit_reason::kill);
    settle();
  }

  /// Returns how many rows the actor has for an event that arrives now.
  int rows_in_actor(const channel_key& key) {
    channels->deliver(actors::directory_key(key),
                      std::make_shared<channel_delivery>(
                        channel_batch{subscription{key, "ann", 1, true, ann}},
                        1, [](channel_batch&, errc) {}));
    settle();
    self->send(channels->find(actors::directory_key(key)).handle,
               atom::status::value);
    settle();
    std::string status;
    self->receive([&](const std::string& x) { status = x; });
    const std::string name = "cached_rows ";
    const auto at = status.find(name);
    return at == status.npos ? 0 : std::stoi(status.substr(at + name.size()));
  }

  keyed::channel_rows stored(const channel_key& key) {
    return fetch<channel_view>(fetch_channel{key, nullptr})->rows;
  }

  std::shared_ptr<noting_router> router = std::make_shared<noting_router>();
  std::shared_ptr<actors::channel_services> services
    = std::make_shared<actors::channel_services>();
  std::shared_ptr<actors::channel_directory> channels;
  test::counting_io io;
  session_ptr ann = test::logged_in_session(1, "ann", io);
  const channel_key team{channel_type::group, "team"};
};

} // namespace

TEST_F(cached_rows_test, a_view_has_the_rows_of_its_channel_without_a_record) {
  run({keyed::put_row(title_row{team, "Team"}),
       keyed::put_row(badge_row{team, "ben"}),
       keyed::put_row(badge_row{team, "ann"}),
       keyed::put_row(vote_row{team, 1, "ann"}),
       keyed::put_row(badge_row{{channel_type::group, "team2"}, "cat"})});
  const auto rows = stored(team);
  EXPECT_EQ(rows.values.size(), 3U);
  EXPECT_EQ(rows.one<title_row>(), (title_row{team, "Team"}));
  EXPECT_EQ(rows.all<badge_row>(),
            (std::vector<badge_row>{{team, "ann"}, {team, "ben"}}));
  EXPECT_EQ(rows_in_actor(team), 3);
}

TEST_F(cached_rows_test, a_running_actor_follows_each_put_and_drop) {
  const channel_key chat{channel_type::person, person_channel_id("ann", "ben")};
  for (const auto& key : {team, chat}) {
    EXPECT_EQ(rows_in_actor(key), 0);
    run({keyed::put_row(badge_row{key, "ann"}),
         keyed::put_row(badge_row{key, "ben"})});
    EXPECT_EQ(rows_in_actor(key), 2);
    // The erasure of a user deletes rows with this command too.
    run({keyed::drop_rows<badge_row>(key, std::string{"ann"})});
    EXPECT_EQ(rows_in_actor(key), 1);
    run({keyed::drop_rows<badge_row>(key)});
    EXPECT_EQ(rows_in_actor(key), 0);
  }
}

TEST_F(cached_rows_test, a_command_channel_follows_its_base_channel) {
  const channel_key commands{team.type, "team____cmd"};
  EXPECT_EQ(rows_in_actor(commands), 0);
  run({keyed::put_row(title_row{team, "Team"})});
  EXPECT_EQ(rows_in_actor(commands), 1);
  run({keyed::put_row(badge_row{commands, "ann"}),
       keyed::put_row(badge_row{commands, "ben"})});
  EXPECT_EQ(rows_in_actor(commands), 1);
}

TEST_F(cached_rows_test, an_actor_reads_the_rows_again_after_a_snapshot) {
  EXPECT_EQ(rows_in_actor(team), 0);
  router->passes_on = false; // The entries in a snapshot are never reported.
  run({keyed::put_row(title_row{team, "Team"})});
  EXPECT_EQ(rows_in_actor(team), 0);
  router->to.on_replaced(group);
  EXPECT_EQ(rows_in_actor(team), 1);
}

TEST_F(cached_rows_test, raises_the_version_of_the_slot_before_the_response) {
  watched_slot = slot_of(hash_of_channel(team.type, team.id));
  const auto before = versions->version_of(watched_slot);
  run({keyed::put_row(title_row{team, "Team"})});
  EXPECT_EQ(versions_at_answer.back(), before + 1);
}

TEST_F(cached_rows_test, keeps_the_order_of_changes_and_messages) {
  auto x = std::make_shared<apply_order>(
    *order({message("team", "1"), keyed::put_row(title_row{team, "A"}),
            message("team", "2"), keyed::put_row(title_row{team, "B"})}));
  x->origins.clear();
  send(x);
  EXPECT_EQ(router->notes, (std::vector<std::string>{"entries -", "rows A",
                                                     "entries A", "rows B"}));
}

TEST_F(cached_rows_test, notifies_nobody_if_no_cached_row_changes) {
  run({keyed::put_row(title_row{team, "Team"})});
  router->notes.clear();
  run({keyed::put_row(title_row{team, "Team"}),
       keyed::put_row(title_row{team, std::string(33, 'x')}),
       keyed::drop_rows<badge_row>(team),
       keyed::put_row(vote_row{team, 1, "ann"}),
       command::table_drop{static_cast<std::uint8_t>(test_table(2)), {}}});
  EXPECT_TRUE(router->notes.empty());
}

} // namespace jindou::test
