#include "messages/users/revocation.hpp"

#include "messages/users/erasure_job.hpp"

#include <algorithm>
#include <charconv>

namespace jindou {

namespace {

/// TIME is this number minus the seconds, so it always has twelve digits.
constexpr std::int64_t countdown_start = 999'999'999'999;

std::int64_t seconds_in(std::string_view digits) {
  std::int64_t res = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), res);
  return std::clamp<std::int64_t>(res, 0, countdown_start);
}

std::int64_t seconds_of_life(std::chrono::nanoseconds x) {
  return std::chrono::ceil<std::chrono::seconds>(x).count();
}

} // namespace

std::string revocations_of(std::string_view uid) {
  return std::string{revocation_prefix} + erasure_key(uid) + '/';
}

command::control_put revoke_tokens(std::string_view uid, std::int64_t now_ms,
                                   std::chrono::nanoseconds life_max) {
  return {revocations_of(uid)
            + std::to_string(countdown_start - (now_ms / 1'000)),
          std::to_string(seconds_of_life(life_max))};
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
