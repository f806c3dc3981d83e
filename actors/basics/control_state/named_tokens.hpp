#pragma once

#include "messages/basics/manager_token_prefix.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/raft/cache_validity.hpp"

#include <map>
#include <memory>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// This node's copy of the named access tokens for the HTTP API (manager
/// tokens). They are stored in the control group, which is the Raft group for
/// cluster-wide data. Only the SHA-256 digest of a token is kept. Tokens are
/// random, so the digest needs no salt. Thread-safe.
class named_tokens {
public:
  /// Each token is stored under a key that consists of this prefix and the name
  /// of the token.
  static constexpr std::string_view prefix = manager_token_prefix;

  /// The name of the token from `http.manager-token-file`. That token is not
  /// stored through Raft and cannot be removed, so an operator always keeps
  /// access.
  static constexpr std::string_view of_file = "file";

  explicit named_tokens(std::shared_ptr<const cache_validity> of);

  /// Returns the Raft command that sets the token for `name`. If `token` is
  /// empty, the command removes the token with that name.
  static command::any change(std::string_view name, std::string_view token);

  /// Updates the tokens after Raft has applied a change to the cluster-wide
  /// `key`. Keys without `prefix` are ignored.
  void follow(std::string_view key, const std::string& value);

  /// Forgets all tokens, before they are loaded again.
  void clear();

  /// True if this copy of the tokens is known to be up to date. That requires
  /// the read lease of the Raft group that stores the tokens. Without the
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
