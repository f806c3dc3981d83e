#include "messages/chat/users/revocation.hpp"

#include "messages/chat/users/erasure_job.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <utility>

namespace jindou {

namespace {

/// TIME is this number minus the seconds, so it always has twelve digits.
constexpr std::int64_t countdown_start = 999'999'999'999;

std::int64_t seconds_in(std::string_view digits) {
  const auto res = leading_number<std::int64_t>(digits).value_or(0);
  return std::clamp<std::int64_t>(res, 0, countdown_start);
}

std::int64_t seconds_of_life(std::chrono::nanoseconds x) {
  return std::chrono::ceil<std::chrono::seconds>(x).count();
}

std::string revocation_name(std::string_view prefix, std::int64_t time_s) {
  return std::string{prefix} + std::to_string(countdown_start - time_s);
}

} // namespace

std::string revocations_of(std::string_view uid) {
  return std::string{revocation_prefix} + erasure_key(uid) + '/';
}

command::control_put revoke_tokens(std::string_view uid, std::int64_t now_ms,
                                   std::chrono::nanoseconds life_max) {
  return {revocation_name(revocations_of(uid), now_ms / 1'000),
          std::to_string(seconds_of_life(life_max))};
}

command::control_put revoke_all_tokens(std::int64_t time_s) {
  // With the value 0, the current `jwt.life-max` decides how long it is kept.
  return {revocation_name(revocations_of_all, time_s), "0"};
}

bool is_future_revocation(std::int64_t revoked_s, std::int64_t now_ms) {
  return revoked_s > (now_ms / 1'000) + jwt_leeway.count();
}

command::control_put moved_revocation(std::string_view name, std::string value,
                                      std::int64_t now_ms) {
  const auto prefix = name.substr(0, name.rfind('/') + 1);
  return {revocation_name(prefix, now_ms / 1'000), std::move(value)};
}

std::int64_t revoked_at(std::string_view name) {
  return countdown_start - seconds_in(name.substr(name.rfind('/') + 1));
}

bool is_obsolete_revocation(std::string_view name, std::string_view value,
                            std::int64_t now_ms,
                            std::chrono::nanoseconds life_max) {
  const auto life = std::max(seconds_in(value), seconds_of_life(life_max));
  return now_ms / 1'000 > revoked_at(name) + life + jwt_leeway.count();
}

} // namespace jindou
