#include "apps/node/files/file_remover.hpp"

#include "actors/http/api/files/bucket_deletion.hpp"
#include "apps/node/files/bucket_client.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/files/file_status.hpp"
#include "storage/plain_file.hpp"

#include <cerrno>
#include <filesystem>
#include <system_error>
#include <unistd.h>

namespace jindou::app {

namespace {

/// A deletion makes two requests, and a shutdown waits for them.
constexpr std::chrono::seconds deletion_request_time{3};

std::string disk_failure(const std::string& what, int code) {
  return what + ": " + std::generic_category().message(code);
}

result<void, std::string> remove_from_disk(const std::filesystem::path& dir,
                                           std::string_view key) {
  if (auto there = check_files_folder(dir); !there)
    return there;
  if (::unlink((dir / key).c_str()) != 0 && errno != ENOENT)
    return disk_failure("cannot delete a file in " + dir.string(), errno);
  // An earlier attempt may have failed before its sync, so a missing file needs
  // one too. The first folder that remains has the change.
  auto folder = std::filesystem::path{key}.parent_path();
  while (!folder.empty()
         && (::rmdir((dir / folder).c_str()) == 0 || errno == ENOENT))
    folder = folder.parent_path();
  if (!storage::sync_folder(dir / folder))
    return "cannot sync a folder in " + dir.string();
  return {};
}

} // namespace

result<void, std::string> remove_file(const option_values& options,
                                      std::string_view key,
                                      std::int64_t now_ms) {
  // The key becomes a path, and can come from a corrupt store.
  if (!is_file_key(key))
    return std::string{"the key is malformed"};
  switch (file_store_of(options.files)) {
  case file_store::disk:
    return remove_from_disk(files_folder_of(options), key);
  case file_store::bucket:
    return actors::http::delete_from_bucket(
      options.files, key, now_ms,
      [](const auto& x) { return send_to_bucket(x, deletion_request_time); });
  case file_store::none:
    break;
  }
  return std::string{"files.dir and files.bucket-url are empty"};
}

result<void, std::string> check_files_folder(const std::string& dir) {
  // A node keeps its folder for running uploads there. So an empty `dir` is the
  // mount point of a missing disk, on which the files still exist.
  std::error_code why;
  if (std::filesystem::is_empty(dir, why))
    return "files.dir (" + dir + ") is empty. Check that its disk is mounted";
  if (why)
    return disk_failure("cannot read files.dir (" + dir + ')', why.value());
  return {};
}

} // namespace jindou::app
