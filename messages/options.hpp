#pragma once

#include "messages/limits.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <forward_list>
#include <memory>
#include <string>

/// Defines one plain struct for each section of `messages/options.def`, and the
/// units that this file uses in default values. `cmake/declarations.cmake`
/// makes the copy without help texts.
namespace jindou::option_sections {

using namespace std::chrono_literals;
using duration = std::chrono::nanoseconds;

constexpr std::int64_t kib = 1'024;
constexpr std::int64_t mib = 1'024 * kib;
constexpr std::int64_t gib = 1'024 * mib;

#define JINDOU_OPTION(type, member, by_default) type member = by_default;
#define JINDOU_SECTION(type, members)                                          \
  struct type {                                                                \
    members bool operator==(const type&) const = default;                      \
  };
#include "messages/options_without_help.def"
#undef JINDOU_SECTION
#undef JINDOU_OPTION

} // namespace jindou::option_sections

namespace jindou {

/// Holds a value for every option, such as `x.gateway.tcp_addr`. Each value
/// starts as the option's default.
struct option_values {
#define JINDOU_SECTION(member, ...) option_sections::member member;
#include "messages/options_without_help.def"
#undef JINDOU_SECTION

  /// True if `files.delete-url` is not set, and so is `files.bucket-url`.
  bool has_default_delete_url = false;

  bool operator==(const option_values&) const = default;
};

/// True if users can log in with a JWT.
inline bool uses_jwt(const option_values& x) {
  return !x.jwt.secret_file.empty() || !x.jwt.jwks_file.empty()
         || !x.jwt.jwks_url.empty();
}

/// True if a listener uses the certificate in `gateway.tls-cert-file`.
inline bool uses_gateway_certificate(const option_values& x) {
  return !x.gateway.tls_addr.empty() || !x.gateway.wss_addr.empty()
         || (x.client_api.tls_on && !x.client_api.addr.empty());
}

/// True if members see no messages from before their membership.
inline bool is_since_join(const option_values& x) {
  return x.client_api.history == "since-join";
}

/// Returns the directory of the secrets of the shell and of the chat page.
inline const std::string& secret_dir_of(const option_values& x) {
  return x.inspection.secret_dir.empty() ? x.node.data_dir
                                         : x.inspection.secret_dir;
}

/// A handle to the current options. All copies of the handle see the same
/// values. A read such as `config->rates.user_burst` costs one atomic load and
/// is safe on any thread. It needs no lock or reference count, because
/// snapshots are immutable and are freed only with the last handle. As a
/// result, each distinct configuration that was ever loaded keeps 1.5 KiB of
/// memory.
class shared_options {
public:
  /// Creates a handle with the default value of every option.
  shared_options();
  explicit shared_options(const option_values& first);

  const option_values* operator->() const {
    return snapshots_->current.load(std::memory_order_acquire);
  }

  /// Returns the current snapshot. Use it to read several values that must be
  /// consistent with each other.
  const option_values& operator*() const {
    return *operator->();
  }

  /// Makes `fresh` the current options. Only one thread may call this at a
  /// time.
  void replace(const option_values& fresh);

private:
  struct snapshots {
    std::atomic<const option_values*> current{nullptr};
    std::forward_list<option_values> all;
  };

  std::shared_ptr<snapshots> snapshots_;
};

/// Converts a duration to whole milliseconds and drops the remainder.
constexpr std::int64_t whole_ms(std::chrono::nanoseconds x) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(x).count();
}

} // namespace jindou
