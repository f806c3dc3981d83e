#pragma once

#include "messages/basics/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// Remembers today's uploads to the disk that have an address but no file, so
/// that a user can get their bytes back. An upload that it forgets stays
/// counted. Any thread may use it.
class unfinished_uploads {
public:
  /// A user's smallest upload makes room for a larger one.
  static constexpr std::size_t per_user_max = 64;

  /// They take about 16 MiB.
  static constexpr std::size_t total_max = 50'000;

  struct upload {
    std::string key;
    /// It has its stored id.
    channel_key channel = {};
    std::uint64_t size = 0;
    /// The day on which it was counted. Units: days since 1970.
    std::uint64_t day = 0;
    /// When its address expires. Units: ms since 1970.
    std::int64_t expires_ms = 0;
  };

  /// Forgets all uploads of other days.
  void add(upload x);

  /// Notes a further address for a known upload.
  void renew(const std::string& key, std::int64_t expires_ms);

  /// Each `begin` of a transfer needs one `end`.
  void begin(const std::string& key);
  void end(const std::string& key, bool is_stored);

  /// Returns the uploads that were interrupted, or have not begun in time.
  /// `prefix` is the `files_prefix_of` a user.
  std::vector<upload> abandoned(std::string_view prefix,
                                std::int64_t now_ms) const;

  /// Forgets an upload, unless it is running. Returns true if it has done so.
  bool remove(const std::string& key);

private:
  struct entry {
    upload what;
    unsigned running = 0;
    bool was_interrupted = false;
  };

  mutable std::mutex mutex_;
  std::map<std::string, entry, std::less<>> all_;
};

} // namespace jindou::actors::http
