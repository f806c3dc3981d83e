#pragma once

#include "messages/log/queries/data_owner.hpp"
#include "storage/state/applier/applier_options.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::storage {

/// Holds the applier's replicas, indexed from 0, and handles their errors.
class served_replicas {
public:
  /// `on_damage` is called once for each replica in which the applier finds
  /// corrupt data.
  served_replicas(const applier_options& options,
                  std::function<void(std::size_t)> on_damage);

  /// Opens the state of all healthy replicas. A failure stops the node.
  void open();

  /// Adds the replica of a snapshot, or replaces that of its group. Returns its
  /// index.
  std::size_t put(const replica_start& x);

  std::size_t size() const {
    return broken_.size();
  }

  replica_store& operator[](std::size_t i) const {
    return *store_->all()[i];
  }

  std::optional<std::size_t> find(group_id group) const;

  /// Returns the index of a group's replica, and loads the replica if
  /// necessary.
  jindou::result<std::size_t> of_group(group_id group);

  /// Returns the index of the replica that stores the key with this hash, and
  /// loads the replica if necessary.
  jindou::result<std::size_t> of_hash(std::uint64_t hash);

  /// The same for the replica that stores the data of `owner`.
  jindou::result<std::size_t> of_owner(data_owner owner);

  /// True if the replica can serve requests. Loads the replica on first use.
  bool usable(std::size_t i);

  /// Handles an error of the replica `i`. A corrupt row quarantines the
  /// replica, and any other error stops the node. Returns the error code for
  /// the response to the failed request. It ignores the errors of a query that
  /// lacks a page, because that query runs again.
  errc failed(std::size_t i, const error& why);

  /// True if the replica is corrupt. It then applies no entries and serves no
  /// reads.
  bool broken(std::size_t i) const {
    return broken_[i];
  }

  /// Marks the replica as corrupt. Returns false if it was already marked.
  bool take_out(std::size_t i);

  /// True after a fatal error. The applier then serves no more requests.
  bool dead() const {
    return dead_;
  }

  /// Records a fatal error and calls `applier_options::fatal` the first time.
  void give_up(const error& why);

  /// Makes many lookups cheaper while the result lives. They also work without
  /// it, so a failure returns no value.
  std::optional<transaction> hold() {
    if (dead_ || !store_)
      return std::nullopt;
    auto res = store_->hold();
    return res ? std::optional{std::move(*res)} : std::nullopt;
  }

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
