#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/wire/frame.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// Parsers of the requests that send messages, with the checks of WuKongIM v2.
/// Pure.
namespace jindou::actors::http {

/// A message of the business back end.
struct send_request {
  wire::header_flags flags;
  std::string from_uid;
  std::string channel_id;
  std::uint8_t channel_type = 0;
  std::string payload;
  std::string client_msg_no;
  std::uint32_t expire = 0;
  /// The bits of `wire::setting`.
  std::uint8_t setting = 0;
  /// The request names the device `____device`, to which no list applies.
  bool from_system_device = false;
  std::string topic;
  /// Receivers instead of a channel.
  std::vector<std::string> subscribers;
  /// The message follows the duplicate rule of clients.
  bool once = false;
  /// The message leaves the sender's read position alone.
  bool keep_unread = false;
  /// Identifies a retry in place of the payload's own checksum, unless it is 0.
  std::uint64_t sorted_checksum = 0;
  /// True for a stored one-to-one message without `from_uid`. No chat list has
  /// the chat with the system account, so nobody would find it.
  bool lacks_sender = false;
};

/// POST /message/send.
send_request parse_send(json_fields& x);

/// POST /message/sendbatch: a person message to each of `subscribers`.
send_request parse_send_batch(json_fields& x);

} // namespace jindou::actors::http
