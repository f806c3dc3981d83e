#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/wire/reason.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// Parsers of the requests about users, with the checks of WuKongIM v2. Pure.
namespace jindou::actors::http {

struct user_token_request {
  std::string uid;
  std::string token;
  std::uint8_t device_flag = 0;
  device_level level = device_level::slave;
  /// Also remove the push registrations that have `device_flag`.
  bool end_push = false;
  /// It is empty for the shared token of the flag.
  std::string device_id;
};

/// POST /user/token.
user_token_request parse_user_token(json_fields& x);

/// Whose devices are logged out.
struct device_quit_request {
  std::string uid;
  /// No value stands for all flags.
  std::optional<std::uint8_t> device_flag;
  /// At most one of these is set. It limits the logout to a device or a
  /// session.
  std::string device_id;
  std::uint64_t session_id = 0;
  /// The code and the text of the DISCONNECT.
  wire::reason why = wire::reason::connect_kick;
  std::string reason;
};

/// POST /user/device_quit: the flag -1 stands for all flags.
device_quit_request parse_device_quit(json_fields& x);

} // namespace jindou::actors::http
