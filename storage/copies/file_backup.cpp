#include "storage/copies/file_backup.hpp"

#include "storage/copies/file_list.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace jindou::storage {

namespace {

/// A file takes whole blocks, and each folder takes at least one.
constexpr std::uint64_t backup_block_bytes = 4'096;

/// A file's line in the list, and its entry in a folder.
constexpr std::uint64_t backup_entry_bytes = 256;

/// One large sync at the end would delay the commits of the log writer.
constexpr std::uint64_t unsynced_backup_bytes_max = 16 << 20;

std::uint64_t in_whole_blocks(std::uint64_t bytes) {
  return (bytes + backup_block_bytes - 1) / backup_block_bytes
         * backup_block_bytes;
}

std::string_view folder_of_key(std::string_view key) {
  return key.substr(0, key.rfind('/'));
}

/// Walks twice through the files: to measure the new ones, and to save them.
class file_saver {
public:
  file_saver(const file_backup_plan& plan, const progress_fun& progress)
      : plan_(plan), progress_(progress), list_(plan.to) {
    // nop
  }

  result<saved_files> run() {
    // The node keeps its folder for uploads there, so it is never empty.
    if (std::error_code code;
        !plan_.previous.empty()
        && (std::filesystem::is_empty(plan_.from, code) || code))
      return error{fault::not_found, 0, 0,
                   plan_.from + " is missing or empty. Is its disk mounted?"};
    if (auto done = walk(&file_saver::measure); !done)
      return done.error();
    if (folder_bytes_ != 0 && !has_space_for(folder_bytes_))
      return no_space_for(folder_bytes_ + new_bytes_);
    if (new_bytes_ != 0 && !has_space_for(folder_bytes_ + new_bytes_))
      stop_copying(folder_bytes_ + new_bytes_);
    if (auto done = walk(&file_saver::save); !done)
      return done.error();
    auto listed = list_.finish();
    if (!listed)
      return listed.error();
    if (listed->count != 0)
      if (auto done = sync_file_system(plan_.to); !done)
        return done.error();
    listed->is_partial = lack_.has_value();
    return saved_files{*listed, copies_ ? 0 : left_bytes(), lack_};
  }

  bool is_cancelled() const {
    return cancelled_;
  }

  std::uint64_t new_bytes() const {
    return new_bytes_;
  }

private:
  /// It gets a key, and its checksum if the previous backup has the file.
  using step = result<void> (file_saver::*)(const std::string&,
                                            const std::optional<file_sum>&);

  result<void> walk(step f) {
    std::optional<file_list_reader> previous;
    if (!plan_.previous.empty())
      previous.emplace(plan_.previous);
    folder_.clear();
    return each_stored_key(
      plan_.from,
      [&](const std::string& key) {
        if (auto done = report(); !done)
          return done;
        return (this->*f)(key, previous ? previous->find(key) : std::nullopt);
      },
      [this](const error& x) { note_lack(x); });
  }

  result<void> measure(const std::string& key,
                       const std::optional<file_sum>& known) {
    folder_bytes_ += backup_entry_bytes;
    if (enters_folder(key))
      folder_bytes_ += backup_block_bytes;
    if (!known)
      if (const auto size = size_of_file(plan_.from + '/' + key))
        new_bytes_ += in_whole_blocks(*size);
    return {};
  }

  result<void> save(const std::string& key,
                    const std::optional<file_sum>& known) {
    if (!known && !copies_)
      return {};
    const auto target = copy_files_path(plan_.to) + '/' + key;
    if (enters_folder(key))
      if (auto done = make_folders_for(target); !done)
        return done;
    if (auto done = pace(backup_block_bytes); !done)
      return done;
    if (known && link(key, *known, target))
      return list_.add({key, *known});
    return copy(key, target);
  }

  /// It fails on a file system without hard links, for example.
  bool link(const std::string& key, const file_sum& known,
            const std::string& target) const {
    const auto old = copy_files_path(plan_.previous) + '/' + key;
    const auto size = size_of_file(old);
    return size && *size == known.bytes
           && ::link(old.c_str(), target.c_str()) == 0;
  }

