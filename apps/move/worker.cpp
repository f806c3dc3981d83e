#include "apps/move/worker.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <future>
#include <vector>

namespace jindou::moving {

bool worker::got(const answer& x, const std::string& what) {
  if (!x)
    log.fault(what + ": " + x.error().text);
  return static_cast<bool>(x);
}

void worker::in_parallel(const char* title, std::size_t count,
                         const std::function<void(worker&, std::size_t)>& job) {
  if (count == 0 || log.stopped())
    return;
  std::atomic<std::size_t> next{0};
  std::atomic<std::size_t> done{0};
  auto work = [&] {
    worker one{options, log, files};
    for (auto i = next++; i < count && !log.stopped(); i = next++, ++done)
      job(one, i);
  };
  auto print_progress = [&, before = log.counted(subject::messages).written] {
    auto n = log.counted(subject::messages).written - before;
    auto line = fmt::format("{}: {}%{}\n", title, done * 100 / count,
                            n == 0 ? "" : fmt::format(", {} written", n));
    std::fputs(line.c_str(), stderr);
  };
  std::vector<std::future<void>> all(options.connections);
  for (auto& x : all)
    x = std::async(std::launch::async, work);
  for (auto& x : all) {
    while (x.wait_for(std::chrono::seconds{2}) != std::future_status::ready)
      print_progress();
    x.get();
  }
  print_progress();
}

void worker::in_batches(
  const char* title, std::size_t count,
  const std::function<void(worker&, std::size_t, std::size_t)>& job) {
  // A small table is also spread over all threads, because writes wait for the
  // disk.
  const auto size
    = std::clamp<std::size_t>(count / options.connections, 1, 1'000);
  in_parallel(title, (count + size - 1) / size,
              [&](worker& one, std::size_t i) {
                job(one, i * size, std::min(size, count - i * size));
              });
}

} // namespace jindou::moving
