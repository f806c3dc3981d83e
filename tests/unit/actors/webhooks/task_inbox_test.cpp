#include "actors/http/webhooks/task_inbox.hpp"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>

namespace jindou::actors::webhooks {
namespace {

struct task_inbox_test : testing::Test {
  task_inbox_test() {
    inbox.wake = [this] { ++wakes; };
  }

  bool add(char name, bool is_urgent = false) {
    return inbox.add([this, name] { ran += name; }, is_urgent);
  }

  task_inbox inbox;
  int wakes = 0;
  std::string ran;
};

TEST_F(task_inbox_test, wakes_once_for_urgent_tasks_and_keeps_the_order) {
  add('a');
  EXPECT_EQ(wakes, 0);
  add('b', true);
  add('c', true);
  EXPECT_EQ(wakes, 1);
  inbox.run();
  EXPECT_EQ(ran, "abc");
  add('d', true);
  EXPECT_EQ(wakes, 2);
}

TEST_F(task_inbox_test, wakes_for_a_full_batch_and_has_a_limit) {
  std::size_t taken = 0;
  while (wakes == 0 && add('a'))
    ++taken;
  EXPECT_EQ(taken, task_inbox::batch_size);
  while (taken <= task_inbox::tasks_max && add('a'))
    ++taken;
  EXPECT_EQ(taken, task_inbox::tasks_max);
}

TEST_F(task_inbox_test, keeps_the_tasks_behind_one_that_throws) {
  inbox.add([] { throw std::runtime_error{"broken"}; }, false);
  add('a');
  EXPECT_THROW(inbox.run(), std::runtime_error);
  add('b');
  inbox.run();
  EXPECT_EQ(ran, "ab");
}

} // namespace
} // namespace jindou::actors::webhooks
