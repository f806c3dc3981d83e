#include "actors/services/alerts/alert_sender.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/unit/actors/services/unused_node.hpp"

#include <stdexcept>
#include <utility>

namespace jindou::actors {
namespace {

/// Each test begins after the receiver has got the alert `DiskFull`.
class alert_sender_test : public test::actor_fixture {
protected:
  alert_sender_test() {
    option_values chosen;
    chosen.alerts.webhook_url = "http://alerts.test";
    host.emplace(sys, node, shared_options{chosen}, stats);
    const auto look = [this] {
      if (std::exchange(look_throws, false))
        throw std::runtime_error{"broken"};
      return active;
    };
    const auto post = [this](const std::string& body, const std::stop_token&) {
      if (std::exchange(post_throws, false))
        throw std::runtime_error{"broken"};
      posted.push_back(body);
      return outbound::response{200};
    };
    host->add<alert_sender>(
      service_id::alerts,
      alert_sender::parts{{}, "slack", "", stats, look, post});
    host->start(node_part::listeners, make_reply<void>([](const auto&) {}));
    settle();
  }

  ~alert_sender_test() override {
    host.reset();
    settle();
  }

  void pass_a_minute() {
    for (int i = 0; i < 240; ++i)
      pass(std::chrono::milliseconds{250});
  }

  test::caught_lines lines;
  unused_node node;
  metrics_ptr stats = std::make_shared<metrics>();
  std::vector<inspection::alert> active{{"DiskFull", "store", "full"}};
  std::vector<std::string> posted;
  bool look_throws = false, post_throws = false;
  std::optional<service_host> host;
};

TEST_F(alert_sender_test, posts_only_what_is_new_after_its_restart) {
  look_throws = true;
  active.push_back({"GroupsDamaged", "store", "one"});
  pass_a_minute();
  EXPECT_EQ(lines.with("[service-failed]").size(), 1U);
  ASSERT_EQ(posted.size(), 2U);
  EXPECT_NE(posted[1].find("GroupsDamaged"), std::string::npos);
  EXPECT_EQ(posted[1].find("DiskFull"), std::string::npos);
  EXPECT_EQ(posted[1].find("has started"), std::string::npos);
}

TEST_F(alert_sender_test, repeats_a_post_that_has_thrown) {
  post_throws = true;
  active.clear();
  pass_a_minute();
  EXPECT_EQ(lines.with("[alert-exception]").size(), 1U);
  ASSERT_EQ(posted.size(), 2U);
  EXPECT_NE(posted[1].find("Ended: DiskFull"), std::string::npos);
}

} // namespace
} // namespace jindou::actors
