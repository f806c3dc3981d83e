// Short runs of the benchmarks of jindou-bench.

#include "tests/e2e/support/node_process.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <sys/wait.h>
#include <vector>

namespace {

using nlohmann::json;

struct outcome {
  int code = -1;
  std::string text;

  json report() const {
    return json::parse(text, nullptr, false);
  }
};

outcome bench(const std::string& arguments) {
  auto command = std::string{JINDOU_BIN_DIR} + "/jindou-bench " + arguments;
  outcome x;
  auto* out = ::popen(command.c_str(), "r");
  if (out == nullptr)
    return x;
  std::array<char, 4'096> piece;
  while (auto n = std::fread(piece.data(), 1, piece.size(), out))
    x.text.append(piece.data(), n);
  auto status = ::pclose(out);
  x.code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return x;
}

// g++ defines the macro, and clang has the feature.
#if defined(__SANITIZE_ADDRESS__)
constexpr bool sanitized = true;
#elif defined(__has_feature)
constexpr bool sanitized = __has_feature(address_sanitizer);
#else
constexpr bool sanitized = false;
#endif

/// A short run; progress is thrown away.
outcome short_run(const std::string& arguments) {
  return bench(arguments + " --warmup 20ms --duration 60ms --runs 2 --json"
               + " 2>/dev/null");
}

/// The median of a figure that has a value for every run; else -1.
double median(const json& report, const std::string& name) {
  for (auto& f : report.value("figures", json::array()))
    if (f.at("name") == name && f.at("runs").size() == 2)
      return f.at("median").get<double>();
  return -1;
}

} // namespace

TEST(bench_test, every_in_process_benchmark_shows_an_example) {
  for (std::string name : {"actor", "pools-user", "pools-pusher"}) {
    auto x = bench(name + " --help");
    EXPECT_EQ(x.code, 0) << name;
    EXPECT_NE(x.text.find("jindou-bench " + name), std::string::npos);
  }
}

TEST(bench_test, an_actor_of_the_base_class_costs_time_and_memory) {
  auto x = short_run("actor --actors 100");
  ASSERT_EQ(x.code, 0) << x.text;
  auto r = x.report();
  std::vector<std::string> costs{"time", "processor"};
  if (!sanitized) // jemalloc counts bytes, and is not there then
    costs.emplace_back("bytes");
  for (std::string kind : {"plain", "resident", "door"})
    for (auto& of : costs)
      EXPECT_GT(median(r, "actor." + kind + "." + of), 0) << kind << of;
}

TEST(bench_test, a_whole_node_runs_on_the_store_of_a_run_before) {
  auto folder = std::string{JINDOU_BIN_DIR} + "/../bench_test.XXXXXX";
  ASSERT_NE(::mkdtemp(folder.data()), nullptr);
  auto words = "pools --channels 50 --rate 500 --data-dir " + folder;
  EXPECT_EQ(short_run(words).code, 1); // is not there to be removed
  for (auto run = 1; run <= 2; ++run) {
    auto x = short_run(words + " --filled");
    EXPECT_EQ(x.code, 0) << x.text; // sound: none was found as sent before
    EXPECT_GT(median(x.report(), "pools.rate_500.filled.rate"), 0);
  }
  std::filesystem::remove_all(folder);
  EXPECT_EQ(short_run(words + " --filled").code, 1);
}

TEST(bench_test, the_pool_of_users_answers_every_event) {
  for (std::string event : {"send", "recvack"}) {
    auto x = short_run("pools-user --users 500 --window 100 --batch 2 --event "
                       + event);
    ASSERT_EQ(x.code, 0) << x.text; // sound: all answered, none refused
    auto r = x.report();
    auto name = "pools_user." + event + "_2";
    EXPECT_GT(median(r, name + ".rate"), 0);
    EXPECT_GT(median(r, name + ".half.p99"), 0);
  }
}

TEST(bench_test, the_pool_of_pushers_delivers_to_every_receiver) {
  for (std::string kind : {"plain", "encrypted"}) {
    auto flag = kind == "plain" ? "" : " --encrypted";
    auto x = short_run("pools-pusher --receivers 256 --window 5000"
                       + std::string{flag});
    ASSERT_EQ(x.code, 0) << x.text; // sound: what readers got is what left
    auto r = x.report();
    EXPECT_GT(median(r, "pools_pusher." + kind + "_1.rate"), 0);
    EXPECT_GT(median(r, "pools_pusher." + kind + "_1.half.p99"), 0);
  }
}

TEST(bench_test, the_chat_load_is_acknowledged_and_delivered) {
  const jindou::test::node_process node{{"--log.level=warn"}};
  auto x = bench("chat --users 100 --rate 300 --steps 1 --warmup 20ms --runs 2"
                 " --duration 200ms --drain-max 30s --json 2>/dev/null"
                 + node.bench_options());
  ASSERT_EQ(x.code, 0) << x.text; // nothing was lost, and no read was empty
  auto r = x.report();
  for (const std::string name : {"sent", "server", "memory"})
    EXPECT_GT(median(r, "chat." + name), 0) << name;
  EXPECT_TRUE(r.at("options").contains("limited_by"));
}

TEST(bench_test, refuses_what_it_does_not_know) {
  EXPECT_EQ(bench("actor --actors 0").code, 2);
  EXPECT_EQ(bench("actor --duration soon").code, 2);
}
