#pragma once

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

/// A *fact* is one value that an import writes, such as the name of a user or
/// whether that user is in a group. The record of the earlier runs tells a
/// change in the file from a change on the node. It has only hashes.
namespace jindou::moving {

/// Returns 0 only for "", which is the value of a fact that does not hold.
std::uint64_t hash_of_value(std::string_view x);

std::uint64_t fact_key(std::initializer_list<std::string_view> parts);

/// A fact at the end of a run. The two hashes differ if the node has the value
/// in another form, such as the key of a file for its address.
struct fact {
  std::uint64_t key = 0;
  std::uint64_t in_file = 0;
  std::uint64_t on_node = 0;

  bool operator==(const fact&) const = default;
};

enum class merge_step : std::uint8_t {
  /// The node has the value of the file.
  none,
  write,
  /// The node has another value, which is its own change.
  yield,
  /// The file is as in the last run, and the node's value is unknown.
  pass_over,
};

/// Decides about a fact with these hashes now. Pure.
merge_step step_of(const fact& last, std::uint64_t in_file,
                   std::optional<std::uint64_t> on_node);

/// A file of facts, of which the last one with a key counts. It needs 24 bytes
/// of memory for each. Without `open`, it is empty and stores nothing.
class import_record {
public:
  /// Reads the file, or creates it with its folder.
  void open(const std::filesystem::path& path);

  /// Returns a fact of an earlier run.
  std::optional<fact> find(std::uint64_t key) const;

  void put(const fact& x);

  /// After this, the facts outlast the process.
  void flush();

  std::error_code first_error() const {
    return error_;
  }

private:
  void note_error_if(bool failed);

  /// Sorted by their keys.
  std::vector<fact> earlier_;
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_{nullptr, std::fclose};
  std::error_code error_;
};

} // namespace jindou::moving
