#pragma once

#include "actors/basics/http_client/response.hpp"
#include "actors/chat/push/service/providers/provider_settings.hpp"

#include <map>

/// Makes the tokens that authorize requests, and decides when to renew them.
/// All times are in seconds since 1970. Pure.
namespace jindou::actors::device_push::providers {

/// A token, and the time in which the node uses it.
struct timed_token {
  std::string text = {};
  std::int64_t from_s = 0;
  std::int64_t until_s = 0;

  /// It is also false after the clock was set back by more than a minute.
  bool is_fresh(std::int64_t now_s) const {
    return !text.empty() && now_s >= from_s - 60 && now_s < until_s;
  }
};

/// The tokens of RFC 8292, one for each push service.
class vapid_tokens {
public:
  /// Browsers use a few services, but Microsoft's has dozens of hosts. The
  /// tokens of further hosts are not kept.
  static constexpr std::size_t origins_max = 1'024;

  /// Returns the value of the header `Authorization`. Another key than in the
  /// last call gets new tokens.
  std::string authorization(const web_settings& x, const outbound::url& to,
                            std::int64_t now_s);

private:
  /// The public point of the key that has signed the tokens.
  std::string point_;
  std::map<std::string, timed_token> by_origin_;
};

/// The provider token of one environment of APNs.
class apns_token {
public:
  const std::string& current(const apns_settings& x, std::int64_t now_s);

  /// Handles ExpiredProviderToken for the token `used`. Returns true if the
  /// next request gets another token.
  bool renew(std::string_view used, std::int64_t now_s);

private:
  timed_token token_;
  std::optional<std::int64_t> forced_s_;
};

/// The access token of FCM, which Google gives for a signed assertion.
class fcm_token {
public:
  /// Returns the form that asks for a token.
  static std::string request_body(const fcm_settings& x, std::int64_t now_s);

  /// Returns the token, or "" if there is no valid one.
  std::string current(std::int64_t now_s) const;

  /// Returns true if the caller must now ask for a token and call
  /// `on_response`.
  bool begin_request(std::int64_t now_s);

  /// Returns false if the response has no token.
  bool on_response(const outbound::response& x, std::int64_t now_s);

  /// Handles status 401 for the token `used`.
  void reject(std::string_view used);

  bool is_requested() const {
    return requested_;
  }

  /// Describes the latest failed request.
  const std::string& failure() const {
    return pause_.text;
  }

private:
  timed_token token_;
  std::int64_t renewal_s_ = 0;
  /// The latest failure, and the time without requests that follows it.
  timed_token pause_;
  bool requested_ = false;
};

} // namespace jindou::actors::device_push::providers
