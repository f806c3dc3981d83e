#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <string>
#include <unordered_map>
#include <vector>

namespace jindou::actors::device_push {

/// Remembers for each registration its recent attempts, and the pause or the
/// rest that a provider has asked for. Times are those of the steady clock.
/// Pure.
class device_limits {
public:
  /// Beyond this number, the registration that was unused for the longest time
  /// is forgotten. These take about 20 MiB.
  static constexpr std::size_t devices_max = 100'000;

  bool is_resting(const std::string& device, std::int64_t now_ms) const;

  /// Returns the earliest time of the next attempt.
  std::int64_t free_from(const std::string& device) const;

  void note_attempt(const std::string& device, std::int64_t now_ms);

  /// A push that is due during a pause waits. During a rest, it is skipped.
  void pause_until(const std::string& device, std::int64_t until_ms);
  void rest_until(const std::string& device, std::int64_t until_ms);

  std::size_t size() const {
    return all_.size();
  }

private:
  struct entry {
    std::string device;
    /// The oldest is first.
    std::vector<std::int64_t> attempts_ms = {};
    std::int64_t pause_ms = 0;
    std::int64_t rest_ms = 0;
  };

  entry& touch(const std::string& device);
  void forget_unlimited(std::int64_t now_ms);

  /// The entry that was changed last is last.
  std::list<entry> all_;
  std::unordered_map<std::string_view, std::list<entry>::iterator> index_;
};

} // namespace jindou::actors::device_push
