#include "apps/node/wiring/files/file_remover.hpp"

#include "actors/chat/files/api/bucket_deletion.hpp"
#include "actors/chat/files/transfers/file_folder.hpp"
#include "apps/node/wiring/files/bucket_client.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/file_status.hpp"
#include "storage/plain_file.hpp"

#include <spdlog/spdlog.h>

#include <atomic>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <unistd.h>

namespace jindou::app {

namespace {

/// A deletion makes up to three requests, and a shutdown waits for them.
constexpr std::chrono::seconds deletion_request_time{3};

std::string disk_failure(const std::string& what, int code) {
  return what + ": " + std::generic_category().message(code);
}

result<void, std::string> remove_from_disk(const std::filesystem::path& dir,
                                           std::string_view key) {
  TRY(check_files_folder(dir));
  // This comes first, so that no running upload can publish the file later.
  if (const auto ec = actors::http::remove_drafts(dir, key))
    return disk_failure("cannot end an upload in " + dir.string(), ec.value());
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

actors::http::bucket_response
send_for_deletion(const actors::http::bucket_probe& x) {
  return send_to_bucket(x, deletion_request_time);
}

result<void, std::string>
remove_from_bucket(const option_sections::files& files, std::string_view key,
                   std::int64_t now_ms) {
  constexpr std::chrono::milliseconds warning_pause = std::chrono::days{1};
  static std::atomic<std::int64_t> next_warning_ms{0};
  TRY(done,
      actors::http::delete_from_bucket(files, key, now_ms, send_for_deletion));
  if (done == actors::http::deletion::hidden && now_ms >= next_warning_ms) {
    next_warning_ms = now_ms + warning_pause.count();
    spdlog::warn("[bucket-versioned] the response to a deletion has "
                 "x-amz-delete-marker: {}.",
                 actors::http::versioning_advice);
  }
  return {};
}

} // namespace

bool can_still_get_file(const option_values& options, std::string_view key,
                        std::int64_t now_ms) {
  return file_store_of(options.files) == file_store::bucket && is_file_key(key)
         && actors::http::is_missing_in_bucket(options.files, key, now_ms,
                                               send_for_deletion);
}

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
    return remove_from_bucket(options.files, key, now_ms);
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
