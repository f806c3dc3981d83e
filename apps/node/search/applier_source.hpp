#pragma once

#include "messages/actors.hpp"
#include "messages/raft/cluster.hpp"
#include "storage/search/index_source.hpp"

#include <utility>

namespace jindou::app {

/// Lets the search index read from the applier. Each call blocks.
class applier_source final : public storage::index_source {
public:
  applier_source(applier_actor applier, slot_map_ptr slots)
      : applier_(std::move(applier)), slots_(std::move(slots)) {
    // nop
  }

  result<std::vector<log_cursor>> ends() override;
  bool is_current(group_id group) override;
  group_id group_of(const channel_key& channel) override;
  result<log_page> messages(group_id group, std::uint64_t after) override;
  result<std::vector<raft::entry>> entries(group_id group, std::uint64_t first,
                                           std::uint64_t last) override;
  result<revision_page> revisions(group_id group, change_number after) override;
  result<std::vector<message_seq>>
  hidden_to(std::span<const channel_key> channels) override;
  result<std::vector<stream_state>>
  streams(const channel_key& channel,
          const std::string& client_msg_no) override;

private:
  result<log_page> read_page(log_page_request request);

  applier_actor applier_;
  slot_map_ptr slots_;
};

} // namespace jindou::app
