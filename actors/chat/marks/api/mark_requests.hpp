#pragma once

#include "actors/chat/marks/service/mark_effects.hpp"
#include "actors/http/api/json/json_body.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The requests for read and delivery marks. Pure.
namespace jindou::actors::http {

/// POST /message/readed, and the command `markRead`.
struct marks_request {
  static constexpr std::size_t marks_max = 100;

  std::string uid;
  std::vector<asked_mark> marks = {};
  /// False if the request names one chat without `channels`.
  bool is_list = false;
};

marks_request parse_marks(json_fields& x);

/// Parses the payload of a message from `uid` to the system account. It leaves
/// out the marks that cannot name a chat of the user.
/// Errors: `errc::unsupported` if it is not the command `markRead`, and
///         `errc::forbidden_payload` if its `param` is malformed.
result<std::vector<asked_mark>> parse_mark_command(std::string_view payload,
                                                   const std::string& uid);

/// POST /channel/receipts. Returns the stored id, or a foreign chat.
channel_key parse_receipts(json_fields& x);

} // namespace jindou::actors::http
