#pragma once

#include "apps/node/start/secret_file.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/options.hpp"
#include "messages/peers/member_profile.hpp"

#include <memory>
#include <string>
#include <vector>

namespace jindou::actors::device_push {
class push_setup;
} // namespace jindou::actors::device_push

namespace jindou::app {

/// Returns the providers that the options turn on.
std::vector<push_provider> push_providers_in(const option_values& x);

secret_file web_key_file(const option_values& x);

/// Returns a new key for that file, or "" if the random number generator fails.
std::string random_web_key();

/// Returns the key in an existing file as one line, whatever its format is. In
/// this form, members pass it to each other.
result<std::string, start_error> read_web_key(const secret_file& x);

/// What the HTTP calls and the other members learn of this node's push
/// providers. Only the main thread uses this class.
class push_offer {
public:
  /// Creates the key of Web Push if its file is missing.
  /// Shape: call it before anything else reads that file.
  result<void, start_error> open(const option_values& x);

  /// Warns if the file no longer has that key. Another key invalidates all
  /// subscriptions, so only a restart applies it.
  void compare_key_file(const option_values& x) const;

  /// Adds the fingerprint of the key to the entry of its option in `to`.
  void describe(member_profile& to) const;

  std::shared_ptr<const actors::device_push::push_setup> shared() const {
    return setup_;
  }

private:
  std::shared_ptr<const actors::device_push::push_setup> setup_;
  std::string fingerprint_;
};

} // namespace jindou::app
