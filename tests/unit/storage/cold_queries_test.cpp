#include "messages/metrics/counter.hpp"
#include "tests/unit/storage/applier_world.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <unistd.h>

namespace jindou::test {

namespace {

/// The page cache of the system has only the pages that the test has loaded.
class cold_queries_test : public applier_world {
protected:
  static constexpr std::size_t chats = 1'000;
  static constexpr std::size_t subscribers = 16'000;
  static constexpr std::size_t messages = 160;

  static std::string id_of(std::size_t i) {
    return std::string(100, 'c') + std::to_string(i);
  }

  cold_queries_test() {
    start();
    std::vector<command::any> all;
    for (std::size_t i = 0; i < chats; ++i)
      all.emplace_back(
        message(keys.emplace_back(channel_type::group, id_of(i)).id, ""));
    run(all);
    add_large_chat();
    run({message("warm", "1")});
    // The journal is compacted step by step, so a start reads no channel.
    for (int i = 0; i < 120; ++i)
      pass(1s);
    stop();
    driver.open();
    auto x = options();
    x.config = config;
    x.read_cached = [this](const storage::file_range& page, void* to) {
      errno = EAGAIN;
      return keeps_pages && is_in_memory(page)
               ? ::pread(page.descriptor, to, page.size, page.offset)
               : ssize_t{-1};
    };
    aut = sys.spawn(storage::applier, std::move(x));
    run({message("warm", "2")});
  }

