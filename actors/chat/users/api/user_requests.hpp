#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"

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
};

/// POST /user/token.
user_token_request parse_user_token(json_fields& x);

/// Whose devices are logged out.
struct device_quit_request {
  std::string uid;
  /// No value stands for all flags.
  std::optional<std::uint8_t> device_flag;
};

/// POST /user/device_quit: the flag -1 stands for all flags.
device_quit_request parse_device_quit(json_fields& x);

} // namespace jindou::actors::http
