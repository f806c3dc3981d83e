#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/push/push_tables.hpp"

#include <string>

/// Parses the requests for push registrations. No error quotes a token. Pure.
namespace jindou::actors::http {

/// POST /push/register. The row lacks its time.
struct register_request {
  push_registration row;
  /// If false, the flag of the caller applies.
  bool has_device_flag = false;
  /// Only the manager can name it.
  std::string device_id = {};
};

register_request parse_push_register(json_fields& x);

/// POST /push/unregister.
struct unregister_request {
  std::string uid;
  std::string id;
};

unregister_request parse_push_unregister(json_fields& x);

} // namespace jindou::actors::http
