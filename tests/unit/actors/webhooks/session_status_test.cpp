#include "actors/http/webhooks/status_feed.hpp"
#include "messages/pools/session.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

#include <fstream>
#include <iterator>

namespace jindou::actors::webhooks {

/// Tests `user.session.status` on node 1 of a cluster.
class session_status_test : public feed_world {
protected:
  session_status_test() {
    services.session_file = folder.path() + "/online-sessions";
    services.leads_user = [](auto) { return true; };
    services.has_majority = [] { return true; };
    start();
  }

  void start(hook which = hook::session_status) {
    sessions = {};
    sessions.keeps_device_ids = true;
    sessions.advance(now);
    restart(std::make_unique<status_feed>(services, &sessions, which));
  }

  void own(const char* device_id, const session_end* end = nullptr) {
    sessions.apply_own(
      {"u", {connection_id_of(1, 0, 1)}, end == nullptr, 0, device_id, end});
  }

  /// Advances the clocks, and describes the entries that were accepted.
  texts after(std::int64_t ms) {
    for (const auto end = now + ms; now < end; pass(poll_interval_ms))
      sessions.advance(now);
    texts res;
    for (const auto& body : std::exchange(taken, {}))
      for (const auto& x : body)
        res.push_back(x.value("device_id", "") + ' '
                      + x.value("close_reason", "login") + ' '
                      + x.value("reason", ""));
    return res;
  }

  jindou::test::temp_folder folder;
  session_ledger sessions;
};

TEST_F(session_status_test, repeats_no_login_of_another_node) {
  own("here");
  sessions.apply_update(
    2, {.changes = {presence_row{"u", {connection_id_of(2, 0, 2)}}}});
  const session_end end{"other_device", wire::reason::connect_kick, "text"};
  own("here", &end);
  EXPECT_EQ(after(10'000), (texts{"here login ", "here replaced "}));
}

TEST_F(session_status_test, reports_the_sessions_of_a_lost_node) {
  const presence_row far{"u", {connection_id_of(2, 0, 2)}, 0, 0, "far"};
  sessions.apply_update(2, {.changes = {far}});
  sessions.link_down(2);
  EXPECT_EQ(after(5'000), texts{"far server_stop "});
}

TEST_F(session_status_test, reports_the_sessions_lost_in_a_crash_once) {
  own("lost");
  after(1'000);
  start();
  EXPECT_EQ(after(5'000), texts{"lost server_stop "});
  start();
  EXPECT_EQ(after(5'000), texts{});
}

TEST_F(session_status_test, the_journal_of_the_last_release_gets_no_device_id) {
  start(hook::online_status);
  own("some device");
  pass(1'000);
  std::ifstream file{services.session_file};
  const std::string bytes{std::istreambuf_iterator<char>{file}, {}};
  EXPECT_TRUE(bytes.ends_with('u'));
  EXPECT_FALSE(bytes.contains("some device"));
}

} // namespace jindou::actors::webhooks
