#include "actors/http/server/public/public_paths.hpp"

#include "actors/chat/files/transfers/transfer_address.hpp"
#include "messages/chat/files/file_keys.hpp"

namespace jindou::actors::http {

namespace {

bool is_at_or_below(std::string_view path, std::string_view folder) {
  return path.starts_with(folder)
         && (path.size() == folder.size() || path[folder.size()] == '/');
}

bool is_start_path(std::string_view path) {
  return path.empty() || path == public_start_path || path == "/demo";
}

/// Shape: `path` has no prefix.
std::string_view without_client_folder(std::string_view path) {
  constexpr std::string_view folder = "/client";
  if (is_start_path(path))
    return public_start_path;
  if (!is_at_or_below(path, folder))
    return path;
  const auto rest = path.substr(folder.size());
  const auto is_outside_api = is_start_path(rest) || is_socket_path(rest)
                              || rest.starts_with(public_page_path);
  return is_outside_api ? path : rest;
}

/// The start does not count. With the prefix /demo, its redirect would never
/// end behind a proxy that removes the prefix. Nor does /v3 count, because with
/// that prefix it is the start.
bool names_something(std::string_view path, const path_test& exists) {
  if (path.starts_with(transfer_path))
    return is_file_key(path.substr(transfer_path.size()));
  return (is_socket_path(path) && path.starts_with(public_socket_path))
         || (path != public_start_path && exists(path));
}

} // namespace

bool is_socket_path(std::string_view path) {
  return path == public_socket_path || path == "/socket/v3" || path == "/v3";
}

std::string_view inner_path_of(std::string_view path, std::string_view prefix,
                               const path_test& exists) {
  const auto if_removed = without_client_folder(path);
  if (prefix.empty() || !is_at_or_below(path, prefix))
    return if_removed;
  const auto if_kept = without_client_folder(path.substr(prefix.size()));
  return !names_something(if_kept, exists)
             && names_something(if_removed, exists)
           ? if_removed
           : if_kept;
}

} // namespace jindou::actors::http
