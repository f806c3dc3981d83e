#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/chat/threads/quote_commands.hpp"
#include "messages/chat/threads/quote_tables.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Finds and removes the quotes of a payload. A *quote* is what the object
/// `reply` has beside the ids of its parent, such as a text and an author. Some
/// SDKs copy the parent's whole payload, so a quote can contain further quotes.
/// Replicas decide by this, so a change needs a feature level. Pure.
namespace jindou {

/// Bit `i` stands for item `i` of `quotes_in`.
using quote_set = std::uint32_t;

constexpr quote_set all_quotes = ~quote_set{0};

/// The quotes of one payload are limited, because each costs a row.
constexpr std::size_t quotes_max = 32;

struct quoted_message {
  message_seq seq = 0;
  /// It is 0 if the quote names none.
  message_id id = 0;

  bool operator==(const quoted_message&) const = default;
};

/// Returns the parents of the quotes, with an outer one after those inside it.
/// Shape: the sequence number is 0 for a quote beyond the limit, which counts
/// as one whose parent is gone.
std::vector<quoted_message> quotes_in(std::string_view payload);

/// The same for a message. A command has none, because it is in another channel
/// than the messages that it could name.
std::vector<quoted_message> quotes_of(const command::append_message& x);

/// Empties these quotes, and gives each the member `is_deleted`. All other
/// bytes stay as they are.
std::string without_quotes(std::string_view payload, quote_set which);

/// Adds `shift` to the sequence number of each quote's parent, for a chat whose
/// messages get other numbers.
std::string with_shifted_parents(std::string_view payload, std::int64_t shift);

/// Encodes `x` without these quotes, and without what was derived from them.
/// Returns an empty record if that is too large.
byte_vector record_without_quotes(command::append_message x, quote_set which);

/// Returns the record of a message without the quotes that `apply` has removed.
shared_bytes as_stored(shared_bytes record, const command::applied& as);

/// Returns the command that removes a stale quote from `reply`, which is null
/// if that message is gone.
command::quote_drop quote_drop_of(const keyed::quote_row& x,
                                  const stored_message* reply);

} // namespace jindou
