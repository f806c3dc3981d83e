#pragma once

#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/table.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "actors/inspection/trace_queries/timeline.hpp"
#include "messages/pools/history.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Builds the responses of `history`, `message` and `payload`. Pure.
namespace jindou::actors::inspection {

/// Returns one page of `history`, newest first.
/// Shape: `range.limit` is one more than the size of the page. The additional
/// message shows whether another page follows.
table history_table(const history_range& range, const history& read);

/// Returns the facts `channel`, `seq` and `state` of a message.
/// Shape: `read` is the result of reading only `seq`, with tombstones.
table state_table(const channel_key& channel, message_seq seq,
                  const history& read);

/// Adds everything that is stored about a message, except its payload. Of
/// that, it adds only the keys of files.
void add_metadata(table& to, const stored_message& x);

/// Returns the stages of a message on one node.
table stages_table(node_id node, const std::vector<timeline_step>& steps,
                   const clock_pair& now);

/// Adds the stages of all nodes, and facts about what is missing.
void add_stages(table& to, const std::vector<node_answer>& all);

/// The most bytes of a payload in one response. JSON can need six times as
/// many, which must fit the shell's limit of 1 MiB.
constexpr std::size_t payload_part_bytes = 128 << 10;

/// A part of a payload or of a streamed text, as a response holds it.
struct encoded_part {
  /// It is `utf8` or `base64`.
  std::string encoding;
  std::string text;
  /// The offset of the next part, or 0 if this is the last one.
  std::size_t next = 0;
};

/// Shape: `offset` is at most the size of `whole`.
encoded_part part_at(std::string_view whole, std::size_t offset,
                     std::size_t bytes_max);

/// Adds the part of a payload that begins at `offset`.
/// Shape: `offset` is at most the size of the payload.
void add_payload(table& to, const stored_message& x, std::size_t offset);

/// Returns the size of the whole UTF-8 characters at the beginning of `text`.
std::size_t utf8_prefix_size(std::string_view text);

} // namespace jindou::actors::inspection
