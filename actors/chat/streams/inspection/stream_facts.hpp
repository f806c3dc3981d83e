#pragma once

#include "actors/inspection/table.hpp"
#include "messages/chat/streams/message_event.hpp"

#include <cstddef>
#include <vector>

/// Builds what `message` and `payload` say about a streamed answer. Pure.
namespace jindou::actors::inspection {

/// The streams of one streamed message.
class streamed_answer {
public:
  explicit streamed_answer(std::vector<stream_state> all);

  /// Returns the number of streams. It is at least 1, because an answer without
  /// an event counts as one empty stream.
  std::size_t count() const {
    return streams_.size();
  }

  /// Adds the state of a stream, and nothing that the back end has written.
  /// Shape: `index` is below `count()`. Clients show stream 0, unless it is
  /// private.
  void add_state(table& to, std::size_t index) const;

  /// Adds the key and the error of a stream, and at most `bytes_max` of its
  /// text from `offset` on. Returns false if `offset` is after the end.
  bool add_text(table& to, std::size_t index, std::size_t offset,
                std::size_t bytes_max) const;

private:
  std::vector<stream_state> streams_;
  /// The end of the whole message, which also ends its open streams.
  stream_state end_;
};

} // namespace jindou::actors::inspection
