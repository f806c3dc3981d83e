#include "actors/chat/files/transfers/running_upload.hpp"

#include <utility>

namespace jindou::actors::http {

running_upload::running_upload(disk_files& files, by_key& all, std::string key,
                               std::uint64_t size, std::string draft)
    : files_(files), all_(all), key_(std::move(key)), draft_(std::move(draft)) {
  const auto uploads = all_.lock();
  if (auto* earlier = std::exchange((*uploads)[key_], this)) {
    earlier->space_.reset();
    replaced_draft_.swap(earlier->draft_);
  }
  space_.emplace(files, size);
  files_.unfinished().begin(key_);
}

running_upload::~running_upload() {
  const auto uploads = all_.lock();
  files_.unfinished().end(key_, is_stored_);
  if (space_)
    uploads->erase(key_);
}

void running_upload::note_written(std::uint64_t bytes) {
  const auto guard = all_.lock();
  if (space_)
    space_->note_written(bytes);
}

} // namespace jindou::actors::http
