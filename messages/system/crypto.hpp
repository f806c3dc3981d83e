#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace jindou {

/// Writes bytes that nobody can predict. It ends the process if the machine has
/// none, so that no caller can go on with a weak secret.
void fill_with_random(std::span<std::byte> to);

std::string random_bytes(std::size_t count);

/// Returns `count` random bytes as twice as many small hexadecimal digits.
std::string random_hex(std::size_t count);

/// Returns the HMAC with SHA-256, or "" if OpenSSL fails.
std::string hmac_sha256(std::string_view secret, std::string_view text);

/// HKDF with SHA-256 (RFC 5869). Returns a key of `size` bytes, or "" if
/// `secret` is empty or OpenSSL fails.
std::string derived_key(std::string_view secret, std::string_view salt,
                        std::string_view label, std::size_t size);

} // namespace jindou
