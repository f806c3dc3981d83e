#pragma once

#include "actors/recording/traces.hpp"
#include "messages/basics/ids.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace jindou::actors::inspection {

/// The stages of a message in their order. Each ends where the next begins.
enum class stage : std::uint8_t {
  read,          ///< from the socket into the queue of its user
  user_queue,    ///< until its user turns to it
  permission,    ///< bans, rates, keys and sizes
  channel_queue, ///< until its channel has judged it and gives it to the log
  log,           ///< until it is committed and durable
  apply,         ///< until it has its seq and its sender the answer
  push_queue,    ///< until the last pusher turns to it
  write,         ///< until the last connection has it
  count,         // last: how many there are
};
constexpr auto stages = static_cast<std::size_t>(stage::count);
std::string_view to_string(stage x);

/// One message on its way, as far as it is remembered. Times by the steady
/// clock; 0 = has not happened.
struct message_trace {
  std::string from_uid;
  channel_key channel; // the stored id
  std::string client_msg_no;
  bool over_http = false;
  trip_id trip = 0;
  /// When each stage ended; `began_us` is the begin of the first.
  std::int64_t began_us = 0;
  std::array<std::int64_t, stages> ended_us{};

  // -- the answer; `id` is 0 before it
  message_id id = 0;
  message_id told_id = 0; // if it was stored late, under another one
  message_seq seq = 0;
  errc verdict = errc::none;
  bool no_persist = false;
  bool sync_once = false;

  std::int64_t& end_of(stage x) {
    return ended_us[static_cast<std::size_t>(x)];
  }

  std::int64_t end_of(stage x) const {
    return ended_us[static_cast<std::size_t>(x)];
  }

  bool is_answered() const {
    return end_of(stage::apply) != 0;
  }

  /// The stage in which it is or ended; `count`: it is through.
  stage reached() const;

  /// How long a stage took; one that was skipped took none.
  std::int64_t took_us(stage x) const;

  /// All stages that have ended.
  std::int64_t total_us() const;
};

/// Puts the traces of messages together. Pure.
class message_traces {
public:
  using wanted = std::function<bool(const read_trace&)>;

  /// Of all messages of which `which` says so and that were read at or after
  /// `since_us`.
  message_traces(const trace_memory::view& from, std::int64_t since_us,
                 const wanted& which);

  const std::vector<message_trace>& all() const {
    return all_;
  }

private:
  void begin(const trace& x, const wanted& which);
  void follow(const trace& x);
  void answer(const trace& x);
  void push(const trace& x);
  message_trace* find(trip_id trip, std::int64_t at_us);
  void end(std::span<const std::uint64_t> trips, stage which,
           std::int64_t at_us);

  std::vector<message_trace> all_;
  /// The last one with a trip; `earlier_` leads to those before it.
  std::unordered_map<trip_id, std::size_t> by_trip_;
  std::vector<std::size_t> earlier_;
  std::unordered_map<message_id, std::size_t> by_id_;
  /// When connections had nothing left to write, rising.
  std::unordered_map<connection_id, std::vector<std::int64_t>> written_;
};

/// Returns the channel to which a read message went, by its stored id.
channel_key channel_of(const read_trace& x);

} // namespace jindou::actors::inspection
