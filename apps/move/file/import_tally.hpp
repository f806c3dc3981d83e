#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace jindou::moving {

/// Counts what the import of a file keeps and leaves out, and collects its bad
/// items. Its size does not grow with the file. Pure.
class import_tally {
public:
  void keep(std::string_view what, std::uint64_t count = 1);
  void leave_out(std::string_view what, std::uint64_t count = 1);
  /// Counts what an earlier run has written, and this one has not read back.
  void pass_over(std::string_view what);
  void reject(std::uint64_t line, std::string_view why);

  bool has_bad_items() const {
    return bad_items_ != 0;
  }

  /// Returns a line for each of the first bad items.
  std::string bad_items_text() const;

  std::string table() const;

private:
  using counts = std::map<std::string, std::uint64_t, std::less<>>;

  counts kept_;
  counts left_out_;
  counts passed_over_;
  std::multimap<std::uint64_t, std::string> first_bad_items_;
  std::uint64_t bad_items_ = 0;
};

} // namespace jindou::moving
