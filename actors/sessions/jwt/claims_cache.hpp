#pragma once

#include "actors/sessions/jwt/claims.hpp"
#include "messages/memory_gate.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <unordered_map>
#include <utility>

namespace jindou::actors::jwt {

/// The SHA-256 of a whole token.
using token_digest = std::array<std::byte, 32>;

/// Remembers the claims of tokens whose signature is right. It holds no token.
/// When it is full, it forgets the older half. Pure.
class claims_cache {
public:
  /// Enough for about 60,000 tokens.
  static constexpr std::size_t usual_bytes = 16 << 20;

  /// The memory of an entry without its texts.
  static constexpr std::size_t entry_bytes = 256;

  /// Returns the size for a memory limit. From 12 GiB on, it holds the tokens
  /// of as many clients as the node accepts by default.
  static std::size_t bytes_for(std::uint64_t memory_limit) {
    return std::max(scaled_to_memory(usual_bytes, memory_limit),
                    memory_limit / 256);
  }

  explicit claims_cache(std::size_t bytes_max) : bytes_max_(bytes_max) {
    // nop
  }

  /// Returns null for an unknown token.
  claims_ptr find(const token_digest& token) const {
    for (const auto* half : {&newer_, &older_})
      if (const auto i = half->find(token); i != half->end())
        return i->second;
    return nullptr;
  }

  void add(const token_digest& token, claims_ptr x) {
    if (newer_bytes_ >= bytes_max_ / 2)
      forget_older_half();
    newer_bytes_ += entry_bytes + x->uid.size() + x->name.value_or("").size()
                    + x->picture.value_or("").size();
    newer_.emplace(token, std::move(x));
  }

  void clear() {
    forget_older_half();
    forget_older_half();
  }

private:
  struct first_bytes {
    std::size_t operator()(const token_digest& x) const {
      std::size_t res = 0;
      std::memcpy(&res, x.data(), sizeof res);
      return res;
    }
  };

  void forget_older_half() {
    older_ = std::exchange(newer_, {});
    newer_bytes_ = 0;
  }

  std::size_t bytes_max_;
  std::size_t newer_bytes_ = 0;
  std::unordered_map<token_digest, claims_ptr, first_bytes> newer_;
  std::unordered_map<token_digest, claims_ptr, first_bytes> older_;
};

} // namespace jindou::actors::jwt
