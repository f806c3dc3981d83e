#include "storage/chat/history/message_lookup.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/state/reads/state_views.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/support/entry_maker.hpp"
#include "tests/support/memory_tables.hpp"
#include "tests/support/seed.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace jindou::storage {

namespace {

class readable_seqs_test : public testing::Test {
protected:
  using seq_list = std::vector<message_seq>;

  static cut_row first_mark() {
    cut_row res;
    res.applied = 1;
    res.next_chan = 1;
    return res;
  }

  void run(const command::any& x) {
    auto rec = make(x);
    auto pos = static_cast<position>(make.head().index);
    tables.keep(pos, rec);
    std::vector<slot_id> changed;
    EXPECT_EQ(apply(tables, rec, pos, changed)->error, errc::none);
  }

  void send(std::uint32_t expire) {
    command::append_message x;
    x.message_id = make.head().index;
    x.channel_type = key.type;
    x.channel_id = key.id;
    x.expire = expire;
    run(x);
  }

  /// Repeats `read` in new steps until it is complete, as the applier does.
  template <class Read>
  auto in_steps(Read read) {
    for (;; ++pauses) {
      lifetimes.begin_step(make.head().log_time + elapsed_ms, true);
      if (auto res = read(); !lifetimes.exhausted())
        return *res;
    }
  }

  read_rows_ptr rows_of(const history_range& range) {
    auto request = std::make_shared<history_request>();
    request->range = range;
    return in_steps([&] { return resolve(request, tables, &lifetimes); });
  }

  /// Compares the reads above the sequence number `after` with `left`, the
  /// readable messages.
  void expect_reads(seq_list left, message_seq after) {
    auto end = in_steps([&] { return end_of(key, tables, &lifetimes); });
    EXPECT_EQ(end.newest(), left.back());
    std::erase_if(left, [=](message_seq x) { return x <= after; });
    auto three = std::min<std::ptrdiff_t>(3, std::ssize(left));
    EXPECT_EQ(rows_of({key, after + 1, 0, 9'999})->seqs, left);
    EXPECT_EQ(
      rows_of({key, after + 1, 0, 3, history_range::order::oldest})->seqs,
      seq_list(left.begin(), left.begin() + three));
    if (left.empty())
      return;
    auto page = rows_of(
      {.channel = key, .limit = 1, .own_of = "ben", .own_above = after});
    EXPECT_EQ(left.back() - after - page->request->so_far.expired_unread,
              left.size());
    const fetch_read_to query{key, end.last_seq, left.size() - 1, {}};
    EXPECT_EQ(in_steps([&] { return view_of(query, tables, &lifetimes); }),
              left.front());
  }

  const channel_key key{channel_type::group, "g"};
  test::entry_maker make;
  memory_tables tables{first_mark(), {}};
  message_lifetimes lifetimes;
  std::uint64_t elapsed_ms = 0;
  std::size_t pauses = 0;
};

TEST_F(readable_seqs_test, does_not_show_an_expired_message_before_removal) {
  send(0);
  send(2);
  elapsed_ms = 1'999;
  expect_reads({1, 2}, 0);
  elapsed_ms = 2'000;
  expect_reads({1}, 0);
  EXPECT_FALSE(*view_of(fetch_readable::message{key, 2}, tables, &lifetimes));
  EXPECT_TRUE(*view_of(fetch_readable::message{key, 2}, tables));
  run(command::messages_hide{key, 0, {}});
  EXPECT_FALSE(*view_of(fetch_readable::message{key, 1}, tables));
}

TEST_F(readable_seqs_test, reads_each_record_once_in_limited_steps) {
  send(0);
  for (std::size_t i = 0; i < 3 * message_lifetimes::step_reads_max; ++i)
    send(1);
  elapsed_ms = 1'000;
  expect_reads({1}, 0);
  EXPECT_EQ(pauses, 3U);
}

TEST_F(readable_seqs_test, agrees_with_a_list_while_removal_lags) {
  auto seed = test::drawn_seed();
  std::mt19937 random{seed};
  std::vector<std::uint32_t> expires{0};
  while (expires.size() < 900)
    expires.insert(expires.end(), random() % 2 == 0 ? 1 : random() % 150,
                   static_cast<std::uint32_t>(random() % 5));
  for (auto expire : expires)
    send(expire);
  run(command::log_trim{make.head().index - 1});
  for (; elapsed_ms <= 5'000; elapsed_ms += 1'000) {
    seq_list left;
    for (message_seq seq = 1; seq <= expires.size(); ++seq) {
      auto expire = expires[seq - 1];
      if (expire == 0 || expire > elapsed_ms / 1'000)
        left.push_back(seq);
      else if (random() % 8 == 0)
        run(command::message_expire{1, seq, 0, 0, {}});
    }
    expect_reads(left, random() % expires.size());
  }
}

} // namespace

} // namespace jindou::storage
