#pragma once

#include "messages/basics/result.hpp"
#include "messages/chat/streams/stream_commands.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// Says how an event changes the streams of a message. Pure.
namespace jindou::storage {

/// The stream that an event changes (`own`), and a summary of the other streams
/// of the same message.
struct message_streams {
  message_streams(std::vector<stream_state> all, const std::string& key);

  /// Shape: the stream or the whole message has ended.
  stream_status final_status() const {
    return stopped ? stream_status::cancelled
                   : std::max(own.status, stream_status::closed);
  }

  stream_state own;
  std::uint32_t last_seq = 0;
  std::size_t others = 0;
  std::size_t other_bytes = 0;
  /// The size of the main text, if that is another stream.
  std::size_t main_bytes = 0;
  /// The other streams that have not ended.
  std::uint32_t running = 0;
  /// Those of them that have had no private event, and their size.
  std::size_t running_public = 0;
  std::size_t running_public_bytes = 0;
  bool is_new = true;
  bool finished = false;
  bool stopped = false;
};

/// True if `x` is a delta whose text the stream already has at its offset.
bool is_retried_delta(const command::event_put& x, const stream_state& old);

/// False if the stream has ended, or if `x` repeats its last event.
bool changes_stream(const command::event_put& x, const stream_state& old);

/// Applies a stream event to the stream that it addresses (`of.own`). Returns
/// false if the message would exceed its limit of streams or bytes.
bool change_stream(const command::event_put& x, std::uint64_t time,
                   message_streams& of);

/// Returns the reason why the event is rejected, or `errc::none`. As in v2, a
/// delta without an offset for an ended stream is rejected only while another
/// stream of the message is still open. Otherwise the delta is accepted and
/// pushed, but the stored stream does not change.
errc check_event(const command::event_put& x, const message_streams& all);

/// Ends the open stream `to` as the idempotent event `finish` does. `seq` is
/// the sequence number for that, and `time` is the time of the log entry.
void close_by_finish(const stream_state& finish, std::uint32_t seq,
                     std::uint64_t time, stream_state& to);

} // namespace jindou::storage
