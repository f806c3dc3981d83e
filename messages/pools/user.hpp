#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/reply.hpp"
#include "messages/pools/delivery.hpp"
#include "messages/pools/event.hpp"
#include "messages/pools/session.hpp"
#include "messages/raft/write_deadline.hpp"
#include "messages/wire/frame.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// What a USER accepts: batches of events, each from one session or none.
namespace jindou {

/// A client asks to log in (event Connect). The session waits for
/// `establish` or `refuse`.
struct connect_request {
  wire::connect_frame frame;
  bool json_rpc = false;
  /// See `session_identity::v3_forms`.
  bool v3_forms = false;
};

/// A session subscribes to a channel, or no longer (events Sub and Unsub).
struct sub_request {
  wire::sub_frame frame;
  /// For `session::take_request`; 0 for clients that speak frames.
  std::uint32_t number = 0;
};

/// The socket of the batch's session is gone (event ConnClose).
struct session_closed {};

/// Writes the device record and, for a master device, ends the sessions of
/// that flag, unless the token is empty (event SetToken; POST /user/token).
struct set_token {
  std::uint8_t device_flag = 0;
  device_level level = device_level::slave;
  /// Empty: nobody can log in with that flag until it has another one.
  std::string token;
  /// A value says that the record is written.
  reply_ptr<void> answer;
  write_deadline deadline = no_write_deadline;
  /// If it is not empty, this is a device token, and that device stays online.
  std::string device_id = {};
};

/// Ends the sessions that are there, whether or not a device record belongs to
/// them (a ban, and POST /user/device_quit).
struct end_sessions {
  /// Nothing: those of all flags.
  std::optional<std::uint8_t> device_flag;
  /// With `unknown`, only the sessions with a JWT end, without a DISCONNECT.
  wire::reason why = wire::reason::connect_kick;
  /// A value says that they have been told.
  reply_ptr<void> answer;
  /// The text of the DISCONNECT.
  std::string text = {};
  /// If it is not empty, only this device's sessions on this node end.
  std::string device_id = {};
};

/// Counts an edit like a SEND toward the rate limits of the user and of the
/// client's IP address.
/// Errors: `errc::rate_limited`.
struct charge_send {
  std::string address;
  reply_ptr<void> answer;
};

/// Anything that waits in the queue of one user.
using user_event
  = std::variant<connect_request, wire::send_frame, wire::recvack_frame,
                 wire::ping_frame, sub_request, session_closed, set_token,
                 end_sessions, charge_send>;

/// Events of one uid in the order in which they came; one read makes one
/// batch.
struct user_batch {
  std::string uid;
  /// Null for events that come from no socket.
  session_ptr from;
  /// What the views of the frames point into.
  shared_bytes bytes;
  std::vector<user_event> events;
};

/// Names what the shell shows of a batch that waits: its first event.
inline event_type event_of(const user_batch& x) {
  // In the order of `user_event`; sessions are ended as by a new token.
  constexpr std::array kinds{
    event_type::connect,   event_type::on_send,   event_type::recv_ack,
    event_type::ping,      event_type::sub,       event_type::conn_close,
    event_type::set_token, event_type::set_token, event_type::on_send};
  static_assert(kinds.size() == std::variant_size_v<user_event>);
  return x.events.empty() ? event_type{} : kinds[x.events.front().index()];
}

using user_delivery = delivery<user_batch>;
using user_delivery_ptr = delivery_ptr<user_batch>;

} // namespace jindou
