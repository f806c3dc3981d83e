#include "actors/basics/recording/history_pool.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/chat/history/inspection/found_rows.hpp"
#include "actors/inspection/history/dated_page.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/options.hpp"

#include <gtest/gtest.h>

#include <malloc.h>
#include <string>

// It is null in a build without a sanitizer.
extern "C" [[gnu::weak]] std::size_t
sanitizer_heap_bytes() asm("__sanitizer_get_current_allocated_bytes");

namespace jindou::actors {

namespace {

struct user_history_test : testing::Test {
  using enum history_kind;

  static std::size_t heap_bytes() {
    if (sanitizer_heap_bytes != nullptr)
      return sanitizer_heap_bytes();
    const auto x = ::mallinfo2();
    return x.uordblks + x.hblkhd;
  }

  history_event event(std::string_view uid, history_kind kind,
                      std::string_view cause = "x") {
    history_event res;
    res.uid = uid;
    res.kind = kind;
    res.cause = cause;
    res.at_ms = ++now;
    res.id = kind == send_rejected ? static_cast<message_id>(now) : 0;
    return res;
  }

  std::size_t count(const history_query& query) const {
    return all.find(query).total;
  }

  std::int64_t now = 0;
  user_history all{1 << 20, "_visitor"};
};

TEST_F(user_history_test, stays_within_16_mib_of_real_memory) {
  constexpr std::size_t most = 16 << 20;
  const std::string huge(70'000, 'x');
  const auto before = heap_bytes();
  user_history full{option_sections::inspection{}.user_history_bytes_max};
  // Short texts have the most overhead, and leave large hash tables behind.
  for (const auto& [size, events] :
       {std::pair{4U, 100'000U}, {1'000U, 12'000U}, {70'000U, 6'000U}}) {
    for (unsigned i = 0; i < events; ++i) {
      const auto uid = std::to_string(i) + huge.substr(0, size % 1'001);
      auto x = event(uid, i % 7 < 3 ? login : send_rejected);
      x.address = x.device_id = x.target = x.label = {huge.data(), size};
      x.at_ms += i % 2 == 0 ? 0 : 60'000; // Fills the counts too.
      full.record(x, i % 7 < 5    ? uid_proof::authenticated
                     : i % 7 == 5 ? uid_proof::stored
                                  : uid_proof::none);
    }
    const auto used = heap_bytes() - before;
    EXPECT_LE(used, most) << size;
    EXPECT_GE(used, most / 2) << size;
    EXPECT_LE(full.bytes(), most) << size;
    EXPECT_GE(full.bytes(), most * 9 / 10) << size;
  }
}

TEST_F(user_history_test, a_noisy_user_replaces_only_events_of_that_cause) {
  user_history large{16 << 20};
  for (int i = 0; i < 500; ++i)
    large.record(event(std::to_string(i), send_rejected, "vetoed"));
  for (int i = 0; i < 5'000; ++i)
    large.record(event("7", send_rejected, "rate_limited"));
  EXPECT_EQ(large.find({.cause = "vetoed"}).total, 500U);
  EXPECT_EQ(large.find({.uid = "7"}).total, events_per_cause_max + 1);
  EXPECT_EQ(large.rejections_since(0).at(1).count, 5'000U);
}

TEST_F(user_history_test, unknown_uids_and_visitors_replace_only_each_other) {
  all.record(event("jwt", login));
  all.record(event("jwt", login_rejected), uid_proof::none);
  all.record(event("ann", login_rejected), uid_proof::stored);
  all.record(event("stranger", login_rejected), uid_proof::none);
  EXPECT_EQ(count({.uid = "stranger"}), 1U);
  for (int i = 0; i < 4'000; ++i) {
    all.record(event(std::to_string(i), login_rejected), uid_proof::none);
    all.record(event(std::to_string(i) + "_visitor", login));
  }
  EXPECT_EQ(count({.uid = "jwt"}), 2U);
  EXPECT_EQ(count({.uid = "ann"}), 1U);
  EXPECT_EQ(count({.uid = "stranger"}), 0U);
}

TEST_F(user_history_test, many_logins_replace_no_rejection) {
  all.record(event("ann", login));
  all.record(event("ann", send_rejected));
  for (int i = 0; i < 5'000; ++i)
    all.record(event(std::to_string(i), login));
  EXPECT_EQ(count({.uid = "ann", .kind = "login"}), 0U);
  EXPECT_EQ(count({.uid = "ann", .kind = "rejected"}), 1U);
}

TEST_F(user_history_test, merges_a_repeated_rejection) {
  for (const auto* cause : {"a", "a", "a", "b"})
    all.record(event("ann", login_rejected, cause), uid_proof::stored);
  const auto found = all.find({}).newest;
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[1].count, 3U);
  EXPECT_EQ(found[1].at_ms, 3);
}

TEST_F(user_history_test, erases_a_user_also_as_a_receiver) {
  all.record(event("ann", login));
  all.record(event("ann", login_rejected), uid_proof::none);
  for (const auto& [id, type] : {std::pair{"ann", 1},
                                 {"ann____cmd", 1},
                                 {"ann|shop", 3},
                                 {"ann", 2},
                                 {"anna", 1}}) {
    auto x = event("bob", send_rejected);
    x.target = id;
    x.channel_type = static_cast<std::uint8_t>(type);
    all.record(x);
  }
  all.erase([](auto uid) { return uid == "ann"; });
  EXPECT_EQ(count({}), 2U);
  all.erase([](auto uid) { return uid == "bob"; });
  EXPECT_LT(all.bytes(), 128U) << "only the counts remain";
}

TEST_F(user_history_test, erases_a_user_whom_a_rejected_call_names) {
  auto x = event("bob", call_rejected);
  for (const auto* label : {"/a: field ann is not allowed in this call",
                            "/a: field anna is not allowed in this call",
                            "/a: field is not allowed"}) {
    x.label = label;
    all.record(x);
  }
  x.target = "ann";
  x.channel_type = 1;
  all.record(x);
  all.erase([](auto uid) { return uid == "ann"; });
  EXPECT_EQ(count({}), 2U);
}

TEST_F(user_history_test, drops_a_late_response_about_an_erased_user) {
  const auto record
    = [&](const char* uid, const char* peer, std::uint64_t erasures_before) {
        auto x = event(uid, reminder_failed);
        x.target = peer;
        x.channel_type = 1;
        x.erasures_before = erasures_before;
        all.record(x);
        return count({});
      };
  all.make_room_for_pushes();
  all.note_erasure(erasure_key("cem"));
  const auto before = all.erasures();
  all.note_erasure(erasure_key("ann"));
  EXPECT_EQ(record("ann", "bob", before), 0U);
  EXPECT_EQ(record("bob", "ann", before), 0U);
  EXPECT_EQ(record("bob", "cem", before), 1U);
  EXPECT_EQ(record("ann", "bob", all.erasures()), 2U)
    << "the next user of the uid";
}

TEST_F(user_history_test, keeps_nothing_without_memory) {
  for (const std::size_t bytes : {0U, 1U, 100U}) {
    user_history small{bytes};
    small.record(event("ann", send_rejected));
    EXPECT_EQ(small.find({}).total, 0U);
    EXPECT_EQ(small.bytes(), 0U);
  }
}

TEST_F(user_history_test, counts_rejections_for_a_day) {
  for (const std::int64_t hour : {0, 2, 25, 25}) {
    now = hour * 3'600'000;
    all.record(event("", call_rejected));
  }
  EXPECT_EQ(all.rejections_since(0).at(0).count, 3U);
  EXPECT_EQ(all.rejections_since(now - 60'000).at(0).count, 2U);
  EXPECT_EQ(count({}), 0U);
}

TEST_F(user_history_test, continues_a_page_within_one_millisecond) {
  for (const auto* uid : {"a", "b", "c"}) {
    now = 6;
    all.record(event(uid, login));
  }
  const auto* cursor = "00000000000070002000000000002";
  EXPECT_EQ(count({.before = inspection::dated_bound(cursor, 1)}), 3U);
  EXPECT_EQ(count({.before = inspection::dated_bound(cursor, 2)}), 1U);
  EXPECT_EQ(count({.before = inspection::dated_bound(cursor, 3)}), 0U);
  EXPECT_EQ(all.find({.limit = 1}).newest.at(0).uid, "c");
}

TEST(found_rows_test, a_time_needs_a_zone_and_a_real_date) {
  using inspection::ms_or_moment_in;
  EXPECT_EQ(ms_or_moment_in("1970-01-01T08:01+08:00"), 60'000U);
  EXPECT_EQ(ms_or_moment_in("1970-01-01T00:01:02Z"), 62'000U);
  EXPECT_EQ(ms_or_moment_in("1234"), 1'234U);
  for (const auto* x : {"", "14:30", "2026-03-01T14:30", "2026-02-30T14:30Z",
                        "1969-01-01T00:00Z", "18446744073709551615"})
    EXPECT_FALSE(ms_or_moment_in(x)) << x;
}

} // namespace

} // namespace jindou::actors
