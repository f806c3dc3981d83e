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

/// The manager tokens of the control group, as far as it is applied here. Only
/// their SHA-256 is kept: they are random, so it needs no salt. Any thread.
class named_tokens {
public:
  /// Of their names among the values of the control group.
  static constexpr std::string_view prefix = "manager token ";

  /// What the token of `http.manager-token-file` is called, which is none of
  /// them: it cannot be removed, so nobody locks himself out.
  static constexpr std::string_view of_file = "file";

  explicit named_tokens(std::shared_ptr<const cache_validity> of);

  /// The command that gives a name its token; an empty one takes it away.
  static command::any change(std::string_view name, std::string_view token);

  /// Takes a value of the control group, whatever it is about.
  void follow(std::string_view key, const std::string& value);

  /// False while one may have been removed without this node knowing.
  bool current() const;

  /// Empty: it is none of them.
  std::string name_of(std::string_view token) const;

  /// Sorted.
  std::vector<std::string> names() const;

private:
  std::shared_ptr<const cache_validity> validity_;
  mutable std::shared_mutex mx_;
  std::map<std::string, std::string> digests_; // by name
};

} // namespace jindou::actors
