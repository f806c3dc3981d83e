#include "actors/sessions/stored_token.hpp"

#include "messages/catalog/command.hpp"
#include "messages/wire/sha256.hpp"

#include <openssl/crypto.h>

namespace jindou::actors {

bool same_token(std::string_view given, std::string_view wanted) {
  const auto a = wire::sha256(as_bytes(given));
  const auto b = wire::sha256(as_bytes(wanted));
  return CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

result<device_level> check_stored_token(const user_view& user,
                                        std::string_view token) {
  // A logout stores an empty token.
  if (token.empty() || !user.asked_device
      || !same_token(token, user.asked_device->token))
    return errc::auth_failed;
  if ((user.channel_flags & command::channel_flags::ban) != 0)
    return errc::banned;
  return user.asked_device->level;
}

} // namespace jindou::actors
