#include "storage/backup/base/folders/file_backup.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_list.hpp"

#include <algorithm>
#include <filesystem>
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

/// A file that `files.dir` has, or that has a live hold.
struct wanted_file {
  const std::string& key;
  /// Null without a live hold.
  const held_file* hold = nullptr;
  /// Its size in `files.dir`.
  std::optional<std::uint64_t> size = {};
  /// Its first copy in an earlier backup.
  std::optional<saved_copy> old = {};

  bool has_size_of_old() const {
    return old && size == old->sum.bytes;
  }

  /// An operator deletes a corrupt file from the newest backup, to have it
  /// copied again. The older backups have links to the corrupt bytes.
  bool links_to_old() const {
    return old && old->allows_links && (old->rank == 0 || !has_size_of_old());
  }
};

/// Walks twice through the files: to measure the new ones, and to save them.
class file_saver {
public:
  file_saver(const file_backup_plan& plan, const progress_fun& progress)
      : plan_(plan),
        progress_(progress),
        earlier_(plan.earlier),
        list_(plan.to) {
    // nop
  }

  result<saved_files> run() {
    // The node keeps its folder for uploads there, so it is never empty.
    if (std::error_code code;
        !plan_.earlier.empty()
        && (std::filesystem::is_empty(plan_.from, code) || code))
      note_lack({fault::not_found, 0, 0,
                 plan_.from + " is missing or empty. Is its disk mounted?"});
    TRY(walk(&file_saver::measure));
    if (folder_bytes_ != 0 && !has_space_for(folder_bytes_))
      return no_space_for(folder_bytes_ + new_bytes_);
    if (new_bytes_ != 0 && !has_space_for(folder_bytes_ + new_bytes_))
      stop_copying(folder_bytes_ + new_bytes_);
    TRY(walk(&file_saver::save));
    TRY(listed, list_.finish());
    if (listed.count != 0)
      TRY(sync_file_system(plan_.to));
    listed.is_partial = lack_.has_value();
    listed.missing = dated_missing_files();
    return saved_files{listed, copies_ ? 0 : left_bytes(), lack_};
  }

  bool is_cancelled() const {
    return cancelled_;
  }

  std::uint64_t new_bytes() const {
    return new_bytes_;
  }

private:
  using step = result<void> (file_saver::*)(const wanted_file&);

  /// Visits the keys of the folder and those of the holds, in their order.
  result<void> walk(step f) {
    folder_.clear();
    auto held = held_after("");
    const auto visit_held_up_to = [&](const std::string* last) {
      result<void> res;
      for (; res && held && (last == nullptr || held->key <= *last);
           held = held_after(held->key))
        res = visit(f, {held->key, &*held});
      return res;
    };
    TRY(each_stored_key(
      plan_.from,
      [&](const std::string& key) {
        const auto res = visit_held_up_to(&key);
        return !res || visited_ == key ? res : visit(f, {key});
      },
      [this](const error& x) { note_lack(x); }));
    return visit_held_up_to(nullptr);
  }

  /// Without the holds, the backup is partial. So the earlier one stays.
  std::optional<held_file> held_after(const std::string& key) {
    visited_ = key;
    auto res = plan_.holds.after(key);
    if (res)
      return *std::move(res);
    note_lack(res.error());
    return std::nullopt;
  }

  result<void> visit(step f, wanted_file x) {
    TRY(report());
    if (const auto size = size_of_file(source_of(x)))
      x.size = *size;
    else
      note_unreadable(size.error());
    if (!x.size && x.hold == nullptr)
      return {};
    x.old = earlier_.find(x.key, x.hold == nullptr ? 0 : x.hold->size);
    return (this->*f)(x);
  }

  result<void> measure(const wanted_file& x) {
    if (!x.size && !x.old)
      return {};
    folder_bytes_ += backup_entry_bytes;
    if (enters_folder(x.key))
      folder_bytes_ += backup_block_bytes;
    if (!x.links_to_old())
      new_bytes_ += in_whole_blocks(x.old ? x.old->sum.bytes : *x.size);
    return {};
  }

  result<void> save(const wanted_file& x) {
    if (!x.old)
      return save_first_copy(x,
                             x.hold != nullptr && x.hold->is_lacking(x.size));
    if (x.has_size_of_old()) {
      TRY(is_saved, save_again(x));
      if (is_saved)
        return {};
    }
    TRY(is_taken, take_from_earlier(x));
    if (!is_taken)
      return save_first_copy(x, x.hold != nullptr);
    missing_.saved += x.hold == nullptr ? 0 : 1;
    return {};
  }

