#pragma once

#include "storage/backup/offsite/errors.hpp"

#include <string>
#include <string_view>

namespace jindou::storage::offsite {

/// An X25519 identity of age. The public key is as secret as the other one,
/// because it is enough to forge an object.
struct age_key {
  std::string secret;
  std::string public_key;
};

result<age_key> new_age_key();

/// Returns the content of a key file.
std::string key_file_text(const age_key& x);

/// Parses a key file, also one of `age-keygen`. No error quotes the file.
result<age_key> parse_key_file(std::string_view saved);

} // namespace jindou::storage::offsite
