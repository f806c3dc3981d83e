#include "actors/basics/steady_ms.hpp"
#include "actors/pools/channel/view_reader.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/fake_replica.hpp"
#include "tests/support/turns_red.hpp"

#include <cstdlib>

namespace jindou::test {
namespace {

class view_reader_test : public actor_fixture {
protected:
  /// Changes Ben's allow and deny lists while the response to a read of them is
  /// in flight. The outdated response must not be served from the cache.
  void change_during_a_read() {
    auto slots = fake_slots(sys, std::make_shared<replica_script>());
    actors::view_reader aut;
    auto answers = 0;
    const auto ask = [&](channel_actor::pointer asker, const std::string& uid) {
      aut.start(asker, *slots, true);
      aut.ask_person(uid, "mal", 0);
      return channel_actor::behavior_type{
        [&](const person_fetched& x) {
          slots->cache_validity->raise(slot_of(hash_of_channel(1, "ben")));
          aut.settle(x);
          ++answers;
        },
        [](const channel_delivery_ptr&) {},
        [](const channel_fetched&) {},
        [](const applied_ptr&) {},
        [](atom::tick) {},
        [](atom::idle) {},
        [](atom::status) { return std::string{}; },
      };
    };
    sys.spawn(ask, std::string{"ben"});
    settle();
    EXPECT_EQ(answers, 1);
    EXPECT_EQ(aut.person("ben", "mal", actors::steady_ns()), nullptr);
  }

  outcome with_fault(const char* name) {
    return outcome_of([&] {
      // NOLINTNEXTLINE(concurrency-mt-unsafe): a forked process has one thread
      ::setenv("JINDOU_MUTANT", name, 1);
      change_during_a_read();
    });
  }
};

TEST_F(view_reader_test, detects_a_version_read_after_the_view) {
  EXPECT_EQ(with_fault(""), outcome::green);
  EXPECT_EQ(with_fault("version-behind-view"), outcome::red);
}

} // namespace
} // namespace jindou::test
