#pragma once

#include "messages/log/command_parts.hpp"
#include "messages/raft/cache_validity.hpp"

#include <map>
#include <memory>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// The named manager tokens that the control group stores, as far as this node
/// has applied its log. Only the SHA-256 digest of a token is kept. Tokens are
/// random, so the digest needs no salt. Thread-safe.
class named_tokens {
public:
  /// The control group stores each token under a key that consists of this
  /// prefix and the name of the token.
  static constexpr std::string_view prefix = "manager token ";

  /// The name of the token from `http.manager-token-file`. That token is not
  /// stored in the control group and cannot be removed, so an operator always
  /// keeps access.
  static constexpr std::string_view of_file = "file";

  explicit named_tokens(std::shared_ptr<const cache_validity> of);

  /// Returns the command that sets the token for `name`. If `token` is empty,
  /// the command removes the name.
  static command::any change(std::string_view name, std::string_view token);

  /// Updates the tokens from a key and value that the control group has
  /// applied. Keys without `prefix` are ignored.
  void follow(std::string_view key, const std::string& value);

  /// True if this node holds the read lease of the control group. Without the
  /// lease, the node may have missed the removal of a token.
  bool current() const;

  /// Returns the name of `token`, or an empty string if the token is unknown.
  std::string name_of(std::string_view token) const;

  /// Returns the names of all tokens in sorted order.
  std::vector<std::string> names() const;

private:
  std::shared_ptr<const cache_validity> validity_;
  mutable std::shared_mutex mx_;
  // Maps the name of each token to its digest.
  std::map<std::string, std::string> digests_;
};

} // namespace jindou::actors
