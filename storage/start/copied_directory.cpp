#include "storage/start/copied_directory.hpp"

#include "messages/basics/try.hpp"

#include <chrono>
#include <fcntl.h>
#include <sstream>
#include <sys/stat.h>

namespace jindou::storage {

namespace {

/// The row `location` of the table `store_meta`.
struct stored_location {
  std::string data_uuid;
  std::string directory;
  std::uint64_t copied_ms = 0;
};

/// The birth time comes first, because some file systems give an inode another
/// number at each mount. The device is no part of it for the same reason.
std::string identity_of_directory(const std::string& path) {
  struct statx x{};
  if (::statx(AT_FDCWD, path.c_str(), 0, STATX_BTIME | STATX_INO, &x) != 0)
    return "unknown";
  if ((x.stx_mask & STATX_BTIME) == 0 || x.stx_btime.tv_sec == 0)
    return "inode-" + std::to_string(x.stx_ino);
  return "born-" + std::to_string(x.stx_btime.tv_sec) + '.'
         + std::to_string(x.stx_btime.tv_nsec);
}

result<stored_location> read_location(connection& db) {
  stored_location res;
  statement row{db, "SELECT value FROM store_meta WHERE name = 'location'"};
  TRY(row.each([&] {
    std::istringstream{std::string{row.text(0)}} >> res.data_uuid
      >> res.directory >> res.copied_ms;
  }));
  return res;
}

} // namespace

result<void> note_location(connection& db, const std::string& data_dir,
                           const std::string& data_uuid) {
  TRY(stored, read_location(db));
  const auto here = identity_of_directory(data_dir);
  const auto is_same_store = stored.data_uuid == data_uuid;
  if (is_same_store && stored.directory == here)
    return {};
  const auto now = std::chrono::floor<std::chrono::milliseconds>(
    std::chrono::system_clock::now().time_since_epoch());
  const auto text = data_uuid + ' ' + here + ' '
                    + std::to_string(is_same_store ? now.count() : 0);
  return statement{db, "REPLACE INTO store_meta VALUES ('location', ?)"}
    .bind(std::string_view{text})
    .run();
}

result<std::uint64_t> read_copied_ms(connection& db) {
  TRY(stored, read_location(db));
  return stored.copied_ms;
}

} // namespace jindou::storage
