#include "tests/contract/same_state.hpp"
#include "tests/support/random_revisions.hpp"
#include "tests/support/random_social.hpp"
#include "tests/support/seed.hpp"

namespace jindou::test {

namespace {

/// Expires, hides or removes messages that are there.
void retain(twin_driver& twin, random_commands& next) {
  auto chan_no = static_cast<storage::chan_t>(1 + next.below(13));
  const auto* x = *twin.memory->find(chan_no);
  if (x == nullptr || x->head.last_seq == 0)
    return;
  auto seq = 1 + next.below(x->head.last_seq);
  auto pos = twin.memory->places(chan_no)[seq - 1].pos;
  auto rec = *twin.memory->record_at(pos);
  if (next.below(4) == 0) {
    twin.run(command::messages_hide{x->row.key, x->row.hidden_to + 3, {}});
    return twin.run(command::messages_remove{chan_no, x->row.hidden_to, {}});
  }
  twin.run(command::log_trim{twin.memory->mark().applied - 1});
  twin.run(command::message_expire{chan_no,
                                   seq,
                                   record::peek(rec).index,
                                   command::decode_append(rec)->message_id,
                                   {}});
}

/// All commands of one flush are made from the same state, so some conflict.
void revise(twin_driver& twin, random_commands& next) {
  std::vector<byte_vector> all(3);
  for (auto& x : all)
    x = twin.make(random_revision(*twin.memory, next));
  all.push_back(twin.make(random_reaction(*twin.memory, next)));
  all.push_back(twin.make(random_reply(*twin.memory, next)));
  all.push_back(twin.make(random_quote(*twin.memory, next)));
  twin.run(std::move(all));
}

/// A few commands in one flush, with entries of the consensus between them.
std::vector<byte_vector> some(twin_driver& twin, random_commands& next) {
  std::vector<byte_vector> res;
  for (auto n = 1 + next.below(20); n > 0; --n) {
    twin.make.head().log_time += next.below(3'000);
    if (next.below(200) == 0)
      twin.make.head().log_time += 20'000'000;
    if (next.below(30) == 0) {
      ++twin.make.head().term;
      res.push_back(twin.make.other(record::kind::noop));
    }
    res.push_back(twin.make(next()));
  }
  return res;
}

void upkeep(twin_driver& twin, std::uint64_t what) {
  if (what < 8)
    twin.cut();
  else if (what < 14)
    twin.fold_step();
  else if (what == 14)
    twin.open();
}

void run_random(std::uint64_t seed, duplicate_window limits,
                std::size_t clean_bytes_max) {
  SCOPED_TRACE("seed " + std::to_string(seed));
  twin_driver twin{limits};
  twin.tables.clean_bytes_max = clean_bytes_max;
  twin.open();
  random_commands next{seed};
  for (int i = 0; i < 300; ++i) {
    ASSERT_NO_FATAL_FAILURE(twin.run(some(twin, next)));
    if (i == 20)
      twin.run(std::vector<byte_vector>{twin.make.newest_level()});
    ASSERT_NO_FATAL_FAILURE(twin.run(
      std::vector<byte_vector>{twin.make(random_social_command(next))}));
    ASSERT_NO_FATAL_FAILURE(revise(twin, next));
    ASSERT_NO_FATAL_FAILURE(retain(twin, next));
    ASSERT_NO_FATAL_FAILURE(upkeep(twin, next.below(20)));
    if (i % 15 == 0) {
      ASSERT_NO_FATAL_FAILURE(expect_same_state(twin));
    }
  }
  twin.open();
  expect_same_state(twin);
  EXPECT_FALSE(twin.memory->rows().all<storage::expired_row>().empty());
  EXPECT_FALSE(twin.memory->rows().all<storage::edit_request_row>().empty());
}

} // namespace

TEST(store_twin_test, tables_equal_their_twin_under_random_commands) {
  run_random(drawn_seed(), {}, 64 << 20);
}

TEST(store_twin_test, tables_equal_their_twin_with_a_small_duplicate_window) {
  run_random(drawn_seed(), {.records_max = 50, .age_s_max = 30'000}, 64 << 20);
}

TEST(store_twin_test, tables_equal_their_twin_when_memory_keeps_little) {
  run_random(drawn_seed(), {}, 32 << 10);
}

TEST(store_twin_test, tables_equal_their_twin_when_memory_keeps_nothing) {
  run_random(drawn_seed(), {}, 0);
}

} // namespace jindou::test
