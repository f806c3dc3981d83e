#include "actors/chat/files/transfers/transfer_service.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/basics/steady_ms.hpp"

#include <boost/asio/async_result.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <chrono>
#include <latch>
#include <new>
#include <pthread.h>
#include <utility>

namespace jindou::actors::http {

namespace {

/// With several threads, the fsync of an upload does not delay downloads.
constexpr std::size_t disk_thread_count = 4;

waiting<void> wait_a_second() {
  const auto loop = co_await boost::asio::this_coro::executor;
  boost::asio::steady_timer timer{loop, std::chrono::seconds{1}};
  co_await timer.async_wait(boost::asio::use_awaitable);
}

std::error_code
result_of_disk_work(const std::function<std::error_code()>& work) {
  try {
    return work();
  } catch (const std::bad_alloc&) {
    return std::make_error_code(std::errc::not_enough_memory);
  }
}

} // namespace

transfer_service::transfer_service(std::shared_ptr<disk_files> files)
    : files_(std::move(files)),
      places_(
        transfer_places{{.of_node = files_->given().transfers_max,
                         .of_address = rate_limits::address_transfers.amount,
                         .of_user = rate_limits::running_uploads.amount,
                         .of_file = rate_limits::file_downloads.amount}}),
      threads_(disk_thread_count) {
  // The latch makes each thread take exactly one of these tasks.
  const auto all_named = std::make_shared<std::latch>(disk_thread_count);
  for (std::size_t i = 0; i < disk_thread_count; ++i)
    boost::asio::post(threads_, [all_named] {
      pthread_setname_np(pthread_self(), "jindou-files");
      all_named->arrive_and_wait();
    });
}

waiting<std::error_code>
transfer_service::on_disk(std::function<std::error_code()> work) {
  namespace asio = boost::asio;
  std::error_code res;
  const auto start = [&](auto resume) {
    asio::post(threads_, [&work, &res, then = std::move(resume)]() mutable {
      res = result_of_disk_work(work);
      asio::post(std::move(then)); // It runs on the loop.
    });
  };
  co_await asio::async_initiate<const asio::use_awaitable_t<>&, void()>(
    start, asio::use_awaitable);
  co_return res;
}

waiting<void> transfer_service::watch_space() {
  for (;;) {
    co_await on_disk([this] {
      files_->check_space();
      return std::error_code{};
    });
    co_await wait_a_second();
  }
}

waiting<void> transfer_service::slow_down_flood(std::string address) {
  constexpr auto limit = declared_rate<rate_limits::unpaid_responses>;
  if (unpaid_.take(limit, address, 1, steady_ms()) == 0)
    co_await wait_a_second();
}

void transfer_service::note_disk_error(std::string_view action,
                                       std::error_code why) {
  const auto others = disk_errors_.lock()->admit(steady_ms());
  if (others)
    log().warn("[file-disk-error] cannot {} a file in {}: {}. Check the disk "
               "and the permissions of that folder ({} similar lines "
               "suppressed)",
               action, files_->given().folder, why.message(), *others);
}

void transfer_service::stop() {
  threads_.join();
}

} // namespace jindou::actors::http
