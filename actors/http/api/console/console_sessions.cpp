#include "actors/http/api/console/console_sessions.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

void console_sessions::add(console_session x) {
  const auto same_role = [&x](const auto& y) { return y.role == x.role; };
  const auto count = std::count_if(all_.begin(), all_.end(), same_role);
  if (static_cast<std::size_t>(count) >= per_role_max)
    all_.erase(std::find_if(all_.begin(), all_.end(), same_role));
  all_.push_back(std::move(x));
}

const console_session* console_sessions::find(std::string_view id,
                                              std::int64_t now_ms) const {
  for (const auto& x : all_)
    if (now_ms < x.ends_ms && same_random_id(id, x.id))
      return &x;
  return nullptr;
}

void console_sessions::remove(std::string_view id) {
  std::erase_if(all_, [id](const auto& x) { return same_random_id(id, x.id); });
}

bool same_random_id(std::string_view given, std::string_view wanted) {
  return !given.empty() && given.size() == wanted.size()
         && CRYPTO_memcmp(given.data(), wanted.data(), given.size()) == 0;
}

} // namespace jindou::actors::http
