#include "apps/node/wiring/search/message_scans.hpp"

#include "storage/chat/search/message_scanner.hpp"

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

message_scans::message_scans(actors::service_context& context,
                             const std::string& data_dir)
    : context_(context), path_(data_dir + "/store.db") {
  context_.set_backlog(0);
}

void message_scans::start(message_scan x) {
  if (running_ == running_max)
    return x.answer->answer(errc::busy);
  context_.set_backlog(++running_);
  context_.start(scan(std::move(x)));
}

actors::waiting<void> message_scans::scan(message_scan x) {
  const auto answer = std::move(x.answer);
  auto job = [path = path_, query = std::move(x)](const std::stop_token&) {
    return scan_store(path, query);
  };
  auto page = co_await context_.run_blocking(std::move(job));
  context_.set_backlog(--running_);
  if (page)
    context_.note_success();
  else
    context_.note_error("cannot read the store");
  answer->answer(std::move(page));
}

} // namespace jindou::app
