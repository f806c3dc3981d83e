#pragma once

#include "messages/basics/try.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "storage/state/applier/applier_options.hpp"
#include "storage/state/applier/query_progress.hpp"
#include "storage/state/applier/shared_replicas.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace jindou::storage {

/// One applier's access to the replicas of its node, and the handling of their
/// errors. It can read each replica, but changes only those of its own groups.
///
/// Each access locks the replica, and nothing that points into a replica may
/// outlive the access. These rules prevent deadlocks:
/// - Accesses do not nest, except under `lock_all`.
/// - No response and no notification is sent during an access, because their
///   receivers take other locks.
///
/// A query does not wait for a lock, because its holder can hang. The read
/// fails instead, and the query runs again later. See `query_progress`.
class served_replicas {
public:
  /// Calls a function of `served_replicas` at the end of a scope.
  class [[nodiscard]] scope {
  public:
    using end_fun = void (served_replicas::*)();

    scope(served_replicas& of, end_fun end) : of_(of), end_(end) {
      // nop
    }

    scope(const scope&) = delete;
    scope& operator=(const scope&) = delete;

    ~scope() {
      if (end_ != nullptr)
        (of_.*end_)();
    }

  private:
    served_replicas& of_;
    end_fun end_;
  };

  /// Holds the lock of a replica.
  struct [[nodiscard]] locked {
    replica_store* operator->() const {
      return store;
    }

    replica_store& operator*() const {
      return *store;
    }

    scope lock;
    replica_store* store;
  };

  /// `on_damage` is called once for each replica in which this applier finds
  /// corrupt data, while the replica is locked.
  served_replicas(const applier_options& options,
                  std::function<void(const replica_store&)> on_damage);

  /// Opens the connection. A failure stops the node.
  void open();

  /// The ids of all groups are below this number.
  group_id groups() const {
    return static_cast<group_id>(shared_->all.size());
  }

  /// False if the node has no replica of the group, or has found it corrupt at
  /// its start.
  bool has(std::size_t group) const {
    return group < groups() && shared_->all[group].state != health::absent;
  }

  // -- reading any replica ----------------------------------------------------

  /// Calls `f` with the replica of `owner`, which is loaded if necessary. `f`
  /// returns a `storage::result`, whose error goes through `failed`.
  template <class F>
  auto read(data_owner owner, F f) {
    using found_type = std::invoke_result_t<F&, replica_store&>;
    return read_as(std::type_identity<found_type>{},
                   owner.group_in(*options_.groups), f);
  }

  /// Like `read`, for an `f` without a value. Returns `errc::none` or the
  /// error.
  template <class F>
  errc try_read(data_owner owner, F f) {
    TRY(read(owner, std::move(f)));
    return errc::none;
  }

  /// Returns the results of `f` for independent items. Each query with many
  /// reads needs it. See `query_progress::each`.
  template <class Items, class F>
  auto each(Items&& items, F f) {
    return progress_ != nullptr ? progress_->each(items, std::move(f))
                                : query_progress::read_all(items, f);
  }

  /// Like `read`, for a result from which the items of `each` come.
  template <class F>
  auto read_once(data_owner owner, F f) {
    const auto now = [&] { return read(owner, std::move(f)); };
    return progress_ != nullptr ? progress_->once(now) : now();
  }

  /// While the result lives, reads are an attempt of this query.
  scope attempt(query_progress& of);

  /// True if the attempt has lacked a lock. Its results then mean nothing.
  bool is_blocked() const {
    return progress_ != nullptr && progress_->is_blocked();
  }

  /// Counts the accesses so far. Those that find their rows in the caches run
  /// no statement, but take time too.
  std::size_t accesses() const {
    return accesses_;
  }

  /// Handles `atom::unlocked`. See `lock_protocol::on_wake_up`.
  template <class Retry>
  void on_wake_up(Retry retry) {
    shared_->locks.on_wake_up(options_.number, std::move(retry));
  }

