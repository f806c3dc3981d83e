#include "tests/contract/fault_campaign.hpp"

namespace jindou::test {

using namespace storage;

namespace {

constexpr std::uint64_t never = 1'000'000'000;

} // namespace

fault_campaign::fault_campaign(std::uint64_t seed)
    : random_(seed),
      disk_(seed),
      options_(small_store(folder_.path(), disk_.vfs())),
      life_(seed),
      after_(life_) {
  // nop
}

bool fault_campaign::run(order what) {
  make_store();
  return break_in(what, &fault_campaign::write_until_it_fails);
}

bool fault_campaign::run_in_recovery(order what) {
  make_store();
  live_until_cut();
  return break_in(what, &fault_campaign::start_fails);
}

bool fault_campaign::run_in_creation(order what) {
  return break_in(what, &fault_campaign::start_fails);
}

/// Breaks the call in `stage`, which returns whether it came, and looks at the
/// store behind it.
bool fault_campaign::break_in(order what, bool (fault_campaign::*stage)()) {
  arm(what);
  auto met = (this->*stage)();
  disk_.fail(what.kind, what.op, never);
  if (!testing::Test::HasFailure())
    restart();
  return met;
}

void fault_campaign::make_store() {
  group_store store{options_};
  EXPECT_TRUE(store.open()) << store.fault.context;
}

void fault_campaign::arm(order what) {
  expected_ = what.op == disk_op::sync ? fault::sync : fault::io;
  disk_.fail(what.kind, what.op, what.nth);
}

void fault_campaign::live_until_cut() {
  {
    group_store store{options_};
    ASSERT_TRUE(store.open()) << store.fault.context;
    disk_.cut_after(70 + random_() % 200); // behind the first flushes
    while (!disk_.off()) {
      after_ = life_;
      auto done = store.write_one(after_, random_, [this] { life_ = after_; });
      ASSERT_TRUE(done || disk_.off()) << done.error().context;
    }
  }
  disk_.power_on();
}

bool fault_campaign::failed(const error& why) {
  EXPECT_FALSE(disk_.fault_waits()) << why.context;
  EXPECT_EQ(why.what, expected_) << why.context;
  return true;
}

/// False: the fault has not come.
bool fault_campaign::start_fails() {
  group_store store{options_};
  if (!store.open())
    return failed(store.fault);
  EXPECT_TRUE(disk_.fault_waits()) << "a start has swallowed the fault";
  return false;
}

/// False: the fault has not come.
bool fault_campaign::write_until_it_fails() {
  group_store store{options_};
  if (!store.open())
    return failed(store.fault);
  EXPECT_TRUE(disk_.fault_waits()) << "a start has swallowed the fault";
  if (auto done = store.apply_committed(life_); !done)
    return failed(done.error());
  for (int i = 0; i < 60 && disk_.fault_waits(); ++i) {
    after_ = life_;
    auto waited = disk_.fault_waits();
    auto done = store.write_one(after_, random_, [this] { life_ = after_; });
    if (!done)
      return failed(done.error());
    EXPECT_EQ(disk_.fault_waits(), waited) << "a fault was swallowed";
  }
  return false;
}

/// The process ends and starts again: the file system still shows it what the
/// disk has lost. What it takes for durable then must survive a power cut.
void fault_campaign::restart() {
  {
    group_store store{options_};
    ASSERT_TRUE(store.open()) << store.fault.context;
    expect_whole(store, options_, life_, after_);
  }
  disk_.cut_power();
  disk_.power_on();
  group_store store{options_};
  ASSERT_TRUE(store.open()) << store.fault.context;
  expect_whole(store, options_, life_, life_);
  expect_sound_pages(options_);
}

} // namespace jindou::test
