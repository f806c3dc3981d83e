#pragma once

#include "apps/node/wiring/files/upload_notes.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/files/file_page.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

/// Finds out which uploads reach the bucket, because clients send them past the
/// node. It notes a file as awaited only after it has seen that the bucket
/// lacks it. Any thread may use it.
class bucket_uploads {
public:
  using clock = std::chrono::steady_clock;
  using lookup_fun
    = std::function<result<stored_file, std::string>(const std::string& key)>;

  /// They take about 12 MiB. A further upload counts as arrived.
  static constexpr std::size_t count_max = 50'000;

  /// A call of `look` begins no request after this time.
  static constexpr std::chrono::seconds look_time{1};

  bucket_uploads(std::shared_ptr<upload_notes> notes, lookup_fun lookup,
                 std::function<clock::time_point()> now = clock::now);

  void add(const std::string& key, std::uint64_t bytes);

  /// Call it after the deletion of the file.
  void forget(const std::string& key);

  /// It does not block.
  bool is_empty() const;

  /// Looks for the new files, and for the others whenever their age has
  /// doubled. The last call of a node looks for all. It blocks.
  void look(bool is_last);

private:
  struct upload {
    std::uint64_t bytes = 0;
    clock::time_point announced;
    clock::time_point next_look;
  };

  /// Returns the keys with the newest first.
  std::vector<std::string> due_keys(clock::time_point until) const;
  void note(const std::string& key, const stored_file& found);

  std::shared_ptr<upload_notes> notes_;
  lookup_fun lookup_;
  std::function<clock::time_point()> now_;
  mutable std::mutex mutex_;
  std::map<std::string, upload> all_;
};

} // namespace jindou::app
