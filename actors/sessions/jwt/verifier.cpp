#include "actors/sessions/jwt/verifier.hpp"

#include "actors/basics/log.hpp"
#include "actors/sessions/jwt/explanation.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/memory_gate.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/rate_limits.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::jwt {

namespace {

constexpr std::int64_t idle_step_ms = 1'000;
constexpr std::int64_t waiting_step_ms = 50;

bool lacks_key(const verdict& x) {
  return !x && x.error() == rejection::unknown_key;
}

} // namespace

verifier::verifier(verifier_parts parts)
    : parts_(std::move(parts)),
      cache_(claims_cache::bytes_for(parts_.memory_limit)),
      failures_(parts_.config->jwt.failures_per_minute),
      expired_checks_(rate_limits::expired_tokens.amount) {
  static_assert(rate_limits::expired_tokens.period == rate_limits::minute);
}

// -- the steps of a login -----------------------------------------------------

/// A valid token in the cache passes even from a blocked address. It costs
/// nothing and cannot be a guess, and other users may share the address.
std::optional<verdict> verifier::recall(std::string_view token,
                                        std::string_view ip) {
  std::optional<verdict> res;
  if (token.size() > parts_.config->jwt.token_bytes_max) {
    res = rejection::too_large;
  } else if (!looks_like_jwt(token)) {
    res = rejection::malformed;
  } else {
    const auto digest = wire::sha256(as_bytes(token));
    std::unique_lock guard{mx_};
    auto known = cache_.find(digest);
    guard.unlock();
    if (known)
      res = check_now(std::move(known));
  }
  if ((!res || !*res) && is_blocked(ip))
    res = rejection::too_many_failures;
  return res;
}

void verifier::verify(std::string token, std::string ip,
                      reply_ptr<verdict> answer) {
  request x{std::move(token), std::move(ip), std::move(answer)};
  if (++waiting_ > waiting_max)
    return finish(x, rejection::busy);
  parts_.run([this, y = std::move(x)]() mutable { work_on(std::move(y)); });
}

verdict verifier::accept(claims_ptr x, const user_view& view,
                         std::string_view ip) {
  if (const auto wrong = check_user(*x, view)) {
    if (is_future_revocation(view.revoked_s, parts_.now_ms()))
      warn_of_future_revocation();
    return reject(*wrong, ip);
  }
  parts_.stats->add(counter::jwt_accepted);
  return x;
}

rejection verifier::reject(rejection why, std::string_view ip,
                           std::string_view token) {
  ++rejections_[static_cast<std::size_t>(why)];
  // An expired token is no guess, and a whole office can have one after a
  // night.
  if (errc_of(why) == errc::auth_failed && why != rejection::expired)
    note_failure(ip);
  std::unique_lock guard{mx_};
  const auto others = lines_.admit(why, parts_.steady_ms());
  guard.unlock();
  if (others)
    log().info("[jwt-rejected] a login from {} has failed with the cause {}: "
               "{}. {} more such logins were not logged.",
               ip, name_of(why), explain(why, token, parts_.config->jwt),
               *others);
  return why;
}

void verifier::warn_of_future_revocation() {
  std::unique_lock guard{mx_};
  const auto is_due = future_warnings_.admit(parts_.steady_ms());
  guard.unlock();
  if (is_due)
    log().warn("[jwt-revoked-ahead] a user cannot log in, because the time of "
               "a logout or a restore is in the future. Correct the clocks, "
               "and then run `revocations lift` in jindou-shell.");
}

bool verifier::is_blocked(std::string_view ip) const {
  const std::lock_guard guard{mx_};
  return failures_.is_blocked(ip, parts_.steady_ms());
}

void verifier::note_failure(std::string_view ip) {
  const std::lock_guard guard{mx_};
  failures_.note_failure(ip, parts_.steady_ms());
}

// -- checks -------------------------------------------------------------------

/// Makes the checks whose result can change while a token is in the cache.
verdict verifier::check_now(claims_ptr x) const {
  if (const auto wrong = check_times(*x, parts_.now_ms()))
    return *wrong;
  if (x->uid == parts_.config->http.manager_uid || parts_.is_system(x->uid))
    return rejection::reserved_uid;
  return x;
}

/// True if the token says that it has expired, and its address has had too many
/// signature checks of such tokens. The token fails with any signature.
bool verifier::skips_signature(const token_parts& x,
                               std::string_view ip) const {
  std::unique_lock guard{mx_};
  if (!expired_checks_.is_blocked(ip, parts_.steady_ms()))
    return false;
  guard.unlock();
  const auto unverified
    = parse_claims(x.payload, parts_.config->jwt, x.signed_with->family);
  return unverified
         && check_times(**unverified, parts_.now_ms()) == rejection::expired;
}

verdict verifier::check(const request& x) {
  TRY(parsed, parse_token(x.token));
  if (skips_signature(parsed, x.ip))
    return rejection::expired;
  std::unique_lock guard{mx_};
  const auto keys = keys_;
  guard.unlock();
  parts_.stats->add(counter::jwt_verifications);
  if (const auto good = check_signature(parsed, *keys); !good)
    return good.error() == rejection::unknown_key ? without_key(parsed, x.ip)
                                                  : good.error();
  TRY(res, parse_claims(parsed.payload, parts_.config->jwt,
                        parsed.signed_with->family));
  const auto digest = wire::sha256(as_bytes(x.token));
  guard.lock();
  if (check_times(*res, parts_.now_ms()) == rejection::expired)
    expired_checks_.note_failure(x.ip, parts_.steady_ms());
  if (keys == keys_) // Otherwise its key may have been removed meanwhile.
    cache_.add(digest, res);
  guard.unlock();
  return check_now(std::move(res));
}

