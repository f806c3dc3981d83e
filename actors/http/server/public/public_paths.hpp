#pragma once

#include <functional>
#include <string_view>

/// The paths of the public port, which is the port of the client API with
/// `node.public-url`. Pure.
namespace jindou::actors::http {

constexpr std::string_view public_socket_path = "/socket";
constexpr std::string_view public_page_path = "/demo/";
constexpr std::string_view public_setup_path = "/demo/setup";
/// It redirects to the chat page.
constexpr std::string_view public_start_path = "/";

/// True if a WebSocket is served at this path, which has no prefix.
bool is_socket_path(std::string_view path);

/// True if the path is that of a call, a script or a file of a page.
using path_test = std::function<bool(std::string_view)>;

/// Returns the path of a request without `prefix`, and without the optional
/// /client before a path of the client API. It decodes nothing.
///
/// A proxy can keep the prefix or remove it, and a prefix such as /user is also
/// the start of paths. So the reading that names something wins.
/// Shape: `prefix` is empty, or a path without a final slash.
std::string_view inner_path_of(std::string_view path, std::string_view prefix,
                               const path_test& exists);

} // namespace jindou::actors::http
