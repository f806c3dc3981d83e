#pragma once

#include "actors/basics/recording/stream_traces.hpp"
#include "actors/basics/recording/trace_memory.hpp"
#include "messages/log/changes/apply_observer.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/push.hpp"
#include "messages/pools/user.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// A trace record keeps at most this many bytes of a uid, channel id or client
/// message number.
constexpr std::size_t traced_name_bytes = 120;

/// Identifies a message in the traces until it has a message id. It consists of
/// `submit_item::trace_no` and the lowest 31 bits of the connection id, which
/// is 0 for HTTP. So it can be compared with a connection id, but the full
/// connection id cannot be recovered.
using trip_id = std::uint64_t;
trip_id trip_of(connection_id from, std::uint32_t trace_no);

/// Returns the `trace_no` of a SEND. It depends on the channel, because a
/// client can use one client seq in several chats.
std::uint32_t trace_no_of(const wire::send_frame& x);

/// Records the progress of every message. The code calls one function at each
/// step of a message, and the function writes a short record. Records contain
/// only names and numbers, never a payload, token or key. Any thread may call
/// the functions.
class traces {
public:
  explicit traces(std::size_t bytes_max)
      : memory_(bytes_max - stream_share(bytes_max)),
        streams_(stream_share(bytes_max)) {
    // nop
  }

  bool is_on() const {
    return memory_.is_on();
  }

  /// Records that the SENDs in `x` enter the queue of the user actor.
  /// `since_us` is the time when they were read from the socket.
  void read(connection_id from, const user_batch& x, std::int64_t since_us);

  /// Records that messages from the HTTP API enter the queue of the channel
  /// actor. It gives each of them a new `trace_no`.
  void read_over_http(submit_batch& x);

  /// Records that the SEND `x` is no message, but the command `markRead`. Its
  /// response is delayed on purpose, so its trace ends here.
  void took_marks(connection_id from, const wire::send_frame& x);

  /// Records that the messages in `x` enter the queue of the channel actor.
  /// `taken_us` is the time when the user actor started to process them.
  void submitted(const submit_batch& x, std::int64_t taken_us);

  /// Records that the messages in `x` are proposed to the Raft log. Messages
  /// that are not stored get this record at the same step.
  void proposed(const submit_batch& x);

  /// Records that a message was stored with the id `stored`, although its
  /// sender had already got an error response with the id `reported`.
  void stored_late(message_id reported, message_id stored);

  /// Records that the sender got the results of `items`. `committed_us` is the
  /// time of the Raft commit, or 0 if it is unknown.
  void answered(connection_id from, std::span<const submit_item> items,
                std::int64_t committed_us = 0);

  void answered_over_http(const submit_batch& x, errc outcome);

  /// Records that a SEND was rejected before the user actor processed it.
  void refused(connection_id from, const wire::send_frame& x, message_id id,
               errc why);

  /// The result of a push to one connection.
  enum class push : std::uint8_t {
    done,
    too_slow,  ///< The connection is closed because its output buffer was full.
    gone,      ///< The connection was already closing.
    set_aside, ///< The push failed twice and was quarantined.
  };
  static push push_that(session::pushed how);

  struct push_to {
    connection_id to = 0;
    push how = push::done;
  };

  /// Records that a pusher (delivery actor) has finished sending `x` to the
  /// connections in `to`. It started at `since_us`. A receiver with no
  /// connection in `to` was offline. An EVENT leaves no record.
  void pushed(const push_content& x, std::span<const push_to> to,
              std::int64_t since_us);

  /// Records that some receivers missed the messages in `x`, because the queue
  /// of a pusher (delivery actor) was full.
  void push_full(const push_content& x);

  void acked(connection_id by, std::span<const message_id> ids);
  void resent(connection_id to, message_id id, unsigned attempts);

  /// Records that a connection has written all its output (`written`), or that
  /// its client reads too slowly (`too_slow`).
  void note(trace_event what, connection_id who);

  /// Records an `opened` or `closed` event of a connection.
  void note(trace_event what, connection_id who, std::string_view uid);

  /// Records which users were or were not subscribers before a command.
  void listed(const subscriber_change& x);

  /// Records a `gap`.
  void note_gap();

  trace_memory::view look() const {
    return memory_.look();
  }

  stream_traces& streams() {
    return streams_;
  }

private:
  /// Stream events get a sixteenth of the memory, in whole chunks.
  static constexpr std::size_t stream_share(std::size_t bytes_max) {
    constexpr auto chunk_bytes = sizeof(trace_memory::chunk);
    return bytes_max / 16 / chunk_bytes * chunk_bytes;
  }

  void note_list(trace_event what, const subscriber_change& x,
                 std::span<const std::string> uids);

  trace_memory memory_;
  stream_traces streams_;
  std::atomic<std::uint32_t> last_http_no_{0};
};

using traces_ptr = std::shared_ptr<traces>;

/// Returns a shared instance that records nothing. It is the default for
/// components that were given no other instance.
traces_ptr no_traces();

// -- decoded records ----------------------------------------------------------

/// A decoded trace record about a message that arrived on a socket or over
/// HTTP.
struct read_trace {
  explicit read_trace(const trace& x);

  trip_id trip = 0;
  /// The time from the socket read until the message entered the queue.
  std::uint32_t waited_us = 0;
  std::uint8_t channel_type = 0;
  bool over_http = false;
  std::string_view from_uid;
  /// The channel id as the sender wrote it. It can differ from the stored id.
  std::string_view channel_id;
  std::string_view client_msg_no;
};

/// The result for one message, decoded from the trace record of a response to a
/// sender.
struct answer_trace {
  trip_id trip = 0;
  message_id id = 0;
  message_seq seq = 0;
  errc verdict = errc::none;
  bool no_persist = false;
  bool sync_once = false;
  rejection_cause cause = rejection_cause::none;
};

struct answers_trace {
  explicit answers_trace(const trace& x);

  /// The time of the Raft commit, or 0 if it is unknown.
  std::int64_t committed_us = 0;
  std::vector<answer_trace> items;
};

/// A decoded trace record about messages that were pushed to connections.
struct push_trace {
  explicit push_trace(const trace& x);

  /// The time when the pusher started this push.
  std::int64_t since_us = 0;
  std::span<const std::uint64_t> ids;
  std::vector<traces::push_to> to;
};

/// A decoded trace record about a login or a closed connection.
struct session_trace {
  explicit session_trace(const trace& x);

  connection_id who = 0;
  std::string_view uid;
  /// The hash of the whole uid, which can be longer than `uid`.
  std::uint64_t user_hash = 0;
};

/// A decoded trace record about a `subscriber_change`.
struct list_trace {
  explicit list_trace(const trace& x);

  std::uint64_t channel_hash = 0;
  message_seq last_seq = 0;
  record::log_index index = 0;
  std::uint64_t time = 0;
  std::span<const std::uint64_t> user_hashes;
};

} // namespace jindou::actors
