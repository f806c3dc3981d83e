#pragma once

#include <string_view>

namespace jindou::actors::http {

/// What a secret allows in the web console.
enum class console_role : unsigned char { none, look, operate, moderate };

/// Returns the name of a role, which is also that of its secret's file.
constexpr std::string_view name_of_role(console_role x) {
  switch (x) {
  case console_role::look:
    return "look";
  case console_role::operate:
    return "operate";
  case console_role::moderate:
    return "moderate";
  default:
    return "none";
  }
}

} // namespace jindou::actors::http
