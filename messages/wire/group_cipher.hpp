#pragma once

#include "messages/wire/crypto.hpp"
#include "messages/wire/frame.hpp"

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>

namespace jindou::wire {

/// Encrypts and signs RECVs for several receivers at once, with the same
/// results as `cipher`. AES-CBC and MD5 are serial for one receiver, so a
/// processor can only overlap the steps of different receivers. No library of
/// Debian 12 has that for MD5. Not thread-safe.
class group_cipher {
public:
  static constexpr std::size_t receivers_max = 8;

  /// The two fields of a RECV that depend on the keys.
  struct sealed {
    std::string_view payload;
    std::string_view msg_key;
  };

  /// Returns null if the processor lacks AES-NI or AVX2.
  static std::unique_ptr<group_cipher> make();

  virtual ~group_cipher() = default;

  /// Takes the keys of the next receivers, and forgets all results.
  /// Shape: 1 to `receivers_max` keys.
  virtual void begin(std::span<const session_keys* const> keys) = 0;

  /// Encrypts and signs `f`, whose payload is plain, for each receiver.
  virtual void add(const recv_frame& f) = 0;

  /// Both indexes count from the last `begin`.
  /// Lifetime: until the next `begin` or `add`.
  virtual sealed result(std::size_t message, std::size_t receiver) const = 0;
};

} // namespace jindou::wire
