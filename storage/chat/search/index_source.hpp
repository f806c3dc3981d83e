#pragma once

#include "messages/basics/result.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/log/queries/log_page.hpp"
#include "messages/raft/raft.hpp"
#include "storage/chat/search/index_task.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace jindou::storage {

template <class T>
using index_read = index_task<jindou::result<T>>;

/// The applied state as the search index reads it. The index awaits each read
/// before the next, so it never fills the applier's mailbox.
/// Errors: those of the applier. The index repeats the call later.
class index_source {
public:
  virtual ~index_source() = default;

  /// Returns `applied` and `rep` for the Raft groups from 1 on.
  virtual index_read<std::vector<log_cursor>> ends() = 0;

  /// True if the replica has applied its log again since the node started.
  virtual bool is_current(group_id group) = 0;

  virtual group_id group_of(const channel_key& channel) = 0;

  /// Returns the next messages that history can show, with imported ones.
  virtual index_read<log_page> messages(group_id group, std::uint64_t after)
    = 0;

  /// Returns the entry `first`, and some further ones up to `last`.
  /// Errors: `not_found` if it was trimmed, and `corrupt`.
  virtual index_read<std::vector<raft::entry>>
  entries(group_id group, std::uint64_t first, std::uint64_t last) = 0;

  virtual index_read<revision_page> revisions(group_id group,
                                              change_number after) = 0;

  /// Returns for each channel up to where its messages are hidden.
  virtual index_read<std::vector<message_seq>>
  hidden_to(std::span<const channel_key> channels) = 0;

  virtual index_read<std::vector<stream_state>>
  streams(const channel_key& channel, message_seq seq,
          const std::string& client_msg_no) = 0;
};

} // namespace jindou::storage
