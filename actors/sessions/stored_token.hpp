#pragma once

#include "messages/basics/result.hpp"
#include "messages/catalog/command.hpp"
#include "messages/pools/user.hpp"
#include "messages/pools/views.hpp"

#include <string>
#include <string_view>

namespace jindou::actors {

/// Compares two secrets. Its duration shows neither where they differ nor how
/// long the wanted one is.
bool same_token(std::string_view given, std::string_view wanted);

/// Returns what the store keeps of a device token.
std::string hash_of_token(std::string_view token);

/// Returns the command that stores a shared token or a device token.
command::any token_command(const std::string& uid, const set_token& x);

/// The owner of a valid stored token.
struct token_holder {
  device_level level = device_level::slave;
  /// It is empty for a shared token.
  std::string device_id = {};
};

/// Checks the token of an HTTP request, which names no device id. So it can be
/// the shared token or any device token. `user` was read for the device flag of
/// the request. Pure.
/// Errors: `errc::auth_failed`, or `errc::banned` if the token is right.
result<token_holder> check_stored_token(const user_view& user,
                                        std::string_view token);

/// Checks the token of a CONNECT, for whose device flag and device id `user`
/// was read. Returns the level of the device. Pure.
/// Errors: the same.
result<device_level> check_login_token(const user_view& user,
                                       std::string_view device_id,
                                       std::string_view token);

/// True if a visitor has no token, and so needs none.
bool is_open_visitor(const user_view& user);

/// True if a visitor may log in. A visitor chooses the device flag, so the
/// tokens of all flags count. Pure.
/// Shape: `user` was read for the device id, and `with_tokens`.
bool admits_visitor(const user_view& user, std::string_view device_id,
                    std::string_view token);

} // namespace jindou::actors