/// A token that no key could make valid gets its final rejection at once, and
/// causes no fetch. An old token of a removed key is the usual case.
verdict verifier::without_key(const token_parts& x, std::string_view ip) {
  const auto& rules = parts_.config->jwt;
  if (rules.jwks_file.empty() && rules.jwks_url.empty())
    return rejection::wrong_algorithm;
  TRY(unverified, parse_claims(x.payload, rules, x.signed_with->family));
  const auto wrong = check_times(*unverified, parts_.now_ms());
  // `reject` does not count this cause, but this token may be forged.
  if (wrong == rejection::expired)
    note_failure(ip);
  return wrong.value_or(rejection::unknown_key);
}

void verifier::work_on(request x) {
  // Earlier tokens in the queue may have used up the failures of the address.
  auto res = is_blocked(x.ip) ? rejection::too_many_failures : check(x);
  if (!lacks_key(res) || !parts_.fetch_keys)
    return finish(x, std::move(res));
  const auto now = parts_.steady_ms();
  const auto begins = schedule_.begin_for_unknown_key(now);
  if (!schedule_.is_worth_waiting(now))
    return finish(x, rejection::keys_unavailable);
  x.caused_fetch = begins;
  waiting_for_keys_.push_back(std::move(x));
  if (begins)
    parts_.fetch_keys();
}

void verifier::finish(const request& x, verdict res) {
  --waiting_;
  x.answer->answer(std::move(res));
}

// -- keys ---------------------------------------------------------------------

void verifier::use_secrets(key_list all) {
  replace_keys(std::move(all), true);
}

void verifier::use_public_keys(key_list all) {
  replace_keys(std::move(all), false);
}

/// Replaces either the secrets or the public keys. Returns true if they differ.
bool verifier::replace_keys(key_list fresh, bool secrets) {
  fresh.resize(std::min(fresh.size(), keys_max));
  const std::lock_guard guard{mx_};
  auto removed = false;
  for (const auto& old : *keys_)
    if ((old.family == key_family::secret) != secrets)
      fresh.push_back(old);
    else if (std::ranges::find(fresh, old) == fresh.end())
      removed = true;
  if (removed)
    cache_.clear();
  const auto changed = removed || fresh.size() != keys_->size();
  keys_ = std::make_shared<key_list>(std::move(fresh));
  return changed;
}

std::size_t verifier::key_count() const {
  const std::lock_guard guard{mx_};
  return keys_->size();
}

key_list verifier::keys(bool secrets) const {
  const std::lock_guard guard{mx_};
  auto res = *keys_;
  std::erase_if(res, [secrets](const key& x) {
    return (x.family == key_family::secret) != secrets;
  });
  return res;
}

std::string verifier::sign(std::string_view claims_json) const {
  const std::lock_guard guard{mx_};
  for (const auto& x : *keys_)
    if (x.family == key_family::secret)
      return sign_hs256(x.material, claims_json);
  return {};
}

std::int64_t verifier::step() {
  const auto now = parts_.steady_ms();
  if (parts_.fetch_keys && schedule_.begin_if_due(now))
    parts_.fetch_keys();
  if (!schedule_.is_worth_waiting(now))
    for (const auto& x : std::exchange(waiting_for_keys_, {}))
      finish(x, rejection::keys_unavailable);
  if (now >= sweep_at_ms_) {
    sweep_at_ms_ = now + (5 * idle_step_ms);
    const std::lock_guard guard{mx_};
    failures_.sweep(now);
    expired_checks_.sweep(now);
  }
  return waiting_for_keys_.empty() ? idle_step_ms : waiting_step_ms;
}

void verifier::use_fetched(key_list set, bool failed_before) {
  const auto count = set.size();
  const auto problem = problem_of_key_set(set);
  const auto changed = replace_keys(std::move(set), false);
  if (!problem.empty())
    log().warn("[jwt-keys-unusable] the key set at jwt.jwks-url has replaced "
               "the earlier keys, but {}. Check the provider.",
               problem);
  else if (changed || failed_before)
    log().info("[jwt-keys-fetched] the key set at jwt.jwks-url has {} usable "
               "keys",
               count);
}

void verifier::on_fetched(result<key_list, std::string> set) {
  const auto good = static_cast<bool>(set);
  const auto failed_before = failed_fetches_ > 0;
  failed_fetches_ = good ? 0 : failed_fetches_ + 1;
  schedule_.end(good, parts_.steady_ms());
  parts_.stats->add(counter::jwt_key_fetches);
  if (!good) {
    parts_.stats->add(counter::jwt_key_fetches_failed);
    log().warn("[jwt-keys-failed] cannot fetch the key set from jwt.jwks-url: "
               "{}. The node keeps its keys, and retries in 30 seconds.",
               set.error());
  } else {
    use_fetched(*std::move(set), failed_before);
  }
  for (const auto& x : std::exchange(waiting_for_keys_, {})) {
    auto res = check(x);
    const auto is_final = !lacks_key(res) || (good && x.caused_fetch);
    finish(x, is_final ? std::move(res) : rejection::keys_unavailable);
  }
}

} // namespace jindou::actors::jwt