  /// Its subscribers take about 640 KiB, and so do its messages.
  void add_large_chat() {
    for (std::size_t i = 0; i < subscribers;) {
      command::members_add some{.channel = large, .uids = {}};
      for (; some.uids.size() < limits::uids_per_command_max; ++i)
        some.uids.push_back(std::string(20, 'u') + std::to_string(i));
      run({some});
    }
    const std::string payload(3'000, 'p');
    auto one = message(large.id, "");
    one.payload = payload;
    run(std::vector<command::any>(messages, one));
  }

  bool is_in_memory(const storage::file_range& page) const {
    return std::ranges::any_of(in_memory, [&page](const auto& x) {
      return x.descriptor == page.descriptor && x.offset <= page.offset
             && static_cast<std::size_t>(page.offset - x.offset) + page.size
                  <= x.size;
    });
  }

  void load_pages(const read_pages_ptr& x) override {
    loads.push_back(x);
  }

  /// Lets the disk work until no query waits. Returns the number of rounds.
  std::size_t finish_loads() {
    std::size_t res = 0;
    for (; !loads.empty(); ++res) {
      for (const auto& x : std::exchange(loads, {})) {
        in_memory.insert(in_memory.end(), x->pages.begin(), x->pages.end());
        caf::anon_send(aut, x);
      }
      settle();
    }
    return res;
  }

  /// Sends a query. Its response is the sum of the last sequence numbers.
  void ask_for_ends(std::vector<channel_key> channels) {
    auto answer = make_reply<std::vector<channel_end>>([this](const auto& x) {
      sums.push_back(0);
      applied_at_answer.push_back(counters->value(counter::messages_stored));
      for (const auto& end : x ? *x : std::vector<channel_end>{})
        sums.back() += end.last_seq;
    });
    fetch_ends query;
    query.channels = std::move(channels);
    query.answer = std::move(answer);
    caf::anon_send(aut, std::make_shared<look_up>(std::move(query)));
  }

  shared_options config;
  const channel_key large{channel_type::group, "large"};
  /// False if the system drops each page again before the applier reads it.
  bool keeps_pages = true;
  std::vector<channel_key> keys;
  std::vector<storage::file_range> in_memory;
  std::vector<read_pages_ptr> loads;
  std::vector<message_seq> sums;
  std::vector<std::uint64_t> applied_at_answer;
};

} // namespace

TEST_F(cold_queries_test, applies_and_responds_while_a_query_waits_for_pages) {
  ask_for_ends(keys);
  settle();
  ASSERT_EQ(loads.size(), 1U);
  answers.clear();
  run({message("warm", "3"), message(id_of(7), "1")});
  EXPECT_EQ(answers.size(), 1U);
  ask_for_ends({{channel_type::group, "warm"}});
  settle();
  EXPECT_EQ(sums, std::vector<message_seq>{3});

  const auto rounds = finish_loads();
  EXPECT_EQ(sums, (std::vector<message_seq>{3, chats + 1}));
  EXPECT_LT(rounds * 3, in_memory.size()) << "a round loads many pages";
  EXPECT_EQ(counters->value(counter::query_disk_waits), rounds);
  EXPECT_TRUE(faults.empty());
  EXPECT_TRUE(aside.empty());
}

TEST_F(cold_queries_test, lets_a_later_query_pass_those_of_full_lists) {
  const channel_key warm{channel_type::group, "warm"};
  std::vector<std::size_t> passed_by;
  const auto ask_for_full_list = [&] {
    auto answer = make_reply<std::vector<chat_news>>(
      [&](const auto& x) { passed_by.push_back(x ? sums.size() : 99); });
    caf::anon_send(aut, std::make_shared<look_up>(fetch_chat_news{
                          "ann", {warm}, {}, std::move(answer)}));
  };
  ask_for_full_list();
  settle();
  finish_loads();
  ask_for_full_list();
  ask_for_full_list();
  ask_for_ends({warm});
  settle();
  EXPECT_EQ(passed_by, (std::vector<std::size_t>{0, 1, 1}));
}

TEST_F(cold_queries_test, sends_a_page_of_history_to_a_reader_once) {
  constexpr std::size_t step = 50;
  for (std::size_t i = 0; i < chats; i += step) {
    auto request = std::make_shared<history_request>();
    request->range.channel = keys[i];
    request->range.limit = 10;
    request->answer = make_reply<history>([](const auto&) {});
    caf::anon_send(aut, std::move(request));
  }
  settle();
  EXPECT_GT(finish_loads(), 0U);
  ASSERT_EQ(reads.size(), chats / step);
  for (const auto& x : reads)
    EXPECT_EQ(x->seqs, std::vector<message_seq>{1});
}

TEST_F(cold_queries_test, reads_a_page_itself_if_the_reader_cannot) {
  ask_for_ends(keys);
  settle();
  loads.at(0)->failed = true;
  EXPECT_EQ(finish_loads(), 1U);
  EXPECT_EQ(sums, std::vector<message_seq>{chats});
}

TEST_F(cold_queries_test, outlasts_the_deadline_of_a_request_but_not_a_minute) {
  ask_for_ends({keys.front()});
  ask_for_ends({keys.back()});
  settle();
  loads.at(0)->query.since -= 2 * limits::request_deadline;
  loads.at(1)->query.since -= 2 * storage::query_runner::wait_max;
  finish_loads();
  std::ranges::sort(sums);
  EXPECT_EQ(sums, (std::vector<message_seq>{0, 1}));
}

TEST_F(cold_queries_test, does_not_repeat_a_long_scan_for_each_of_its_pages) {
  std::size_t found = 0;
  auto answer = make_reply<channel_view>(
    [&found](const auto& x) { found = x ? x->subscribers.size() : 0; });
  caf::anon_send(aut, std::make_shared<fetch_channel>(large, answer));
  settle();
  EXPECT_LT(finish_loads(), 30U);
  EXPECT_EQ(found, subscribers);
}

TEST_F(cold_queries_test, responds_although_no_loaded_page_stays_in_memory) {
  keeps_pages = false;
  ask_for_ends({keys.front()});
  settle();
  EXPECT_EQ(finish_loads(), storage::query_runner::rounds_max);
  EXPECT_EQ(sums, std::vector<message_seq>{1});
}

TEST_F(cold_queries_test, loads_the_lifetimes_of_many_messages_in_one_round) {
  edit(config)->retention.expire_on = true;
  auto request = std::make_shared<history_request>();
  request->range.channel = large;
  request->range.limit = messages;
  request->answer = make_reply<history>([](const auto&) {});
  caf::anon_send(aut, std::move(request));
  settle();
  EXPECT_LT(finish_loads(), 20U);
  EXPECT_GE(in_memory.size(), messages / 2);
  ASSERT_EQ(reads.size(), 1U);
  EXPECT_EQ(reads[0]->seqs.size(), messages);
}

TEST_F(cold_queries_test, applies_an_entry_before_most_queries_ahead_of_it) {
  const auto entry = order({message("warm", "3")});
  const auto before = counters->value(counter::messages_stored);
  for (int i = 0; i < 500; ++i)
    ask_for_ends({{channel_type::group, "warm"}});
  send(entry);
  ASSERT_EQ(sums.size(), 500U);
  using runner = storage::query_runner;
  EXPECT_LE(std::ranges::count(applied_at_answer, before),
            runner::slice_steps / runner::query_steps);
}

TEST_F(cold_queries_test, delays_the_query_of_a_notice_only_in_an_overload) {
  const channel_key warm{channel_type::group, "warm"};
  std::size_t notices = 0;
  const auto ask_for_notice = [&] {
    auto answer = make_reply<answer_of<fetch_fully_read>>(
      [&](const auto& x) { notices += x ? 1 : 100; });
    caf::anon_send(
      aut, std::make_shared<look_up>(fetch_fully_read{{}, std::move(answer)}));
    settle();
  };
  ask_for_notice();
  EXPECT_EQ(notices, 1U);
  for (int i = 0; i < 500; ++i)
    ask_for_ends({warm});
  while (sums.size() < 100)
    sched.try_run_once();
  pass(1s);
  ask_for_notice();
  ask_for_notice();
  ask_for_ends({warm});
  settle();
  EXPECT_EQ(sums.size(), 501U);
  EXPECT_EQ(notices, 1U);
  pass(storage::background_delay::total_max);
  EXPECT_EQ(notices, 3U);
}

TEST(cached_read_test, reads_a_file_to_its_end_after_its_pages_are_loaded) {
  const temp_folder folder;
  const auto file = ::open((folder / "x").c_str(), O_RDWR | O_CREAT, 0600);
  ASSERT_EQ(::write(file, "abcd", 4), 4);
  ::fdatasync(file);
  ::posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
  const std::vector<storage::file_range> pages{{file, 1, 8}, {file, 4, 8}};
  ASSERT_TRUE(storage::load_into_page_cache(pages));
  std::string text(8, ' ');
  EXPECT_EQ(storage::read_without_waiting(pages[0], text.data()), 3);
  EXPECT_EQ(storage::read_without_waiting(pages[1], text.data()), 0);
  EXPECT_EQ(text, "bcd     ");
  ::close(file);
  EXPECT_FALSE(storage::load_into_page_cache(pages));
}

} // namespace jindou::test
