#pragma once

#include <cstdint>
#include <string_view>

namespace jindou::actors::http {

/// The field `outcome` of an error, which tells the caller whether to retry.
enum class error_outcome : std::uint8_t {
  /// The same request fails again, until somebody changes something.
  final,
  /// The error is temporary, and the request has changed nothing.
  not_done,
  /// The error is temporary, and the request may have taken effect.
  unknown,
};

constexpr std::string_view to_string(error_outcome x) {
  if (x == error_outcome::final)
    return "final";
  return x == error_outcome::not_done ? "not_done" : "unknown";
}

/// True if a request that gets this status can succeed later.
constexpr bool is_temporary_status(unsigned status) {
  return status == 408 || status == 429
         || (status >= 500 && status != 501 && status != 505);
}

constexpr error_outcome error_outcome_of(bool is_temporary,
                                         bool may_have_written) {
  if (!is_temporary)
    return error_outcome::final;
  return may_have_written ? error_outcome::unknown : error_outcome::not_done;
}

} // namespace jindou::actors::http
