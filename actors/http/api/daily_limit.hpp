#pragma once

#include "actors/http/api/api_error.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

namespace jindou::actors::http {

/// Returns the error for a quota that starts again at midnight UTC. It is
/// temporary, unless the request needs more than the quota of a whole day.
/// Units: `now_ms` in ms since 1970.
inline api_error daily_limit_reached(std::string text, std::int64_t now_ms,
                                     bool fits_a_day = true) {
  constexpr auto day_ms = std::chrono::days{1} / std::chrono::milliseconds{1};
  return {.status = 409,
          .code = "limit_reached",
          .text = std::move(text),
          .wait_ms = fits_a_day ? day_ms - (now_ms % day_ms) : 0,
          .is_temporary = fits_a_day};
}

} // namespace jindou::actors::http
