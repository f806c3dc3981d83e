#include "storage/copies/file_restore.hpp"

#include "storage/copies/file_list.hpp"
#include "storage/plain_file.hpp"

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
  explicit incoming_files(std::string dir) : dir_(std::move(dir)) {
    // nop
  }

  /// Returns false if the source is not the file that `x` describes.
  result<bool> add(const std::string& source, const listed_file& x) {
    const auto draft = draft_path(keys_.size());
    if (auto done = make_folders_for(draft); !done)
      return done.error();
    ::unlink(draft.c_str()); // of an interrupted restore
    const auto copied = copy_summed(
      source, draft, [](byte_span, std::uint64_t) { return result<void>{}; });
    if (!copied)
      return copied.error();
    // Wrong permissions are no corruption, and the operator can correct them.
    if (const auto& why = copied->unreadable;
        why && why->what == fault::readonly)
      return *why;
    if (copied->unreadable || copied->sum != x.sum) {
      ::unlink(draft.c_str());
      return false;
    }
    keys_.push_back(x.key);
    if (keys_.size() == restored_files_per_sync)
      if (auto done = move_in(); !done)
        return done.error();
    return true;
  }

  result<void> move_in() {
    if (auto done = sync_file_system(dir_); !done)
      return done;
    for (std::size_t i = 0; i < keys_.size(); ++i) {
      const auto path = dir_ + '/' + keys_[i];
      if (auto done = make_folders_for(path); !done)
        return done;
      if (std::rename(draft_path(i).c_str(), path.c_str()) != 0)
        return system_error(errno, "rename " + draft_path(i));
    }
    keys_.clear();
    return {};
  }

private:
  std::string draft_path(std::size_t i) const {
    return dir_ + "/.incoming/restored-" + std::to_string(i);
  }

  std::string dir_;
  std::vector<std::string> keys_;
};

} // namespace

result<restored_files> restore_files(const std::string& backup_dir,
                                     const listed_files& all,
                                     const std::string& files_dir,
                                     const progress_fun& progress) {
  if (auto done = make_folder(files_dir); !done)
    return done.error();
  restored_files res;
  incoming_files incoming{files_dir};
  std::uint64_t bytes = 0;
  const auto restore_one = [&](const listed_file& x) -> result<void> {
    bytes += x.sum.bytes;
    if (size_of_file(files_dir + '/' + x.key)) {
      ++res.kept;
    } else {
      auto added = incoming.add(copy_files_path(backup_dir) + '/' + x.key, x);
      if (!added)
        return added.error();
      ++(*added ? res.added : res.corrupt);
    }
    return progress(bytes, all.bytes) ? result<void>{} : cancelled_work();
  };
  auto done = each_listed_file(backup_dir, all, restore_one);
  if (done)
    done = incoming.move_in();
  if (done)
    done = sync_file_system(files_dir);
  if (!done)
    return done.error();
  return res;
}

} // namespace jindou::storage