  result<void> copy(const std::string& key, const std::string& target) {
    const auto source = plan_.from + '/' + key;
    const auto size = size_of_file(source);
    if (!size)
      return skip(size.error());
    // Other programs use the disk too, and a link can fail.
    if (copies_ && !has_space_for(*size))
      stop_copying(std::max(*size, left_bytes()));
    if (!copies_)
      return {};
    const auto copied
      = copy_summed(source, target, [this](byte_span some, std::uint64_t) {
          copied_bytes_ += in_whole_blocks(some.size());
          auto done = report();
          return done ? pace(some.size()) : done;
        });
    if (!copied)
      return copied.error();
    if (const auto& why = copied->unreadable)
      return skip(*why);
    return list_.add({key, copied->sum});
  }

  /// An operator may delete files at any time.
  result<void> skip(const error& why) {
    if (why.what != fault::not_found)
      note_lack(why);
    return {};
  }

  bool enters_folder(const std::string& key) {
    if (folder_of_key(key) == folder_)
      return false;
    folder_ = folder_of_key(key);
    return true;
  }

  result<void> report() {
    cancelled_ = !progress_(copied_bytes_, copied_bytes_ + left_bytes());
    return cancelled_ ? cancelled_work() : result<void>{};
  }

  result<void> pace(std::uint64_t bytes) {
    unsynced_bytes_ += bytes;
    if (unsynced_bytes_ < unsynced_backup_bytes_max)
      return {};
    unsynced_bytes_ = 0;
    return sync_file_system(plan_.to);
  }

  std::uint64_t left_bytes() const {
    return new_bytes_ - std::min(new_bytes_, copied_bytes_);
  }

  /// After an error, it is the highest number.
  std::uint64_t free_bytes() const {
    std::error_code ignored;
    return std::filesystem::space(plan_.to, ignored).available;
  }

  bool has_space_for(std::uint64_t bytes) const {
    return free_bytes() >= plan_.free_min + bytes;
  }

  error no_space_for(std::uint64_t bytes) const {
    return {fault::full, 0, 0,
            "the new files need " + std::to_string((bytes >> 20) + 1)
              + " MiB, the disk has " + std::to_string(free_bytes() >> 20)
              + " MiB, and " + std::to_string(plan_.free_min >> 20)
              + " MiB stay free"};
  }

  void stop_copying(std::uint64_t needed_bytes) {
    copies_ = false;
    note_lack(no_space_for(needed_bytes));
  }

  void note_lack(const error& why) {
    if (!lack_)
      lack_ = why;
  }

  const file_backup_plan& plan_;
  const progress_fun& progress_;
  file_list_writer list_;
  std::string folder_;
  std::uint64_t folder_bytes_ = 0;
  std::uint64_t new_bytes_ = 0;
  std::uint64_t copied_bytes_ = 0;
  std::uint64_t unsynced_bytes_ = 0;
  std::optional<error> lack_;
  bool copies_ = true;
  bool cancelled_ = false;
};

/// Another user could have put anything under a key.
bool can_link_from(const std::string& dir, const struct stat& target) {
  struct stat x{};
  return ::lstat(dir.c_str(), &x) == 0 && S_ISDIR(x.st_mode)
         && x.st_uid == ::geteuid() && x.st_dev == target.st_dev;
}

} // namespace

std::string previous_backup_of(const std::string& dir,
                               const std::vector<std::string>& parents,
                               std::uint64_t now_ms) {
  struct stat target{};
  if (::stat(dir.c_str(), &target) != 0)
    return {};
  std::vector<std::pair<copy_manifest, std::string>> found;
  const auto consider = [&](const std::string& path) {
    if (!can_link_from(path, target))
      return;
    if (const auto x = read_manifest(path);
        x && x->files.count != 0 && x->made <= now_ms)
      found.emplace_back(*x, path);
  };
  for (const auto& parent : parents) {
    std::error_code code;
    for (std::filesystem::directory_iterator i{parent, code};
         !code && i != end(i); i.increment(code))
      consider(i->path());
  }
  std::ranges::sort(found, std::greater{},
                    [](const auto& x) { return x.first.made; });
  for (const auto& [manifest, path] : found)
    if (verify_file_list(path, manifest.files))
      return path;
  return {};
}

result<saved_files> back_up_files(const file_backup_plan& plan,
                                  const progress_fun& progress) {
  file_saver saver{plan, progress};
  auto res = saver.run();
  if (res || saver.is_cancelled())
    return res;
  drop_copied_files(plan.to);
  return saved_files{{.is_partial = true}, saver.new_bytes(), res.error()};
}

} // namespace jindou::storage
