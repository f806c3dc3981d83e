#include "actors/basics/control_state/named_tokens.hpp"

#include "messages/catalog/command.hpp"

#include <openssl/sha.h>

#include <mutex>
#include <utility>

namespace jindou::actors {

namespace {

std::string digest_of_token(std::string_view token) {
  std::string res(SHA256_DIGEST_LENGTH, '\0');
  SHA256(reinterpret_cast<const unsigned char*>(token.data()), token.size(),
         reinterpret_cast<unsigned char*>(res.data()));
  return res;
}

} // namespace

named_tokens::named_tokens(std::shared_ptr<const cache_validity> of)
    : validity_(std::move(of)) {
  // nop
}

command::any named_tokens::change(std::string_view name,
                                  std::string_view token) {
  return command::control_put{std::string{prefix}.append(name),
                              token.empty() ? "" : digest_of_token(token)};
}

void named_tokens::follow(std::string_view key, const std::string& value) {
  if (!key.starts_with(prefix))
    return;
  std::string name{key.substr(prefix.size())};
  std::lock_guard guard{mx_};
  if (value.empty())
    digests_.erase(name);
  else
    digests_[name] = value;
}

void named_tokens::clear() {
  std::lock_guard guard{mx_};
  digests_.clear();
}

bool named_tokens::current() const {
  return validity_->has_read_lease(0);
}

/// Finds a token by its SHA-256 digest. The comparison does not need to take
/// constant time, because its timing can reveal at most a digest, and a digest
/// gives no access.
std::string named_tokens::name_of(std::string_view token) const {
  auto given = digest_of_token(token);
  std::shared_lock guard{mx_};
  for (const auto& [name, digest] : digests_)
    if (digest == given)
      return name;
  return {};
}

std::vector<std::string> named_tokens::names() const {
  std::shared_lock guard{mx_};
  std::vector<std::string> res;
  res.reserve(digests_.size());
  for (const auto& x : digests_)
    res.push_back(x.first);
  return res;
}

} // namespace jindou::actors
