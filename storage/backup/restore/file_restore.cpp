#include "storage/backup/restore/file_restore.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_list.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/store_start.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// So many files share one sync.
constexpr std::size_t restored_files_per_sync = 2'000;

/// Collects copies in the temporary folder, which the node empties at its
/// start, and moves them to their keys in batches.
class incoming_files {
public:
  /// With `holds`, a file gets its key only if it still has a live hold.
  incoming_files(std::string dir, std::string name, live_holds* holds)
      : dir_(std::move(dir)), name_(std::move(name)), holds_(holds) {
    // nop
  }

  incoming_files(const incoming_files&) = delete;
  incoming_files& operator=(const incoming_files&) = delete;

  /// Removes the copies of a batch that an error has ended.
  ~incoming_files() {
    for (const auto& key : keys_)
      ::unlink(draft_path(key).c_str());
  }

  /// Returns false if the source is not the file that `x` describes.
  result<bool> add(const std::string& source, const listed_file& x) {
    const auto draft = draft_path(x.key);
    TRY(make_folders_for(draft));
    ::unlink(draft.c_str()); // of an interrupted restore
    const auto copied = copy_summed(
      source, draft, [](byte_span, std::uint64_t) { return result<void>{}; });
    if (!copied || copied->unreadable || copied->sum != x.sum)
      ::unlink(draft.c_str());
    TRY(copied);
    // Wrong permissions are no corruption, and the operator can correct them.
    if (const auto& why = copied->unreadable;
        why && why->what == fault::readonly)
      return *why;
    if (copied->unreadable || copied->sum != x.sum)
      return false;
    keys_.push_back(x.key);
    if (keys_.size() == restored_files_per_sync)
      TRY(move_in());
    return true;
  }

  /// True if the current batch has a copy of this file.
  bool has(const std::string& key) const {
    return std::ranges::find(keys_, key) != keys_.end();
  }

  result<restored_files> finish() {
    TRY(move_in());
    TRY(sync_file_system(dir_));
    return counts;
  }

  restored_files counts;

private:
  result<void> move_in() {
    TRY(sync_file_system(dir_));
    // The sweeper waits 15 seconds after a hold has ended. So it also deletes
    // a file whose hold ends between this read and the move.
    if (holds_ != nullptr)
      holds_->refresh();
    for (const auto& key : keys_)
      TRY(place(draft_path(key), key));
    keys_.clear();
    return {};
  }

  result<void> place(const std::string& draft, const std::string& key) {
    if (holds_ != nullptr) {
      const auto held = holds_->find(key);
      if (!held || !*held) {
        ::unlink(draft.c_str());
        return held ? result<void>{} : held.error();
      }
    }
    const auto path = dir_ + '/' + key;
    TRY(make_folders_for(path));
    ++(size_of_file(path) ? counts.replaced : counts.added);
    if (std::rename(draft.c_str(), path.c_str()) != 0)
      return system_error(errno, "rename " + draft);
    return {};
  }

  /// The name begins like that of an upload of this key. So a running node
  /// deletes the copy of a killed restore together with the file.
  std::string draft_path(std::string key) const {
    std::ranges::replace(key, '/', '-');
    return dir_ + "/.incoming/" + key + '_' + name_;
  }

  std::string dir_;
  std::string name_;
  live_holds* holds_;
  std::vector<std::string> keys_;
};

bool has_checksum(const std::string& path, const file_sum& wanted) {
  if (const auto size = size_of_file(path); !size || *size != wanted.bytes)
    return false;
  const auto sum = read_summed(path, {});
  return sum && *sum == wanted;
}

/// True if the backup has copied a truncated file, and `path` is whole.
bool is_better_than_backup(const std::string& path, const listed_file& x,
                           live_holds& holds) {
  const auto size = size_of_file(path);
  if (!size || *size <= x.sum.bytes)
    return false;
  const auto held = holds.find(x.key);
  return held && *held && (*held)->size == *size;
}

result<void> restore_held_file(const held_file& x, saved_copies& from,
                               const std::string& path, incoming_files& to) {
  auto copy = from.find(x.key, x.size);
  if (copy && has_checksum(path, copy->sum)) {
    ++to.counts.kept;
    return {};
  }
  const auto size = size_of_file(path);
  const auto is_lost
    = copy || x.is_lacking(size ? std::optional{*size} : std::nullopt);
  for (; copy; copy = from.find(x.key, x.size, copy->rank + 1)) {
    TRY(added, to.add(copy->path, {x.key, copy->sum}));
    if (added)
      return {};
  }
  if (is_lost)
    ++to.counts.corrupt;
  else if (size)
    ++to.counts.kept;
  return {};
}

} // namespace

result<restored_files> restore_offered_files(
  const std::string& files_dir,
  const std::function<result<void>(const file_taker&)>& offer) {
  TRY(make_folder(files_dir));
  incoming_files incoming{files_dir, "restored", nullptr};
  TRY(offer([&](const std::string& source, const listed_file& x) {
    if (incoming.has(x.key))
      return result<bool>{true};
    if (has_checksum(files_dir + '/' + x.key, x.sum)) {
      ++incoming.counts.kept;
      return result<bool>{true};
    }
    auto added = incoming.add(source, x);
    incoming.counts.corrupt += added && !*added ? 1 : 0;
    return added;
  }));
  return incoming.finish();
}

result<restored_files> restore_files(const std::string& backup_dir,
                                     const listed_files& all,
                                     const std::string& files_dir,
                                     const progress_fun& progress) {
  stored_holds holds{backup_dir};
  std::uint64_t bytes = 0;
  std::uint64_t better = 0;
  auto res = restore_offered_files(files_dir, [&](const file_taker& take) {
    return each_listed_file(
      backup_dir, all, [&](const listed_file& x) -> result<void> {
        bytes += x.sum.bytes;
        if (is_better_than_backup(files_dir + '/' + x.key, x, holds))
          ++better;
        else
          TRY(take(copy_files_path(backup_dir) + '/' + x.key, x));
        return progress(bytes, all.bytes) ? result<void>{} : cancelled_work();
      });
  });
  if (res)
    res->kept += better;
  return res;
}

result<restored_files> restore_held_files(saved_copies& from, live_holds& holds,
                                          const std::string& files_dir) {
  TRY(make_folder(files_dir));
  // No lock keeps a second run away.
  incoming_files incoming{files_dir, random_name(), &holds};
  for (auto held = holds.after("");; held = holds.after((*held)->key)) {
    TRY(held);
    if (!*held)
      return incoming.finish();
    const auto path = files_dir + '/' + (*held)->key;
    TRY(restore_held_file(**held, from, path, incoming));
  }
}

} // namespace jindou::storage
