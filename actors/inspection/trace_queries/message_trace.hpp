#pragma once

#include "actors/basics/recording/traces.hpp"
#include "actors/inspection/trace_queries/key_index.hpp"
#include "messages/basics/ids.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <vector>

namespace jindou::actors::inspection {

/// The stages that a message goes through, in order. Each stage ends when the
/// next one begins.
enum class stage : std::uint8_t {
  read, ///< The message moves from the socket into the queue of the user actor.
  user_queue, ///< The message waits until the user actor starts to process it.
  permission, ///< The user actor checks bans, rate limits, keys and sizes.
  /// The message waits until the channel actor has checked and proposed it.
  channel_queue,
  log,   ///< The message waits until its Raft entry is committed and durable.
  apply, ///< The message waits for its sequence number and the response.
  /// The message waits until the last pusher (delivery actor) starts to send
  /// it.
  push_queue,
  write, ///< The message waits until it is written to the last connection.
  count, // The number of stages. Must be last.
};
constexpr auto stages = static_cast<std::size_t>(stage::count);
std::string_view to_string(stage x);

/// The progress of one message, as far as the trace records show it. Times are
/// on the steady clock. A time of 0 means that the step has not happened.
struct message_progress {
  trip_id trip = 0;
  /// `began_us` is the start of the first stage. `ended_us` holds the end of
  /// each stage.
  std::int64_t began_us = 0;
  std::array<std::int64_t, stages> ended_us{};

  // -- the response to the sender (`id` is 0 until it is sent)
  message_id id = 0;
  /// If the message was stored after its sender got an error, this is the
  /// message id in that error response. It differs from `id`.
  message_id reported_id = 0;
  message_seq seq = 0;
  errc verdict = errc::none;
  rejection_cause cause = rejection_cause::none;
  bool no_persist = false;
  bool sync_once = false;
  /// True if the SEND has turned out to be the command `markRead`.
  bool is_marks = false;

  std::int64_t& end_of(stage x) {
    return ended_us[static_cast<std::size_t>(x)];
  }

  std::int64_t end_of(stage x) const {
    return ended_us[static_cast<std::size_t>(x)];
  }

  bool is_answered() const {
    return end_of(stage::apply) != 0;
  }

  /// Returns the stage that the message is in, or `stage::count` if the message
  /// was rejected or has finished all stages.
  stage reached() const;

  /// Returns the duration of a stage, or 0 if the stage was skipped.
  std::int64_t took_us(stage x) const;

  /// Returns the total duration of all stages that have ended.
  std::int64_t total_us() const;

  /// Returns `total_us()`, or the time until `now_us` if the sender has no
  /// response yet.
  std::int64_t total_until_us(std::int64_t now_us) const {
    return is_answered() ? total_us() : now_us - began_us;
  }
};

/// The progress of one message, with its names.
struct message_trace : message_progress {
  std::string from_uid;
  // The channel, with the id under which its messages are stored.
  channel_key channel;
  std::string client_msg_no;
  bool over_http = false;
  /// True if the stages are those of one stream event of the message.
  bool is_stream_event = false;
};

/// Joins the trace records into one `message_trace` for each message. The
/// traces can hold half a million messages, so it copies the names only of the
/// messages that it returns. Pure.
class message_traces {
public:
  using wanted = std::function<bool(const read_trace&)>;

  /// Builds the traces of the messages that the node received at or after
  /// `since_us` and for which `which` returns true.
  message_traces(const trace_memory::view& from, std::int64_t since_us,
                 const wanted& which);

  /// Builds the traces of all messages of one channel.
  message_traces(const trace_memory::view& from, const channel_key& channel);

  std::size_t size() const;

  std::vector<message_trace> all() const;

  /// Returns the SENDs whose response had this id. A retry gets the same id as
  /// the original.
  std::vector<message_trace> with_id(message_id id) const;

  /// Returns the `limit` slowest messages. A message whose sender has no
  /// response yet is measured until `now_us`.
  std::vector<message_trace> slowest(std::size_t limit,
                                     std::int64_t now_us) const;

private:
  /// What one trace record says about one message.
  struct trace_step {
    trace_event what = trace_event::submitted;
    std::int64_t at_us = 0;
    /// When the user actor took the message, or when the log committed it.
    std::int64_t earlier_us = 0;
    /// Only a response has more than `trip`.
    answer_trace of = {};

    /// The stage that this step ends.
    stage ends() const;
  };

  void begin();
  void follow(const trace& x);
  void follow_trips(const trace& x, std::size_t first, std::int64_t earlier_us);
  void follow_answers(const trace& x);
  void take(const trace_step& x);
  void follow_reused();
  void add_step(std::size_t i, const trace_step& x);
  void rename(message_id reported, message_id stored);
  void push(const trace& x);
  std::int64_t written_us(const push_trace& x) const;
  message_trace with_names(std::size_t i) const;

  /// Keeps the records of `reads_` alive.
  trace_memory::view from_;
  /// The `read` record of each message in `all_`.
  std::vector<trace> reads_;
  std::vector<message_progress> all_;
  /// Finds a message by its temporary trace id, unless several messages have
  /// that id. These are in `reused_`, sorted by id, time of the read and index.
  key_index by_trip_;
  std::vector<std::tuple<trip_id, std::int64_t, std::size_t>> reused_;
  /// The steps of the messages in `reused_`.
  std::vector<trace_step> reused_steps_;
  key_index by_id_;
  /// For each connection, the times when it finished writing or was closed, in
  /// ascending order.
  std::unordered_map<connection_id, std::vector<std::int64_t>> written_;
};

/// Returns the channel of the message that the trace record `x` describes. The
/// result has the channel id under which messages are stored, which can differ
/// from the id that the sender wrote.
channel_key channel_of(const read_trace& x);

/// True if `channel_of(x)` is `channel`. It is much faster for other channels.
bool is_sent_to(const read_trace& x, const channel_key& channel);

} // namespace jindou::actors::inspection
