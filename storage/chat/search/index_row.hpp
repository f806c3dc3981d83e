#pragma once

#include "messages/pools/views.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// The version of the index's tables and of the rules in
/// `messages/chat/search`. An index of another version is rebuilt.
constexpr int index_format = 3;

/// The `type` of a payload that has none.
constexpr std::int64_t no_payload_type = INT64_MIN;

/// What the search index keeps of one message.
struct index_row {
  /// Units: ms since 1970.
  std::uint64_t time = 0;
  /// The end of the message's lifetime, or 0. Units: ms since 1970.
  std::uint64_t expires = 0;
  /// These two are results of `name_digest`.
  std::uint64_t sender = 0;
  std::uint64_t topic = 0;
  std::int64_t type = no_payload_type;
  /// The searchable texts of all keys, with the byte 1 between them. The text
  /// of streams comes first and ends with the byte 2.
  std::string text;
  /// The `client_msg_no` of a message that can have streams, or empty.
  std::string stream;
};

/// Returns 47 bits, which SQLite stores in 6 bytes. Only "" gives 0.
std::uint64_t name_digest(std::string_view name);

/// Returns nothing for a message that no search finds.
std::optional<index_row> index_row_of(const stored_message& x,
                                      std::span<const std::string> keys,
                                      bool expire_on);

/// Returns the `text` of a row with another text of its streams.
std::string with_stream_text(std::string_view text, std::string_view streamed);

/// The next term to look for in the text of a row.
struct term_place {
  std::size_t key = 0;
  std::size_t term = 0;
};

/// True if the `text` of a row matches `text_query::terms`. Between two terms
/// of a key, it calls `pauses`. If that returns true, it returns nothing, and a
/// further call with the same `at` continues.
std::optional<bool>
text_matches(std::string_view text,
             std::span<const std::vector<std::string>> terms, term_place& at,
             const std::function<bool()>& pauses);

} // namespace jindou::storage
