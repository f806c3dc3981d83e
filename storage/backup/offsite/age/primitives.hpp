#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct evp_md_ctx_st;

/// The algorithms of OpenSSL that age needs. Keys have 32 bytes. A function
/// that returns a key returns "" after a failure, and for such a key.
namespace jindou::storage::offsite {

constexpr std::size_t age_key_bytes = 32;
constexpr std::size_t aead_tag_bytes = 16;

std::string x25519_public_key(std::string_view secret);
std::string x25519_shared_key(std::string_view secret, std::string_view peer);

/// ChaCha20-Poly1305 with a nonce of 12 bytes. It appends to `out`.
bool aead_seal(std::string_view key, std::string_view nonce,
               std::string_view plain, std::string& out);

std::optional<std::string>
aead_open(std::string_view key, std::string_view nonce, std::string_view text);

/// The SHA-256 of a text that grows.
class running_hash {
public:
  running_hash();

  void add(std::string_view more);

  /// Returns the hash of the text so far, as hexadecimal digits.
  std::string hex() const;

private:
  std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st*)> state_;
};

/// Returns the SHA-256 of `text`, as hexadecimal digits.
std::string content_hash(std::string_view text);

} // namespace jindou::storage::offsite
