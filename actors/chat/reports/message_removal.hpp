#pragma once

#include "actors/chat/files/hold_reads.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/chat/history/revision_commands.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Collects messages of one sender, and deletes them for a moderator. It also
/// takes those files from their chats that the sender has brought there.
class message_removal {
public:
  explicit message_removal(std::string sender) : sender_(std::move(sender)) {
    // nop
  }

  void add(const channel_key& chat, const stored_message& x);

  /// Adds a file that no message names.
  void add(hold_place file) {
    files_.push_back(std::move(file));
  }

  /// Returns the number of collected messages.
  std::size_t size() const {
    return size_;
  }

  /// Returns the number of messages that it has deleted. Call it once. It calls
  /// `node_call::note_change`.
  waiting<result<std::size_t>> run(node_call& call, metrics& stats);

private:
  waiting<result<void>> revoke_files(node_call& call, metrics& stats);
  waiting<result<void>> keep_shared_streams(node_call& call);

  std::string sender_;
  std::map<channel_key, std::vector<command::deleted_message>> messages_;
  std::vector<hold_place> files_;
  std::size_t size_ = 0;
};

} // namespace jindou::actors
