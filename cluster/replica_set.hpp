#pragma once

#include "cluster/flush_queue.hpp"
#include "cluster/host_options.hpp"
#include "cluster/host_output.hpp"
#include "cluster/hosted_replica.hpp"
#include "messages/basics/id_generator.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace jindou::cluster {

/// The replicas of a node and what they share: one stream of writes, one bound
/// for what is not applied, one output.
class replica_set {
public:
  /// What a member of a cluster does whenever a core is asked for its output.
  class observer {
  public:
    virtual ~observer() = default;
    virtual void before_take(hosted_replica& x) = 0;
    virtual void after_take(hosted_replica& x, const raft::output& got) = 0;
    /// Names the origins; returns whether the order is to be applied.
    virtual bool on_order(hosted_replica& x, apply_order& order) = 0;
  };

  replica_set(const host_limits& limits, std::shared_ptr<id_generator> ids,
              bool with_peers);

  /// Adds a replica, which keeps its address.
  hosted_replica& add(restored_group from, raft::timeouts ticks,
                      std::uint64_t seed);

  void observe(observer& by) {
    observer_ = &by;
  }

  /// As in `hosted_replica`, and in a round of bounded size.
  void append(hosted_replica& to, const mutable_block& block,
              std::span<const std::uint32_t> ends, std::uint64_t wall);

  /// To be called when a core was told something: `pump` asks it then.
  void touch(hosted_replica& x);

  /// Takes the output of all that were touched, beginning with any of them.
  void pump(std::size_t first = 0);

  /// Touches all; their cores are ticked by the caller.
  void tick();

  // -- as in `host` -----------------------------------------------------------

  void flushed(const flush_result& result);
  void applied(group_id group, raft::log_index index);
  void set_aside(hosted_replica& x);

  void disk_space(bool there) {
    disk_space_ = there;
  }

  bool store_full() const {
    return queue_.full() || !disk_space_;
  }

  std::size_t unapplied_entries() const {
    return unapplied_entries_;
  }

  std::size_t aside_groups() const {
    return aside_;
  }

  // -- observation ------------------------------------------------------------

  /// Groups that have had a ready leader here and are not set aside.
  std::size_t led_groups() const {
    return led_;
  }

  /// Says whether so much more may wait to be applied.
  bool has_room(std::size_t entries, std::size_t bytes) const {
    return unapplied_entries_ + entries <= limits_.unapplied_entries_max
           && unapplied_bytes_ + bytes <= limits_.unapplied_bytes_max;
  }

  /// Ticks for which the writer has had a batch and not answered.
  unsigned writer_silence() const {
    return writer_silence_;
  }

  /// The same of the applier and its orders.
  unsigned applier_silence() const {
    return applier_silence_;
  }

  hosted_replica* find(group_id group) const {
    return group < slots_.size() ? slots_[group].replica.get() : nullptr;
  }

  const std::vector<hosted_replica*>& all() const {
    return all_;
  }

  const std::vector<hosted_replica*>& touched() const {
    return touched_;
  }

  const flush_queue& queue() const {
    return queue_;
  }

  const host_limits& limits() const {
    return limits_;
  }

  id_generator& ids() {
    return *ids_;
  }

  host_output& out() {
    return out_;
  }

private:
  struct slot {
    std::unique_ptr<hosted_replica> replica;
    std::uint64_t finished = 0; // job, as the writer says
    std::size_t entries = 0;    // not applied, as counted in the sum
    std::size_t bytes = 0;      // likewise
    raft::term_t led = 0;       // the last in which it was ready
    bool touched = false;
  };

  void begin_lead(hosted_replica& x);
  void drain(hosted_replica& x);
  void hand_over_again();

  host_limits limits_;
  std::shared_ptr<id_generator> ids_;
  observer* observer_ = nullptr;
  std::vector<slot> slots_; // by group
  std::vector<hosted_replica*> all_;
  std::vector<hosted_replica*> touched_;
  flush_queue queue_;
  host_output out_;
  std::size_t unapplied_entries_ = 0;
  std::size_t unapplied_bytes_ = 0;
  std::size_t led_ = 0;
  std::size_t aside_ = 0;
  std::uint32_t ticks_to_retry_ = 0;
  unsigned writer_silence_ = 0;
  unsigned applier_silence_ = 0;
  bool disk_space_ = true;
};

} // namespace jindou::cluster
