#pragma once

#include <cstdint>
#include <span>
#include <string_view>

/// The calls of the client API. Each is a route of the manager API, which a
/// user may call with some of its fields. The node also derives the OpenAPI
/// description of the client API from this table.
namespace jindou::actors::http {

/// A field that a client may send.
struct client_field {
  std::string_view name;
  /// The largest number, the most bytes of a string or the most elements of an
  /// array. With 0, only the limit of the handler applies.
  std::int64_t most = 0;
};

/// What the node checks before the handler runs.
enum class client_access : std::uint8_t {
  /// No channel is checked. The handler uses only the user's own data, or it
  /// applies the read rule to each channel itself.
  own_data,
  /// The user must be allowed to read `channel_id` and `channel_type`.
  named_channel,
  /// The same, unless the request leaves one of the two fields empty.
  optional_channel,
};

struct client_call {
  std::string_view path;
  client_access access = client_access::named_channel;
  /// The field that the node sets to the uid of the token. It may be empty.
  std::string_view user_field;
  std::span<const client_field> fields;
  /// Further JSON members that the node adds to the body.
  std::string_view fixed = {};
  /// The path in the manager API, if it is another one.
  std::string_view manager_path = {};

  std::string_view route_path() const {
    return manager_path.empty() ? path : manager_path;
  }
};

std::span<const client_call> client_calls();

/// Returns null if the client API has no such call.
const client_call* find_client_call(std::string_view path);

} // namespace jindou::actors::http
