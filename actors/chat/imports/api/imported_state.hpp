#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/catalog/command.hpp"
#include "messages/pools/views.hpp"

#include <span>
#include <string>
#include <vector>

/// The request and the response of POST /import/state, with which an importer
/// reads back what this node has stored. Pure.
namespace jindou::actors::http {

/// A user to read, with the devices that the caller expects. The response says
/// only which of them differ, so that no token leaves the node.
struct expected_user {
  std::string uid;
  std::vector<command::device_put> devices;
};

struct imported_state_request {
  std::vector<expected_user> users;
  std::vector<channel_key> channels;
  std::vector<channel_key> histories;
  /// The users who may have been erased.
  std::vector<std::string> uids;
};

imported_state_request parse_imported_state(json_fields& x);

/// Parses the body of POST /import/devices.
std::vector<command::device_put> parse_imported_devices(json_fields& x);

/// Renders the state of one user.
/// Shape: `views` has one element per expected device, or one if there is no
/// device. The first contains the tokens of all devices.
std::string user_state_json(const expected_user& user,
                            std::span<const user_view> views,
                            std::span<const conversation_view> chats,
                            std::span<const conversation_view> commands);

/// Renders the flags that are set and the lists that are not empty.
std::string channel_state_json(const channel_view& x);

std::string history_state_json(const channel_end& x);

} // namespace jindou::actors::http
