// Short runs of the benchmarks of jindou-bench.

#include "tests/e2e/support/node_process.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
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
  auto command = jindou::test::in_build("bin/jindou-bench ") + arguments;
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
outcome short_run(const std::string& arguments, int ms = 60) {
  return bench(arguments + " --warmup 20ms --drain-max 60s --runs 2 --json"
               + " --duration " + std::to_string(ms) + "ms 2>/dev/null");
}

/// The median of a figure that has a value for every run; else -1.
double median(const json& report, const std::string& name) {
  for (auto& f : report.value("figures", json::array()))
    if (f.at("name") == name && f.at("runs").size() == 2)
      return f.at("median").get<double>();
  return -1;
}

/// Expects that a benchmark has no fault, and measures all `figures`. A slow
/// machine can complete nothing in a short run, so the runs get longer until
/// each figure is positive. Returns the last report.
json expect_figures(const std::string& arguments,
                    const std::vector<std::string>& figures) {
  for (auto ms = 60;; ms *= 4) {
    const auto x = short_run(arguments, ms);
    EXPECT_EQ(x.code, 0) << arguments << ": " << x.text;
    if (x.code != 0)
      return {};
    const auto lacking = std::ranges::find_if(figures, [&x](const auto& name) {
      return median(x.report(), name) <= 0;
    });
    if (lacking == figures.end())
      return x.report();
    if (ms > 10'000) {
      ADD_FAILURE() << "no " << *lacking << " in " << x.text;
      return {};
    }
  }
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
  std::vector<std::string> figures;
  std::vector<std::string> costs{"time", "processor"};
  if (!sanitized) // jemalloc counts bytes, and is not there then
    costs.emplace_back("bytes");
  for (std::string kind : {"plain", "resident", "door"})
    for (auto& of : costs)
      figures.push_back("actor." + kind + "." + of);
  expect_figures("actor --actors 100", figures);
}

TEST(bench_test, a_whole_node_runs_on_the_store_of_a_run_before) {
  auto folder = jindou::test::in_build("bench_test.XXXXXX");
  ASSERT_NE(::mkdtemp(folder.data()), nullptr);
  auto words = "pools --channels 50 --rate 500 --data-dir " + folder;
  EXPECT_EQ(short_run(words).code, 1); // is not there to be removed
  for (auto run = 1; run <= 2; ++run)  // sound: none was found as sent before
    expect_figures(words + " --filled", {"pools.rate_500.filled.rate"});
  std::filesystem::remove_all(folder);
  EXPECT_EQ(short_run(words + " --filled").code, 1);
}

TEST(bench_test, the_pool_of_users_answers_every_event) {
  for (std::string event : {"send", "recvack"}) {
    auto name = "pools_user." + event + "_2";
    // sound: all answered, none refused
    expect_figures("pools-user --users 500 --window 100 --batch 2 --event "
                     + event,
                   {name + ".rate", name + ".half.p99"});
  }
}

TEST(bench_test, the_pool_of_channels_pushes_every_message) {
  expect_figures("pools-channel --channels 50 --window 100",
                 {"pools_channel.rate", "pools_channel.half.p99"});
  EXPECT_EQ(short_run("pools-channel --channels 50 --events 500").code, 0);
}

TEST(bench_test, the_pool_of_pushers_delivers_to_every_receiver) {
  for (std::string kind : {"plain", "encrypted"}) {
    auto flag = kind == "plain" ? "" : " --encrypted";
    auto name = "pools_pusher." + kind + "_1";
    // sound: what readers got is what left
    expect_figures("pools-pusher --receivers 256 --window 5000"
                     + std::string{flag},
                   {name + ".rate", name + ".half.p99"});
  }
}

TEST(bench_test, the_chat_load_is_acknowledged_and_delivered) {
  const jindou::test::node_process node{{"--log.level=warn"}};
  // Without a fault, nothing was lost, and no read was empty.
  auto r = expect_figures("chat --users 100 --rate 300 --steps 1"
                            + node.bench_options(),
                          {"chat.sent", "chat.server", "chat.memory"});
  EXPECT_TRUE(r["options"].contains("limited_by"));
}

TEST(bench_test, refuses_what_it_does_not_know) {
  EXPECT_EQ(bench("actor --actors 0").code, 2);
  EXPECT_EQ(bench("actor --duration soon").code, 2);
}
