#pragma once

#include "messages/basics/errc.hpp"

#include <cstdint>
#include <string_view>

namespace jindou {

/// Says which rule has rejected a request, where several rules share an `errc`.
/// The code that decides sets it. It is only for support: no client gets it,
/// and it does not travel between nodes. causes.def declares the values.
enum class rejection_cause : std::uint8_t {
  /// The `errc` says enough.
  none,
#define JINDOU_RULE(id, name) id,
#include "messages/basics/causes_without_help.def"
#undef JINDOU_RULE
};

/// Returns the name in causes.def, or "" for `none`.
constexpr std::string_view to_string(rejection_cause x) {
#define JINDOU_RULE(id, name)                                                  \
  if (x == rejection_cause::id)                                                \
    return name;
#include "messages/basics/causes_without_help.def"
#undef JINDOU_RULE
  return {};
}

/// The result of a rule: what the client gets, and what support sees.
struct ruling {
  errc error = errc::none;
  rejection_cause cause = rejection_cause::none;

  friend bool operator==(const ruling&, const ruling&) = default;

  friend bool operator==(const ruling& x, errc e) {
    return x.error == e;
  }
};

} // namespace jindou
