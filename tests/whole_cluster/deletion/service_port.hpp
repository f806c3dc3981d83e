#pragma once

#include "actors/chat/files/service/file_deletion.hpp"
#include "actors/node_api/node_port.hpp"
#include "tests/whole_cluster/deletion/surroundings.hpp"
#include "tests/whole_cluster/timeline.hpp"

#include <cstdint>

namespace jindou::whole {

/// Connects the services of a node to the node API and to the bucket. It throws
/// into them at random, before or after a write, and adds the deliberate bugs.
class service_port final : public actors::node_port {
public:
  service_port(timeline& time, surroundings& around, slot_map_ptr slots,
               actors::node_port& node);

  void ask_applier(look_up_ptr query) override;
  void propose(propose_ptr records,
               reply_ptr<actors::applied_list> answer) override;
  void deliver_channel(const channel_delivery_ptr& x) override;

  std::int64_t cluster_ms() const override {
    return node_.cluster_ms();
  }

  std::int64_t external_ms() const override {
    return node_.external_ms();
  }

  std::int64_t expiry_ms() const override {
    return node_.expiry_ms();
  }

  actors::file_store_access bucket();

private:
  bool fails(std::uint64_t one_in) const;
  void throw_at_times(std::uint64_t one_in) const;
  result<void, std::string> remove(const std::string& key) const;

  timeline& time_;
  surroundings& around_;
  actors::node_port& node_;
};

} // namespace jindou::whole
