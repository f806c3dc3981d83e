#pragma once

#include "messages/policy/policy.hpp"

namespace jindou::test {

/// Returns facts for which the policy needs no read.
inline policy::chat_facts known_facts(const member_facts& x,
                                      bool is_preview = false) {
  return {.known = ~0U, .member = x, .is_preview = is_preview};
}

} // namespace jindou::test
