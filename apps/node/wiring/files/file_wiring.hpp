#pragma once

#include "actors/chat/files/service/file_deletion.hpp"
#include "actors/chat/files/transfers/disk_files.hpp"
#include "actors/node_api/node_call.hpp"
#include "apps/node/wiring/files/bucket_uploads.hpp"
#include "apps/node/wiring/files/upload_notes.hpp"
#include "messages/options.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace jindou::app {

class backup_space;
class log_inlet;

/// Connects the disk or the bucket to the notes on uploads and to the backups.
/// It must outlive the functions that it returns. Any thread may use it.
class node_files {
public:
  node_files(shared_options config, const actors::node_port& node);

  const std::shared_ptr<upload_notes>& notes() const {
    return notes_;
  }

  void note_new_upload(const std::string& key, std::uint64_t bytes);

  /// It blocks.
  result<stored_file, std::string> look_for(const std::string& key) const;

  actors::file_store_access for_sweeper();

  actors::http::disk_files::parts
  for_disk(std::shared_ptr<file_status> status, std::size_t transfers_max,
           const std::shared_ptr<backup_space>& space,
           std::shared_ptr<log_inlet> backup_log) const;

private:
  result<void, std::string> remove(const std::string& key);

  shared_options config_;
  const actors::node_port& node_;
  std::shared_ptr<upload_notes> notes_;
  bucket_uploads bucket_;
};

} // namespace jindou::app
