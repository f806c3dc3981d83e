#pragma once

#include "actors/chat/push/service/push_work.hpp"

#include <atomic>

namespace jindou::actors::device_push {

/// The result of an attempt.
enum class push_result : std::uint8_t {
  sent,
  /// The provider no longer knows the device.
  removed,
  rested,
  retried,
  dropped,
};

/// The names in the metrics and the shell, in the order of `push_result`.
constexpr std::array<std::string_view, 5> push_result_names{
  "sent", "removed", "rested", "retried", "dropped"};

/// The numbers for the metrics and the alert. One thread writes them, and any
/// thread may read them. Times are those of the steady clock.
class push_stats {
public:
  /// A series of failures ends after a gap of this length.
  static constexpr std::int64_t failure_gap_ms = 300'000;

  void add(push_provider of, push_result x, std::int64_t now_ms);

  /// Says whom a failed attempt concerns. `uid` is empty for all users.
  void add_failure(push_provider of, std::string_view uid, std::int64_t now_ms);

  /// The metrics count an observer as `not_member`, which is a released label.
  void add(skip_cause x, std::uint64_t n = 1) {
    if (x == skip_cause::observer)
      x = skip_cause::not_member;
    skipped_[static_cast<std::size_t>(x)] += n;
  }

  std::uint64_t count(push_provider of, push_result x) const {
    return at(of).results[static_cast<std::size_t>(x)];
  }

  std::uint64_t count(skip_cause x) const {
    return skipped_[static_cast<std::size_t>(x)];
  }

  /// Returns for how long all attempts of a provider have failed, or 0.
  std::int64_t failing_ms(push_provider of, std::int64_t now_ms) const {
    return at(of).failures.length_ms(now_ms);
  }

  /// The same, but 0 if the devices of one user explain the failures.
  std::int64_t service_failing_ms(push_provider of, std::int64_t now_ms) const {
    return at(of).service_failures.length_ms(now_ms);
  }

  /// For how long the oldest due push has waited for its check, and for a
  /// request to each provider.
  std::atomic<std::int64_t> check_late_ms{0};
  std::array<std::atomic<std::int64_t>, push_provider_names.size()> late_ms{};
  /// `late_ms` without the pushes of the user who has waited longest.
  decltype(late_ms) service_late_ms{};
  /// The memory of all pushes that wait.
  std::atomic<std::size_t> waiting_bytes{0};
  /// The memory of `shown_pushes`.
  std::atomic<std::size_t> remembered_bytes{0};
  /// The updates that were accepted.
  std::atomic<std::uint64_t> badges{0}, replacements{0};

private:
  struct failure_series {
    void add(std::int64_t now_ms);
    std::int64_t length_ms(std::int64_t now_ms) const;

    /// The first and the last failure, or -1.
    std::atomic<std::int64_t> first_ms{-1}, last_ms{-1};
  };

  struct provider {
    std::array<std::atomic<std::uint64_t>, push_result_names.size()> results{};
    failure_series failures;
    /// Those that concern all, or another user than the failure before.
    failure_series service_failures;
    /// The user of the last failure, and its time. Only the writer uses them.
    std::string failed_uid;
    std::int64_t failed_ms = 0;
  };

  const provider& at(push_provider x) const {
    return providers_[static_cast<std::size_t>(x)];
  }

  std::array<provider, push_provider_names.size()> providers_;
  std::array<std::atomic<std::uint64_t>, skip_cause_names.size()> skipped_{};
};

} // namespace jindou::actors::device_push