  /// Lets accesses nest, and shows all replicas at one moment. All other
  /// appliers wait meanwhile, so it is only for rare queries. If a lock stays
  /// taken, it locks nothing, and the attempt is blocked.
  scope lock_all();

  /// Makes many lookups cheaper while the result lives.
  scope hold();

  // -- changing the applier's own replicas ------------------------------------

  bool owns(std::size_t group) const;

  /// Returns false if another applier has the replica's lock. This one then
  /// gets `atom::unlocked` at the release.
  bool is_free(std::size_t group);

  /// Shape: `has(group)` and `owns(group)`.
  locked change(std::size_t group);

  /// Adds the replica of a snapshot, or replaces that of its group.
  void put(const replica_start& x);

  /// True if the replica can serve requests. Loads the replica on first use.
  bool usable(std::size_t group);

  // -- errors -----------------------------------------------------------------

  /// Handles an error of a locked replica. A corrupt row quarantines the
  /// replica, and any other error stops the node. Returns the error code for
  /// the response to the failed request. It ignores the errors of a query that
  /// lacks a page or has ended its step, because that query runs again.
  errc failed(const replica_store& in, const error& why);

  /// True if the replica is corrupt. It then applies no entries and serves no
  /// reads.
  bool broken(std::size_t group) const {
    return shared_->all[group].state == health::broken;
  }

  /// Marks the replica as corrupt. Returns false if it was already marked.
  bool take_out(std::size_t group);

  /// True after a fatal error. The appliers then serve no more requests.
  bool dead() const {
    return shared_->dead;
  }

  /// Records a fatal error and calls `applier_options::fatal` the first time.
  void give_up(const error& why);

  // -- status -----------------------------------------------------------------

  struct totals {
    std::size_t replicas = 0;
    std::size_t broken = 0;
    /// The replicas that are in use. The following sums leave them out.
    std::size_t locked = 0;
    std::size_t channels = 0;
    std::size_t clean_bytes = 0;
    std::size_t journal_bytes = 0;
    std::size_t row_journal_bytes = 0;
  };

  /// Covers the replicas of all appliers, and waits for no lock.
  totals count();

private:
  using health = shared_replicas::health;

  template <class T, class F>
  jindou::result<T> read_as(std::type_identity<result<T>>, group_id group,
                            F& f) {
    if (dead())
      return errc::disk_failed;
    if (!has(group))
      return errc::not_leader;
    if (!try_lock(group))
      return errc::busy;
    const auto in = enter(group);
    if (!load(*in))
      return errc::corrupt;
    auto found = f(*in);
    if (!found)
      return failed(*in, found.error());
    if constexpr (std::is_void_v<T>)
      return {};
    else
      return *std::move(found);
  }

  locked lock(std::size_t group);
  bool try_lock(std::size_t group);
  bool acquire(const shared_replicas::stripe& x, bool waits);
  void wait_for(const shared_replicas::stripe& x);
  void wait_for_lock(std::size_t group);
  locked enter(std::size_t group);
  void release(const shared_replicas::stripe& x);
  void end_attempt();
  void unlock();
  void unlock_all();
  void begin_transaction();
  void end_transaction();
  bool load(replica_store& x);
  void create(const replica_start& x);

  const applier_options& options_;
  std::function<void(const replica_store&)> on_damage_;
  shared_replicas* shared_ = nullptr;
  std::unique_ptr<state_connection> connection_;
  shared_replicas::stripe* locked_ = nullptr;
  bool has_all_locks_ = false;
  std::size_t accesses_ = 0;
  /// Null outside of an attempt, and on a node with one applier.
  query_progress* progress_ = nullptr;
  std::optional<transaction> held_;
  /// The number of `held_` among `shared_replicas::transactions`.
  std::uint64_t held_number_ = 0;
};

} // namespace jindou::storage
