#include "storage/backup/offsite/format/file_downloads.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/offsite/format/user_files.hpp"

#include <algorithm>
#include <future>

namespace jindou::storage::offsite {

namespace {

constexpr std::size_t files_per_batch = 256;

} // namespace

result<void> file_downloads::add(const listed_file& x,
                                 const std::string& folder) {
  // Two threads must not write one file.
  if (std::ranges::count(batch_, std::pair{x, folder}) == 0)
    batch_.emplace_back(x, folder);
  bytes_ += x.sum.bytes;
  return batch_.size() < files_per_batch && bytes_ < piece_bytes
           ? result<void>{}
           : finish();
}

result<void> file_downloads::finish() {
  std::vector<std::future<result<void>>> threads;
  for (std::size_t i = 0; i < std::min(from_.size(), batch_.size()); ++i)
    threads.push_back(
      std::async(std::launch::async, [this, i] { return download_share(i); }));
  result<void> res;
  for (auto& x : threads)
    if (auto done = x.get(); res)
      res = std::move(done);
  batch_.clear();
  bytes_ = 0;
  return res;
}

result<void> file_downloads::download_share(std::size_t thread) const {
  for (auto i = thread; i < batch_.size(); i += from_.size()) {
    const auto& [file, folder] = batch_[i];
    for (const auto& uuid : data_uuids_) {
      TRY((user_files{from_[thread], uuid}.download(file, folder)));
      if (size_of_file(folder + '/' + file.key))
        break;
    }
  }
  return {};
}

} // namespace jindou::storage::offsite
