#pragma once

#include "actors/recording/trace_memory.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/push.hpp"
#include "messages/pools/user.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Longer names are remembered by their beginning.
constexpr std::size_t traced_name_bytes = 120;

/// Names one SEND until it has its message id: connection and client seq, or
/// what came over HTTP by its client message number. Of the connection it has
/// the last 31 bits: it can be compared with one, but names none.
using trip_id = std::uint64_t;
trip_id trip_of(connection_id from, std::uint32_t client_seq);
trip_id trip_over_http(std::string_view client_msg_no);

/// Notes what becomes of every message, a few words for each step: one call
/// where a message passes. Names and numbers only, never a payload, token or
/// key. Any thread.
class traces {
public:
  explicit traces(std::size_t bytes_max) : memory_(bytes_max) {
    // nop
  }

  /// SENDs go into the queue of their user. `since_us`: when they were read.
  void read(connection_id from, const user_batch& x, std::int64_t since_us);

  /// A message over HTTP goes into the queue of its channel.
  void read_over_http(const submit_batch& x);

  /// They go into the queue of their channel. `taken_us`: when their user
  /// turned to them.
  void submitted(const submit_batch& x, std::int64_t taken_us);

  /// They go into the log, or would if they were stored.
  void proposed(const submit_batch& x);

  /// A message was given up under the id `told`, and is stored after all.
  void stored_late(message_id told, message_id stored);

  /// The sender has the verdicts of `items`; see `submit_batch::committed_us`.
  void answered(connection_id from, std::span<const submit_item> items,
                std::int64_t committed_us = 0);

  void answered_over_http(const submit_batch& x, errc outcome);

  /// One that never got as far.
  void refused(connection_id from, std::uint32_t client_seq, message_id id,
               errc why);

  /// What a pusher did for one connection.
  enum class push : std::uint8_t {
    done,
    too_slow,  ///< too much waited for it already: it is closed
    gone,      ///< it was about to end
    set_aside, ///< it failed twice for this connection
  };
  static push push_that(session::pushed how);

  struct push_to {
    connection_id to = 0;
    push how = push::done;
  };

  /// A pusher is through with `x`, which it began at `since_us`; who is not in
  /// `to` was off line.
  void pushed(const push_content& x, std::span<const push_to> to,
              std::int64_t since_us);

  /// The queue of a pusher had no place for a part of the receivers.
  void push_full(const push_content& x);

  void acked(connection_id by, std::span<const message_id> ids);
  void resent(connection_id to, message_id id, unsigned attempts);

  /// Of one connection: `written`, `too_slow`.
  void note(trace_event what, connection_id who);

  /// `opened` and `closed`.
  void note(trace_event what, connection_id who, std::string_view uid);

  /// A command has changed the lists of a channel: notes who of the named uids
  /// became a subscriber or ceased to be one.
  void listed(std::uint64_t channel_hash, const command::any& x,
              const std::function<bool(const std::string&)>& is_news);

  trace_memory::view look() const {
    return memory_.look();
  }

private:
  void note_list(trace_event what, std::uint64_t channel_hash,
                 const std::vector<std::string>& uids,
                 const std::function<bool(const std::string&)>& is_news);

  trace_memory memory_;
};

using traces_ptr = std::shared_ptr<traces>;

/// Remembers nothing: what a part has that nobody gave any.
traces_ptr no_traces();

// -- how the words of a record are to be read ---------------------------------

/// `trace_event::read`.
struct read_trace {
  explicit read_trace(const trace& x);

  trip_id trip = 0;
  /// From the socket to the queue.
  std::uint32_t waited_us = 0;
  std::uint8_t channel_type = 0;
  bool over_http = false;
  std::string_view from_uid;
  /// As the sender gave it.
  std::string_view channel_id;
  std::string_view client_msg_no;
};

/// One message of `trace_event::answered`.
struct answer_trace {
  trip_id trip = 0;
  message_id id = 0;
  message_seq seq = 0;
  errc verdict = errc::none;
  bool no_persist = false;
  bool sync_once = false;
};

struct answers_trace {
  explicit answers_trace(const trace& x);

  /// 0 = not known.
  std::int64_t committed_us = 0;
  std::vector<answer_trace> items;
};

/// `trace_event::pushed`.
struct push_trace {
  explicit push_trace(const trace& x);

  /// When the pusher turned to it.
  std::int64_t since_us = 0;
  std::span<const std::uint64_t> ids;
  std::vector<traces::push_to> to;
};

/// `trace_event::opened` and `closed`.
struct session_trace {
  explicit session_trace(const trace& x);

  connection_id who = 0;
  std::string_view uid;
};

} // namespace jindou::actors
