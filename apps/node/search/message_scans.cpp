#include "apps/node/search/message_scans.hpp"

#include "storage/search/message_scanner.hpp"

#include <array>
#include <atomic>
#include <chrono>
#include <memory>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::chrono::milliseconds message_scan_time{350};

struct scan_thread {
  std::atomic<bool> busy{false};
  std::jthread thread;
};

using scan_threads = std::array<scan_thread, 4>;

result<message_scan_page> scan_store(const std::string& path,
                                     const message_scan& x) {
  using clock = std::chrono::steady_clock;
  const auto end = clock::now() + message_scan_time;
  auto db = storage::connection::open(
    {.path = path, .read_only = true, .cache_kib = 512});
  if (!db)
    return errc::unavailable;
  auto page
    = storage::scan_messages(*db, x, [end] { return clock::now() < end; });
  if (!page)
    return errc::unavailable;
  return *std::move(page);
}

} // namespace

std::function<void(message_scan)> message_scans(const std::string& data_dir) {
  return [path = data_dir + "/store.db",
          all = std::make_shared<scan_threads>()](const message_scan& x) {
    for (auto& one : *all) {
      if (one.busy.exchange(true))
        continue;
      one.thread = std::jthread{[path, x, busy = &one.busy] {
        auto page = scan_store(path, x);
        *busy = false;
        x.answer->answer(std::move(page));
      }};
      return;
    }
    x.answer->answer(errc::busy);
  };
}

} // namespace jindou::app
