#include "actors/services/admin_actions/action_file.hpp"

#include "actors/basics/log.hpp"
#include "messages/system/files.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace jindou::actors {

namespace {

/// A full list in which every byte is escaped has less than 3 MiB.
constexpr std::uintmax_t action_file_bytes_max = 4 << 20;

} // namespace

action_file::action_file(const std::string& folder)
    : path_(folder + "/admin-actions") {
  ::unlink(draft_of_file(path_).c_str());
  std::error_code error;
  const auto size = std::filesystem::file_size(path_, error);
  if (error == std::errc::no_such_file_or_directory)
    return;
  std::string text(std::min(size, action_file_bytes_max), '\0');
  std::ifstream{path_, std::ios::binary}.read(text.data(), std::ssize(text));
  corrupt_ = list_.decode(text) > 0;
  saved_ = list_;
  // `decode` also removes texts that must not stay on the disk.
  version_ += corrupt_ || list_.encode() != text ? 1 : 0;
  if (corrupt_)
    log().warn("[admin-actions-corrupt] a part of {} is corrupt or cannot be "
               "read. The node keeps {} admin actions and drops the rest.",
               path_, list_.all().size());
}

void action_file::add(const admin_action& x) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::lock_guard guard{mutex_};
  list_.add(x, static_cast<std::uint64_t>(now / std::chrono::milliseconds{1}));
  note_change();
}

std::vector<listed_action> action_file::list() const {
  const std::lock_guard guard{mutex_};
  return list_.all();
}

bool action_file::erase_user(const std::string& key) {
  const std::lock_guard guard{mutex_};
  if (list_.erase_user(key))
    note_change();
  // The file can still have actions that the list has dropped.
  const auto names_user = [&key](const listed_action& x) {
    return std::ranges::count(x.user_keys, key) > 0;
  };
  return !corrupt_ && std::ranges::none_of(saved_.all(), names_user)
         && std::ranges::none_of(attempted_.all(), names_user);
}

void action_file::note_change() {
  if (version_++ == saved_version_)
    on_unsaved();
}

std::uint64_t action_file::unsaved_changes() const {
  const std::lock_guard guard{mutex_};
  return version_ - saved_version_;
}

int action_file::save() {
  std::unique_lock lock{mutex_};
  const auto version = version_;
  if (version == saved_version_)
    return 0;
  attempted_ = list_;
  lock.unlock();
  if (const auto code = write(attempted_.encode()); code != 0)
    return code;
  lock.lock();
  saved_version_ = version;
  saved_ = std::exchange(attempted_, {});
  corrupt_ = false;
  return 0;
}

/// A crash or a full disk leaves the previous file as it was.
int action_file::write(const std::string& text) {
  const auto done = replace_file(path_, text);
  const auto failed_before = std::exchange(failing_, !done);
  if (done)
    return 0;
  if (!failed_before)
    log().warn("[admin-actions-not-saved] cannot write {}: {}. The node keeps "
               "the admin actions in memory and retries.",
               path_, done.error().message());
  return done.error().value();
}

} // namespace jindou::actors
