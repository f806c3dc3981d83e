#include "apps/node/wiring/files/file_wiring.hpp"

#include "apps/node/backup/backup_space.hpp"
#include "apps/node/backup/file_backups.hpp"
#include "apps/node/backup/log/log_inlet.hpp"
#include "apps/node/wiring/files/file_lookup.hpp"
#include "apps/node/wiring/files/file_remover.hpp"

#include <chrono>
#include <functional>
#include <utility>

namespace jindou::app {

node_files::node_files(shared_options config, const actors::node_port& node)
    : config_(std::move(config)),
      node_(node),
      notes_(std::make_shared<upload_notes>(config_->node.data_dir)),
      bucket_(notes_, std::bind_front(&node_files::look_for, this)) {
  // nop
}

void node_files::note_new_upload(const std::string& key, std::uint64_t bytes) {
  const auto& files = config_->files;
  // Without `files.delete-url`, the node sends no request by itself.
  if (file_store_of(files) == file_store::disk)
    notes_->await(key, bytes);
  else if (!files.delete_url.empty())
    bucket_.add(key, bytes);
}

result<stored_file, std::string>
node_files::look_for(const std::string& key) const {
  // An HTTP call has 5 seconds for it, and the stop of the node waits for it.
  return look_for_file(*config_, key, node_.external_ms(),
                       std::chrono::seconds{3});
}

actors::file_store_access node_files::for_sweeper() {
  return {
    .can_still_get =
      [this](const std::string& key) {
        return can_still_get_file(*config_, key, node_.external_ms());
      },
    .remove = std::bind_front(&node_files::remove, this),
    .look_for_uploads = std::bind_front(&bucket_uploads::look, &bucket_),
    .awaits_uploads = [this] { return !bucket_.is_empty(); },
  };
}

result<void, std::string> node_files::remove(const std::string& key) {
  auto done = remove_file(*config_, key, node_.external_ms());
  if (done) {
    bucket_.forget(key);
    notes_->forget(key);
  }
  return done;
}

actors::http::disk_files::parts
node_files::for_disk(std::shared_ptr<file_status> status,
                     std::size_t transfers_max,
                     const std::shared_ptr<backup_space>& space,
                     std::shared_ptr<log_inlet> backup_log) const {
  actors::http::disk_files::parts x{.config = config_,
                                    .status = std::move(status),
                                    .now_ms
                                    = [this] { return node_.external_ms(); },
                                    .transfers_max = transfers_max};
  x.note_stored
    = [notes = notes_, log = std::move(backup_log)](const std::string& key) {
        notes->forget(key);
        if (log)
          log->add_file(key);
      };
  if (!share_file_system(files_folder_of(*config_), config_->node.data_dir))
    return x;
  x.spare_backup_bytes = std::bind_front(&backup_space::spare_bytes, space);
  x.make_space = [space](std::uint64_t free_wanted) {
    space->make_space(free_wanted, space_need::upload);
  };
  return x;
}

} // namespace jindou::app
