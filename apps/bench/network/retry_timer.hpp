#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <cstdint>
#include <utility>

namespace jindou::bench {

/// Repeats an attempt after a temporary failure. The pause doubles each time,
/// as that of `@jindou/client` does.
class retry_timer {
public:
  static constexpr unsigned attempts_max = 6;

  /// `retries` counts the repetitions. If it is null, nothing is repeated.
  retry_timer(boost::asio::io_context& io, std::uint64_t* retries)
      : timer_(io), retries_(retries) {
    // nop
  }

  bool has_attempts() const {
    return retries_ != nullptr && failures_ + 1 < attempts_max;
  }

  /// Calls `attempt` after the pause. Returns false if the failure is final.
  template <class F>
  bool repeat(F attempt) {
    if (!has_attempts())
      return false;
    ++*retries_;
    timer_.expires_after(std::chrono::milliseconds{250U << failures_++});
    timer_.async_wait(
      [attempt = std::move(attempt)](boost::system::error_code ec) {
        if (!ec)
          attempt();
      });
    return true;
  }

  void note_success() {
    failures_ = 0;
  }

private:
  boost::asio::steady_timer timer_;
  std::uint64_t* retries_;
  unsigned failures_ = 0;
};

} // namespace jindou::bench
