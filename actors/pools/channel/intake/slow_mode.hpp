#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/basics/salted_hash.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace jindou::actors {

/// Decides when the senders of one group may write: each once within the
/// group's pause, and in a public group each within its share, and all together
/// within the cap. It exists only in memory, so a restart or a race between two
/// nodes can allow one more message. Pure.
class slow_mode {
public:
  /// The messages of all senders of a public group together.
  static constexpr rate public_cap{100, 200};

  /// What one sender may take of that. It is no less than `moderation.on`
  /// allows a user in all chats together.
  static constexpr rate sender_share{10, 30};

  /// A retry is recognized for this long, or for the pause if that is longer.
  static constexpr std::int64_t retry_ms = 30'000;

  /// A group that has more senders within one pause forgets them.
  static constexpr std::size_t senders_max = 200'000;

  struct rules {
    std::int64_t pause_ms = 0;
    bool has_cap = false;

    bool apply() const {
      return pause_ms != 0 || has_cap;
    }
  };

  struct message {
    std::string_view uid;
    /// It is equal for a retry, and 0 if a repeat would be a new message.
    std::uint64_t digest = 0;
  };

  struct verdict {
    enum class kind : std::uint8_t { counted, retry, too_soon, over_cap };
    kind what = kind::counted;
    std::int64_t wait_ms = 0;
  };

  /// Decides about a message, and counts it if it passes and is no retry.
  verdict admit(const message& x, const rules& by, std::int64_t now_ms);

  /// Counts a message that another node has admitted.
  void count(const message& x, const rules& by, std::int64_t now_ms);

  /// Ends the pause after a counted message that was not stored. The sender's
  /// share stays used, as the cap does.
  void take_back(const message& x);

  /// Returns the rest of a sender's pause, or 0.
  std::int64_t wait_ms_of(std::string_view uid, const rules& by,
                          std::int64_t now_ms) const;

  /// True if forgetting everything would let nobody write earlier.
  bool is_idle(const rules& by, std::int64_t now_ms) const {
    return senders_.empty() || now_ms - last_ms_ >= by.pause_ms;
  }

private:
  struct last_message {
    std::int64_t at_ms = 0;
    std::uint64_t digest = 0;
    token_bucket share = {};
  };

  void forget_old(std::int64_t before_ms);

  std::unordered_map<std::string, last_message, salted_hash, std::equal_to<>>
    senders_;
  /// The size of `senders_` at which old ones are forgotten next.
  std::size_t sweep_size_ = 0;
  std::int64_t last_ms_ = 0;
  token_bucket cap_;
};

} // namespace jindou::actors
