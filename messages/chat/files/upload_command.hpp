#pragma once

#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>

namespace jindou::command {

/// Counts one upload toward the user's limits for the day of the entry. The
/// replicas check the limits, so calls on several nodes cannot exceed them.
/// Errors: `too_large` if the upload exceeds a limit. It is then not counted.
struct upload_charge {
  std::string uid;
  std::uint64_t bytes = 0;
  /// The limits for one day. 0 means no limit.
  std::uint64_t bytes_max = 0;
  std::uint64_t uploads_max = 0;

  static constexpr traits declared{
    .code = op{34},
    .level = 3,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).number(x.bytes).number(x.bytes_max).number(x.uploads_max);
  }

  bool operator==(const upload_charge&) const = default;
};

/// Takes the bytes of uploads that can no longer arrive out of the user's
/// count. It does nothing if the user has begun another day.
struct upload_refund {
  std::string uid;
  /// Units: days since 1970, in UTC.
  std::uint64_t day = 0;
  std::uint64_t bytes = 0;

  static constexpr traits declared{
    .code = op{61},
    .level = 6,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).number(x.day).number(x.bytes);
  }

  bool operator==(const upload_refund&) const = default;
};

} // namespace jindou::command
