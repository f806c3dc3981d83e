#pragma once

#include "messages/basics/result.hpp"

#include <openssl/types.h>

#include <memory>
#include <string>
#include <string_view>

namespace jindou::actors::device_push::providers {

/// True if `bytes` are the 65 bytes of an uncompressed point on P-256.
bool is_p256_point(std::string_view bytes);

/// A private key of P-256 or RSA. OpenSSL does all cryptography. Copies share
/// the key, and any thread can use it.
class signing_key {
public:
  /// Returns the text of a new P-256 key: its 32 bytes in base64url, as other
  /// Web Push libraries write it. Returns "" if OpenSSL fails.
  static std::string create_p256_text();

  /// Returns a new P-256 key.
  static std::optional<signing_key> create_p256();

  /// Parses a P-256 key. `text` is PEM, or 32 bytes in base64url, base64 or
  /// hex, or a JSON object that has one of these in `privateKey`, or a JWK.
  /// Errors: a description of the problem, which never quotes `text`.
  static result<signing_key, std::string> parse_p256(std::string_view text);

  /// Parses an RSA key in PEM.
  /// Errors: as for `parse_p256`.
  static result<signing_key, std::string> parse_rsa(std::string_view text);

  /// The 65 bytes of the public point. It is empty for RSA.
  const std::string& point() const {
    return point_;
  }

  /// Returns the public point in base64url, which clients get as `web_key`.
  std::string public_text() const;

  /// Returns the secret of a P-256 key in the form of `create_p256_text`.
  std::string private_text() const;

  /// Returns 16 hex digits of a hash of the public point.
  std::string fingerprint() const;

  /// Returns a JWT with the JSON texts `header` and `claims`, signed with ES256
  /// or RS256. Returns "" if OpenSSL fails.
  std::string sign_jwt(std::string_view header, std::string_view claims) const;

  /// Returns the ECDH secret with the point `peer`, or "" for an invalid point.
  std::string shared_secret(std::string_view peer) const;

  /// True if both have the same key.
  bool operator==(const signing_key& x) const;

private:
  explicit signing_key(std::shared_ptr<EVP_PKEY> key);

  std::shared_ptr<EVP_PKEY> key_;
  std::string point_;
};

} // namespace jindou::actors::device_push::providers
