#pragma once

#include "actors/basics/http_client/url.hpp"
#include "actors/basics/net/tls_context.hpp"
#include "actors/sessions/jwt/keys.hpp"
#include "configs/src/config_error.hpp"
#include "messages/options.hpp"

#include <optional>
#include <string>
#include <vector>

namespace jindou::app {

/// What the options of `[jwt]` name. A member is empty if its option is.
struct jwt_files {
  /// If one of these two has a value, it replaces the keys that are in use.
  std::optional<actors::jwt::key_list> secrets;
  std::optional<actors::jwt::key_list> public_keys;
  std::optional<actors::outbound::url> key_set_url;
  /// The CA certificates for that URL, if it uses TLS.
  actors::tls_context_ptr trust;
  /// The last problem. The other members have what could be read.
  std::optional<configs::config_error> error;
};

/// Reads and checks all files. One bad file does not hide the others, so that a
/// reload can always remove a key.
jwt_files read_jwt_files(const option_sections::jwt& x);

/// Returns a warning for each secret in the file `path` that seems to be
/// followed by a comment. Such a line stays one secret, because a passphrase
/// can look the same. A warning never quotes the file.
std::vector<std::string> jwt_secret_warnings(const std::string& path);

} // namespace jindou::app
