#pragma once

#include "actors/node_api/call_loop.hpp"
#include "storage/search/index_source.hpp"

namespace jindou::app {

/// Lets the search index, which belongs to `storage`, read through the node
/// API. Each call blocks. It waits for no barrier, because the index follows
/// what this node has applied.
class applier_source final : public storage::index_source {
public:
  explicit applier_source(actors::node_port& node) : loop_(node) {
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
  streams(const channel_key& channel, message_seq seq,
          const std::string& client_msg_no) override;

private:
  template <class Query>
  auto read(Query query) {
    return loop_.run(loop_.call().read_local(std::move(query)));
  }

  actors::call_loop loop_;
};

} // namespace jindou::app
