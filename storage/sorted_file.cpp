#include "storage/sorted_file.hpp"

#include <utility>

namespace jindou::storage {

template <class T>
bool sorted_file::succeeds(const result<T>& x) {
  if (!x && !error_)
    error_ = x.error();
  return !error_;
}

/// SQLite makes a temporary file for an empty path. The cache of 112 MiB is set
/// in pages, after their size.
sorted_file::sorted_file() {
  auto opened = connection::open({.create = true});
  if (!succeeds(opened))
    return;
  db_ = *std::move(opened);
  if (!succeeds(db_.run("PRAGMA page_size=16384;PRAGMA journal_mode=OFF;PRAGMA "
                        "secure_delete=OFF;"
                        "PRAGMA cell_size_check=OFF;PRAGMA temp_store=FILE;"
                        "PRAGMA cache_size=7168;"
                        "CREATE TABLE entry(key BLOB PRIMARY KEY, value BLOB) "
                        "WITHOUT ROWID;BEGIN")))
    return;
  add_ = {db_, "INSERT INTO entry VALUES(?, ?)"};
  find_ = {db_, "SELECT value FROM entry WHERE key = ?"};
}

bool sorted_file::add(std::string_view key, std::string_view value) {
  if (error_)
    return true;
  const auto done = add_.bind(as_bytes(key), as_bytes(value)).run();
  constexpr auto sqlite_duplicate_key = 1'555;
  if (!done && done.error().sqlite_code == sqlite_duplicate_key)
    return false;
  succeeds(done);
  return true;
}

std::optional<std::string> sorted_file::find(std::string_view key) {
  std::optional<std::string> res;
  if (!error_)
    succeeds(
      find_.bind(as_bytes(key)).each([&] { res = as_text(find_.blob(0)); }));
  return res;
}

void sorted_file::each(std::string_view prefix, const visitor& visit) {
  if (error_)
    return;
  if (open_scans_ == scans_.size())
    scans_.emplace_back(db_, "SELECT key, value FROM entry "
                             "WHERE key >= ? AND key < ? ORDER BY key");
  auto& scan = scans_[open_scans_++];
  const auto end = std::string{prefix} + '\xff';
  succeeds(scan.bind(as_bytes(prefix), as_bytes(end)).each([&] {
    visit(as_text(scan.blob(0)), as_text(scan.blob(1)));
  }));
  --open_scans_;
}

} // namespace jindou::storage
