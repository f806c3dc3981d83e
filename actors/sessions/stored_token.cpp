#include "actors/sessions/stored_token.hpp"

#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <openssl/crypto.h>

#include <algorithm>

namespace jindou::actors {

namespace {

bool has_device_token(const user_view& user, std::string_view device_id) {
  return std::ranges::count(user.device_tokens, device_id,
                            &keyed::device_token_row::device_id)
         != 0;
}

/// An empty `device_id` matches each device. The time of the comparison shows
/// only where two hashes differ, which does not help to guess a token.
result<token_holder> check_device_token(const user_view& user,
                                        std::string_view device_id,
                                        std::string_view token) {
  if (user.device_tokens.empty())
    return errc::auth_failed;
  const auto hash = hash_of_token(token);
  for (const auto& x : user.device_tokens)
    if (x.token_hash == hash && (device_id.empty() || x.device_id == device_id))
      return token_holder{x.level, x.device_id};
  return errc::auth_failed;
}

result<token_holder> check_shared_token(const user_view& user,
                                        std::string_view token) {
  // A logout stores an empty token.
  if (token.empty() || user.is_revoked_device || !user.asked_device
      || !same_token(token, user.asked_device->token))
    return errc::auth_failed;
  return token_holder{user.asked_device->level};
}

bool is_banned_holder(const user_view& user) {
  return (user.channel_flags & command::channel_flags::ban) != 0;
}

} // namespace

bool same_token(std::string_view given, std::string_view wanted) {
  const auto a = wire::sha256(as_bytes(given));
  const auto b = wire::sha256(as_bytes(wanted));
  return CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

std::string hash_of_token(std::string_view token) {
  return hex_of(wire::sha256(as_bytes(token)));
}

command::any token_command(const std::string& uid, const set_token& x) {
  if (x.device_id.empty())
    return command::device_put{uid, x.device_flag, x.level, x.token};
  return command::device_token_put{uid, x.device_flag, x.device_id, x.level,
                                   hash_of_token(x.token)};
}

result<token_holder> check_stored_token(const user_view& user,
                                        std::string_view token) {
  auto res = check_shared_token(user, token);
  if (!res)
    res = check_device_token(user, {}, token);
  if (res && is_banned_holder(user))
    return errc::banned;
  return res;
}

result<device_level> check_login_token(const user_view& user,
                                       std::string_view device_id,
                                       std::string_view token) {
  const auto res = has_device_token(user, device_id)
                     ? check_device_token(user, device_id, token)
                     : check_shared_token(user, token);
  if (!res)
    return res.error();
  if (is_banned_holder(user))
    return errc::banned;
  return res->level;
}

bool is_open_visitor(const user_view& user) {
  return user.tokens.empty() && user.device_tokens.empty();
}

bool admits_visitor(const user_view& user, std::string_view device_id,
                    std::string_view token) {
  if (has_device_token(user, device_id))
    return static_cast<bool>(check_device_token(user, device_id, token));
  if (user.is_revoked_device)
    return false;
  // It compares with all, so that the time does not tell which one it is.
  auto found = is_open_visitor(user);
  for (const auto& x : user.tokens)
    found |= same_token(token, x);
  return found;
}

} // namespace jindou::actors
