#pragma once

#include "actors/basics/synchronized.hpp"
#include "actors/chat/files/transfers/disk_files.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace jindou::actors::http {

/// The one upload of a key that has space on the disk. A later upload replaces
/// it, because a client can retry before the node has noticed that the old
/// connection is dead. The two can run on different threads.
class running_upload {
public:
  /// Its lock also guards the space and the draft of each upload.
  using by_key = synchronized<std::map<std::string, running_upload*>>;

  /// `draft` is the `incoming_file::draft` of this upload.
  running_upload(disk_files& files, by_key& all, std::string key,
                 std::uint64_t size, std::string draft);
  ~running_upload();

  running_upload(const running_upload&) = delete;
  running_upload& operator=(const running_upload&) = delete;

  /// Returns the draft of the upload that this one has replaced, or "".
  const std::string& replaced_draft() const {
    return replaced_draft_;
  }

  bool is_replaced() const {
    const auto guard = all_.lock();
    return !space_;
  }

  void note_written(std::uint64_t bytes);

  void note_stored() {
    is_stored_ = true;
  }

private:
  disk_files& files_;
  by_key& all_;
  std::string key_;
  std::string draft_;
  std::string replaced_draft_;
  std::optional<disk_files::reservation> space_;
  bool is_stored_ = false;
};

} // namespace jindou::actors::http
