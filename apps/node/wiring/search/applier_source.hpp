#pragma once

#include "actors/services/supervision/service.hpp"
#include "storage/chat/search/index_source.hpp"

#include <optional>
#include <utility>

namespace jindou::app {

/// Lets the search index, which belongs to `storage`, read through the node
/// API. It waits for no barrier, because the index follows
/// what this node has applied.
class applier_source final : public storage::index_source {
public:
  explicit applier_source(const actors::service_context& context)
      : context_(context) {
    // nop
  }

  /// Runs a task of the index to its end. The service serves its mailbox while
  /// the task waits for a response.
  template <class T>
  actors::waiting<T> run(storage::index_task<T> task) {
    while (!task.is_done()) {
      auto response = *std::move(awaited_);
      co_await std::move(response);
      pause_.resume();
    }
    co_return task.take();
  }

  storage::index_read<std::vector<log_cursor>> ends() override;
  bool is_current(group_id group) override;
  group_id group_of(const channel_key& channel) override;
  storage::index_read<log_page> messages(group_id group,
                                         std::uint64_t after) override;
  storage::index_read<std::vector<raft::entry>>
  entries(group_id group, std::uint64_t first, std::uint64_t last) override;
  storage::index_read<revision_page> revisions(group_id group,
                                               change_number after) override;
  storage::index_read<std::vector<message_seq>>
  hidden_to(std::span<const channel_key> channels) override;
  storage::index_read<std::vector<stream_state>>
  streams(const channel_key& channel, message_seq seq,
          const std::string& client_msg_no) override;

private:
  template <class T>
  storage::index_task<T> wait_for(actors::waiting<T> response);

  const actors::service_context& context_;
  storage::index_pause pause_;
  /// What the task at `pause_` waits for.
  std::optional<actors::waiting<void>> awaited_;
};

} // namespace jindou::app
