#pragma once

#include "messages/limits.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <forward_list>
#include <memory>
#include <string>

/// A plain struct for each section of `messages/options.def`, and the words in
/// which that file gives defaults.
namespace jindou::option_sections {

using namespace std::chrono_literals;
using duration = std::chrono::nanoseconds;

constexpr std::int64_t kib = 1'024;
constexpr std::int64_t mib = 1'024 * kib;
constexpr std::int64_t gib = 1'024 * mib;

#define JINDOU_OPTION(type, member, by_default, ...) type member = by_default;
#define JINDOU_SECTION(type, name, sentence, members)                          \
  struct type {                                                                \
    members bool operator==(const type&) const = default;                      \
  };
#include "messages/options.def"
#undef JINDOU_SECTION
#undef JINDOU_OPTION

} // namespace jindou::option_sections

namespace jindou {

/// A value for every option, such as `x.gateway.tcp_addr`; at first its
/// default.
struct option_values {
#define JINDOU_SECTION(member, ...) option_sections::member member;
#include "messages/options.def"
#undef JINDOU_SECTION

  bool operator==(const option_values&) const = default;
};

/// The options in force, shared by all copies of this handle. A reader on any
/// thread pays one atomic load: `config->rates.user_burst`. That is safe
/// without a lock or a count since no snapshot changes, or goes before the last
/// handle: each configuration that an operator has ever loaded keeps its 1.5
/// KiB.
class shared_options {
public:
  /// The defaults.
  shared_options();
  explicit shared_options(const option_values& first);

  const option_values* operator->() const {
    return snapshots_->current.load(std::memory_order_acquire);
  }

  /// One snapshot, for values that must fit each other.
  const option_values& operator*() const {
    return *operator->();
  }

  /// Puts other values in force. One thread at a time.
  void replace(const option_values& fresh);

private:
  struct snapshots {
    std::atomic<const option_values*> current{nullptr};
    std::forward_list<option_values> all;
  };

  std::shared_ptr<snapshots> snapshots_;
};

/// A time of the options in whole milliseconds.
constexpr std::int64_t whole_ms(std::chrono::nanoseconds x) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(x).count();
}

} // namespace jindou