  /// A damaged copy is better than none.
  result<void> save_first_copy(const wanted_file& x, bool is_lost) {
    missing_.lost += is_lost ? 1 : 0;
    TRY(x.size ? copy(source_of(x), x.key, std::nullopt) : result<bool>{true});
    return {};
  }

  /// Returns false if the file in `files.dir` differs from its earlier copy.
  result<bool> save_again(const wanted_file& x) {
    if (x.links_to_old()) {
      if (x.hold != nullptr && !is_unchanged(x))
        return false;
      TRY(linked, link(*x.old, x.key));
      if (linked)
        return true;
    }
    return copy(source_of(x), x.key, x.old->sum);
  }

  /// Nothing may write to a file after its upload. So this reads only one that
  /// is newer than its copy, as after a restore, and only once.
  bool is_unchanged(const wanted_file& x) {
    namespace fs = std::filesystem;
    std::error_code code;
    const auto written = fs::last_write_time(source_of(x), code);
    if (written <= fs::last_write_time(x.old->path, code))
      return true;
    const auto sum = read_summed(
      source_of(x), [this](byte_span, std::uint64_t) { return report(); });
    if (!sum || *sum != x.old->sum)
      return false;
    fs::last_write_time(x.old->path, written, code);
    return true;
  }

  /// Returns false if no earlier backup has a sound copy.
  result<bool> take_from_earlier(const wanted_file& x) {
    for (auto old = x.old; old;
         old = earlier_.find(x.key, old->sum.bytes, old->rank + 1)) {
      TRY(linked, link(*old, x.key));
      if (linked)
        return true;
      TRY(copied, copy(old->path, x.key, old->sum));
      if (copied)
        return true;
    }
    return false;
  }

  /// Returns false on a file system without hard links, for example.
  result<bool> link(const saved_copy& old, const std::string& key) {
    TRY(target, make_target(key));
    if (!old.allows_links || ::link(old.path.c_str(), target.c_str()) != 0)
      return false;
    return add_to_list({key, old.sum});
  }

  /// Returns false if the source is unreadable, or its checksum is not `known`.
  /// A lack of space only makes the backup partial.
  result<bool> copy(const std::string& source, const std::string& key,
                    const std::optional<file_sum>& known) {
    // Other programs use the disk too, and a link can fail.
    if (const auto size = size_of_file(source);
        size && copies_ && !has_space_for(*size))
      stop_copying(std::max(*size, left_bytes()));
    if (!copies_)
      return true;
    TRY(target, make_target(key));
    TRY(copied,
        copy_summed(source, target,
                    [this](byte_span some, std::uint64_t) -> result<void> {
                      copied_bytes_ += in_whole_blocks(some.size());
                      TRY(report());
                      return pace(some.size());
                    }));
    if (const auto& why = copied.unreadable)
      note_unreadable(*why);
    else if (!known || copied.sum == *known)
      return add_to_list({key, copied.sum});
    ::unlink(target.c_str());
    return false;
  }

  result<bool> add_to_list(const listed_file& x) {
    TRY(list_.add(x));
    return result<bool>{true};
  }

  /// Creates the folders for a file of the new backup, and returns its path.
  result<std::string> make_target(const std::string& key) {
    auto res = copy_files_path(plan_.to) + '/' + key;
    if (enters_folder(key))
      TRY(make_folders_for(res));
    TRY(pace(backup_block_bytes));
    return res;
  }

  std::string source_of(const wanted_file& x) const {
    return plan_.from + '/' + x.key;
  }

  /// An operator may delete files at any time.
  void note_unreadable(const error& why) {
    if (why.what != fault::not_found)
      note_lack(why);
  }

  missing_files dated_missing_files() const {
    const auto before = plan_.earlier.empty()
                          ? missing_files{}
                          : plan_.earlier.front().manifest.files.missing;
    auto res = missing_;
    if (res.lost != 0)
      res.lost_at = res.lost > before.lost
                      ? plan_.now_ms
                      : std::min(before.lost_at, plan_.now_ms);
    return res;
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
    if (free_bytes() < plan_.free_min + bytes && plan_.make_space)
      plan_.make_space(plan_.free_min + bytes);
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
  saved_copies earlier_;
  file_list_writer list_;
  std::string folder_;
  /// The last key with a hold that the walk has visited.
  std::string visited_;
  missing_files missing_;
  std::uint64_t folder_bytes_ = 0;
  std::uint64_t new_bytes_ = 0;
  std::uint64_t copied_bytes_ = 0;
  std::uint64_t unsynced_bytes_ = 0;
  std::optional<error> lack_;
  bool copies_ = true;
  bool cancelled_ = false;
};

} // namespace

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
