#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The number of files that the node serves from one folder of pages.
constexpr std::size_t page_files_max = 64;

/// Returns nothing if the file is missing, unreadable or larger than 4 MiB.
std::optional<std::string> page_file_bytes(const std::string& file);

/// Returns "" for a kind of file that no page has.
std::string_view page_content_type(std::string_view name);

/// One file of the demo page.
struct demo_file {
  std::string bytes;
  std::string_view content_type;
};

/// The demo page or the web console, read once. A request names a file of this
/// table or nothing, so no path of a request ever reaches the file system.
class demo_files {
public:
  /// Reads the files of known kinds in `folder`, without its subfolders;
  /// none if there is no such folder.
  /// Shape: at most 64 files of at most 4 MiB; others are left out.
  explicit demo_files(const std::string& folder);

  /// Returns the file for the path `ROOT` or `ROOT/NAME`, or null.
  const demo_file* find(std::string_view path,
                        std::string_view root = "/demo") const;

private:
  std::map<std::string, demo_file, std::less<>> files_;
};

} // namespace jindou::actors::http
