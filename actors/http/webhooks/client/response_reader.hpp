#pragma once

#include "actors/http/webhooks/hook.hpp"

#include <memory>

namespace jindou::actors::webhooks {

/// Parses one HTTP response incrementally. Pure.
class response_reader {
public:
  /// The maximum size of a body, enough for about 100,000 system accounts. If
  /// the body is longer, only the status is kept.
  static constexpr std::size_t body_bytes_max = 4 << 20;

  /// Set `head_only` for the response to a CONNECT request. It has no body,
  /// because the tunnel starts after its headers.
  explicit response_reader(bool head_only = false);
  response_reader(const response_reader&) = delete;
  ~response_reader();

  /// Parses more input. Returns true if the response is complete or invalid, so
  /// no more input is needed.
  bool take(std::string_view bytes);

  /// Returns the response. Call it once, after `take` has returned true or the
  /// stream has ended.
  response finish();

  /// True if the connection can be reused for another request.
  bool keeps_alive() const;

private:
  class parser;

  std::unique_ptr<parser> parser_;
  std::string unread_;
  bool head_only_;
  bool broken_ = false;
};

} // namespace jindou::actors::webhooks
