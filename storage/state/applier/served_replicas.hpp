#pragma once

#include "storage/state/applier/applier_options.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::storage {

/// The replicas of the APPLIER, numbered from 0, and what their faults cost.
class served_replicas {
public:
  /// `on_damage` hears once of each replica that is found damaged here.
  served_replicas(const applier_options& options,
                  std::function<void(std::size_t)> on_damage);

  /// Opens the state of the healthy ones; a failure is fatal.
  void open();

  std::size_t size() const {
    return broken_.size();
  }

  replica_store& operator[](std::size_t i) const {
    return *store_->all()[i];
  }

  std::optional<std::size_t> find(group_id group) const;

  /// Returns the replica of a group, ready to be asked.
  jindou::result<std::size_t> of_group(group_id group);

  /// Likewise, the one that keeps a key.
  jindou::result<std::size_t> of_hash(std::uint64_t hash);

  /// Loads a replica that is asked for the first time.
  bool usable(std::size_t i);

  /// A damaged row costs its replica, a fault of the disk the process. Returns
  /// what a reader hears.
  errc failed(std::size_t i, const error& why);

  /// Says whether a replica is damaged: it applies and answers nothing.
  bool broken(std::size_t i) const {
    return broken_[i];
  }

  /// Makes it so; false if it was.
  bool take_out(std::size_t i);

  /// Says whether nothing may be answered any more.
  bool dead() const {
    return dead_;
  }

  /// Makes it so, and tells the node once.
  void give_up(const error& why);

  std::size_t clean_bytes() const {
    return store_ ? store_->clean_bytes() : 0;
  }

private:
  const applier_options& options_;
  std::function<void(std::size_t)> on_damage_;
  std::unique_ptr<state_store> store_;
  std::map<group_id, std::size_t> by_group_;
  std::vector<bool> broken_;
  bool dead_ = false;
};

} // namespace jindou::storage
