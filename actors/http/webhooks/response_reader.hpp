#pragma once

#include "actors/http/webhooks/hook.hpp"

#include <memory>

namespace jindou::actors::webhooks {

/// Reads one response from bytes as they come. Pure.
class response_reader {
public:
  /// Some 100,000 system accounts. Of a longer answer only the status counts.
  static constexpr std::size_t body_bytes_max = 4 << 20;

  /// `head_only`: the answer to a CONNECT, behind which the tunnel begins.
  explicit response_reader(bool head_only = false);
  response_reader(const response_reader&) = delete;
  ~response_reader();

  /// Says whether the response is whole, or will never be.
  bool take(std::string_view bytes);

  /// Returns the response, once: when `take` says so or the stream has ended.
  response finish();

  /// Whether another request may follow on this connection.
  bool keeps_alive() const;

private:
  class parser;

  std::unique_ptr<parser> parser_;
  std::string unread_;
  bool head_only_;
  bool broken_ = false;
};

} // namespace jindou::actors::webhooks
