#include "storage/backup/offsite/upload/file_uploader.hpp"

#include "messages/basics/try.hpp"

namespace jindou::storage::offsite {

result<void> file_uploader::upload(const std::vector<arrived_file>& some,
                                   std::vector<std::string> folders) {
  done_ = 0;
  const user_files files{archive_, data_uuid_};
  if (!known_) {
    TRY(listed, files.list());
    known_ = std::move(listed);
  }
  folders.emplace(folders.begin());
  for (const auto& x : some) {
    folders.front() = history_.files_folder(x.segment);
    const auto id = files.id_of(x.key);
    TRY(found, known_->contains(id)
                 ? result<bool>{true}
                 : files.upload(x.key, x.sum ? &*x.sum : nullptr, folders));
    if (found)
      known_->insert(id);
    report_missing_files(found ? 0 : 1);
    ++done_;
  }
  return {};
}

} // namespace jindou::storage::offsite
