#pragma once

#include "actors/basics/log_limit.hpp"
#include "actors/sessions/jwt/claims_cache.hpp"
#include "actors/sessions/jwt/failure_limit.hpp"
#include "actors/sessions/jwt/fetch_schedule.hpp"
#include "actors/sessions/jwt/token.hpp"
#include "messages/basics/reply.hpp"
#include "messages/metrics/metrics.hpp"

#include <array>
#include <atomic>
#include <functional>
#include <mutex>
#include <vector>

namespace jindou::actors::jwt {

/// What a verifier needs of its node.
struct verifier_parts {
  shared_options config;
  metrics_ptr stats;
  /// Units: ms since 1970.
  std::function<std::int64_t()> now_ms;
  std::function<std::int64_t()> steady_ms;
  std::function<bool(std::string_view uid)> is_system;
  /// Runs a task on the worker thread, which serves no sockets of clients.
  std::function<void(std::function<void()>)> run;
  /// Starts to fetch the key set. `verifier::on_fetched` must follow. It is
  /// null without `jwt.jwks-url`.
  std::function<void()> fetch_keys = {};
  /// The node's memory limit in bytes, or 0. The cache shrinks with it.
  std::uint64_t memory_limit = 0;
};

/// Verifies the JWTs of CONNECT and of the client API. A login has up to three
/// steps: `recall`, `verify` if that has no verdict, and then `accept` or
/// `reject`. `ip` is the client's address without a port. Any thread may call
/// the functions, except those for the worker thread.
class verifier {
public:
  /// So many tokens can wait for the worker thread or for a key set. The worker
  /// needs less than a second for them.
  static constexpr std::size_t waiting_max = 2'048;

  explicit verifier(verifier_parts parts);

  /// Returns the verdict if it needs no signature check.
  std::optional<verdict> recall(std::string_view token, std::string_view ip);

  /// Checks the signature and the claims on the worker thread.
  void verify(std::string token, std::string ip, reply_ptr<verdict> answer);

  /// Ends a login with good claims, unless the user's data forbids it.
  verdict accept(claims_ptr x, const user_view& view, std::string_view ip);

  /// Counts and logs a failed login, and returns `why`. With the `token`, the
  /// log names the claim or the algorithm at fault.
  rejection reject(rejection why, std::string_view ip,
                   std::string_view token = {});

  /// These two apply the limit on failed logins to stored tokens.
  bool is_blocked(std::string_view ip) const;
  void note_failure(std::string_view ip);

  /// Replace the secrets, or the public keys. Tokens of a removed key fail from
  /// now on.
  void use_secrets(key_list all);
  void use_public_keys(key_list all);

  /// Returns the time against which tokens are checked.
  /// Units: ms since 1970.
  std::int64_t now_ms() const {
    return parts_.now_ms();
  }

  std::size_t key_count() const;

  /// Returns either the secrets or the public keys that are in use.
  key_list keys(bool secrets) const;

  /// Returns how many fetches of the key set have failed since the last good
  /// one.
  std::uint32_t failed_fetches() const {
    return failed_fetches_;
  }

  /// Returns a token that is signed with the first secret, or "" without one.
  std::string sign(std::string_view claims_json) const;

  std::uint64_t count_of(rejection x) const {
    return rejections_[static_cast<std::size_t>(x)];
  }

  // -- worker thread ----------------------------------------------------------

  /// Starts a fetch that is due, and ends waits that take too long. Returns the
  /// number of milliseconds after which it must be called again.
  std::int64_t step();

  /// Ends a fetch. After an error, the last good set stays in use.
  void on_fetched(result<key_list, std::string> set);

  /// Fetches the key set at the next `step`.
  void fetch_soon() {
    schedule_.hurry();
  }

private:
  struct request {
    std::string token;
    std::string ip;
    reply_ptr<verdict> answer;
    /// True if the running fetch has begun after the token arrived. Only then
    /// does its result prove that the token's key does not exist.
    bool caused_fetch = false;
  };

  void warn_of_future_revocation();
  verdict check_now(claims_ptr x) const;
  verdict check(const request& x);
  bool skips_signature(const token_parts& x, std::string_view ip) const;
  verdict without_key(const token_parts& x, std::string_view ip);
  void work_on(request x);
  void finish(const request& x, verdict res);
  bool replace_keys(key_list fresh, bool secrets);
  void use_fetched(key_list set, bool failed_before);

  const verifier_parts parts_;
  std::atomic<std::size_t> waiting_{0};
  std::atomic<std::uint32_t> failed_fetches_{0};
  std::array<std::atomic<std::uint64_t>, rejection_count> rejections_{};

  mutable std::mutex mx_;
  std::shared_ptr<const key_list> keys_ = std::make_shared<key_list>();
  claims_cache cache_;
  failure_limit failures_;
  /// Counts the signature checks of expired tokens.
  failure_limit expired_checks_;
  log_limits<rejection> lines_{10'000};
  log_limit future_warnings_{60'000};

  // Only the worker thread uses these.
  fetch_schedule schedule_;
  std::vector<request> waiting_for_keys_;
  std::int64_t sweep_at_ms_ = 0;
};

} // namespace jindou::actors::jwt
