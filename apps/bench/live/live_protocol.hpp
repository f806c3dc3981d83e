#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::bench {

/// The texts of a live chat, for jindou's JSON-RPC or for Centrifugo. Pure.
struct live_protocol {
  /// Each message has this mark once, before its number. No other text has it.
  static constexpr char number_mark = '#';
  static constexpr std::string_view chat = "live";
  static constexpr std::size_t payload_bytes = 100;

  bool is_centrifugo = false;
  /// A public group, or a data channel.
  unsigned channel_type = 2;

  std::string login(std::string_view uid, std::string_view token) const;
  std::string subscribe() const;
  std::string message(std::size_t number) const;

  /// Returns false if `text` is a response that rejects its request.
  bool accepts(std::string_view text) const;

  /// Returns false if the server sends `text` without a request.
  bool is_response(std::string_view text) const;
};

} // namespace jindou::bench
