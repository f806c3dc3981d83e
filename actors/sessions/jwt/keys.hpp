#pragma once

#include "actors/sessions/jwt/algorithm.hpp"
#include "messages/basics/result.hpp"

#include <openssl/types.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The keys that verify tokens. OpenSSL does all cryptography. Pure.
namespace jindou::actors::jwt {

/// A token without a `kid` is tried with every key, so their number is limited.
constexpr std::size_t keys_max = 100;
constexpr std::size_t key_text_bytes_max = 256 << 10;
constexpr std::size_t secret_bytes_min = 32;

/// A secret or a public key. It has exactly one family of algorithms, so a
/// public key can never serve as a secret.
struct key {
  key_family family = key_family::secret;
  /// The `kid`, or empty.
  std::string id = {};
  /// The secret, or the public key in DER.
  std::string material = {};
  /// Null for a secret.
  std::shared_ptr<EVP_PKEY> public_key = {};
  /// The only algorithm of the key, if its key set names one.
  const algorithm* only_for = nullptr;

  bool operator==(const key& x) const {
    return family == x.family && id == x.id && material == x.material
           && only_for == x.only_for;
  }

  bool is_for(const algorithm& x) const;

  /// Returns false if the key is not for the algorithm.
  bool verifies(const algorithm& with, std::string_view text,
                std::string_view signature) const;
};

using key_list = std::vector<key>;

/// Parses one secret per line. It skips empty lines and the white space around
/// a secret.
/// Errors: a description of the problem, which never quotes `text`.
result<key_list, std::string> parse_secrets(std::string_view text);

/// Returns the valid secrets of a text that `parse_secrets` rejects, so that a
/// reload ends a secret that was commented out. Returns no value if the text
/// has neither a valid secret nor a comment.
std::optional<key_list> remaining_secrets(std::string_view text);

/// Parses a JSON Web Key Set (RFC 7517). It skips keys that it cannot use,
/// because providers also publish keys for other algorithms and purposes.
/// Errors: as for `parse_secrets`. A set without a usable key is no error,
/// because it withdraws the earlier keys.
result<key_list, std::string> parse_key_set(std::string_view text);

/// Parses a key set, or public keys and certificates in PEM. Of a certificate,
/// only the key counts.
/// Errors: as for `parse_key_set`. A private key is an error.
result<key_list, std::string> parse_key_file(std::string_view text);

/// Returns a hash of the keys, whatever their order is. It tells no more about
/// a secret than a token does.
std::uint64_t digest_of(const key_list& x);

/// Describes a parsed set that is empty or too large. Returns "" for others.
std::string problem_of_key_set(const key_list& x);

} // namespace jindou::actors::jwt
