#include "apps/node/search/message_scans.hpp"

#include "storage/search/message_scanner.hpp"

#include <chrono>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::chrono::milliseconds message_scan_time{350};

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

void message_scans::start(const message_scan& x) {
  for (auto& one : threads_) {
    if (one.busy.exchange(true))
      continue;
    one.thread = std::jthread{[this, x, busy = &one.busy] {
      auto page = scan_store(path_, x);
      *busy = false;
      x.answer->answer(std::move(page));
    }};
    return;
  }
  x.answer->answer(errc::busy);
}

} // namespace jindou::app
