#pragma once

#include "actors/basics/salted_hash.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/pools/key_table.hpp"
#include "actors/pools/mailbox_access.hpp"
#include "actors/pools/resident.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/pools/delivery.hpp"
#include "messages/pools/session.hpp"
#include "messages/scheduling/memory_hints.hpp"
#include "messages/scheduling/prefetch.hpp"

#include <caf/mailbox_element.hpp>
#include <caf/send.hpp>

#include <array>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

struct directory_options {
  /// Places in the queue of one actor.
  std::int64_t queue_max = 1'000;
  metrics_ptr stats;
  /// What is counted when a queue is full, and when an actor comes or goes.
  counter full{};
  counter spawned{};
  counter retired{};
  /// Further places for batches that come from no client connection.
  std::int64_t call_reserve = 0;
};

/// Finds or spawns the actor of a key and hands it deliveries. Loses none: a
/// sender takes its places *before* it sends, an actor closes its lease only
/// when nobody holds one, and whoever meets a closed lease makes the next
/// incarnation.
template <class Handle, class Batch>
class directory {
public:
  using ref = resident_ref<Handle>;
  using spawn_fun = std::function<ref(const std::string& key)>;
  /// Adds the memory outside a batch that its handlers read.
  using hint_fun = void (*)(const Batch&, scheduling::memory_hints&);

  directory(directory_options options, spawn_fun spawn, hint_fun hint = nullptr)
      : options_(std::move(options)), spawn_(std::move(spawn)), hint_(hint) {
    // nop
  }

  /// Delivers or answers `errc::busy`; `errc::stopping` after `close`.
  void deliver(std::string_view key, const delivery_ptr<Batch>& x) {
    deliver(key, x, [](lease&) {});
  }

  /// The same; calls `entered(lease)` once it is sure which actor gets `x`, and
  /// before that does.
  template <class F>
  void deliver(std::string_view key, const delivery_ptr<Batch>& x,
               const F& entered) {
    auto* known = prefetch_last_route(x->content);
    // This work fills the wait for that memory.
    auto message
      = caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, x);
    const auto now_ns = steady_ns();
    for (;;) {
      auto r = find_or_spawn(key, known);
      if (!r.lease)
        return x->answer(errc::stopping);
      auto& where = *r.lease; // The actor behind the handle keeps it alive.
      const auto hints = hints_for(r, *message, x);
      const auto limit = limit_for(x->content);
      switch (x->enter(std::move(r.lease), now_ns, limit)) {
      case lease::admission::open:
        entered(where);
        return send(r.handle, std::move(message), hints);
      case lease::admission::full:
        options_.stats->add(options_.full);
        return x->answer(errc::busy);
      case lease::admission::closed: // it retired since the look-up
        forget(key, &where);
      }
    }
  }

  /// Returns the living actor of a key; without a lease if there is none.
  ref find(std::string_view key) {
    auto [s, hash] = at(key);
    std::lock_guard guard{s.mx};
    const auto* x = s.refs.find(hash, key);
    return x == nullptr ? ref{} : x->actor;
  }

  /// Drops the actor behind `who`, unless the key has a newer one.
  void forget(std::string_view key, const lease* who) {
    std::unique_ptr<item> dropped; // dies after the lock
    auto [s, hash] = at(key);
    std::lock_guard guard{s.mx};
    auto* x = s.refs.find(hash, key);
    if (x == nullptr || x->actor.lease.get() != who)
      return;
    s.unlist(*x);
    dropped = s.refs.take(hash, key);
    options_.stats->add(options_.retired);
  }

  /// Calls `f(key, lease)` for every actor while its shard is locked: for looks
  /// that copy next to nothing.
  template <class F>
  void look(F f) const {
    for (auto& s : shards_) {
      std::lock_guard guard{s.mx};
      s.refs.for_each([&](const item& x) { f(x.key, *x.actor.lease); });
    }
  }

  /// Calls `f(key, ref)` for every actor, shard by shard.
  template <class F>
  void for_each(F f) const {
    for (auto& s : shards_) {
      std::unique_lock guard{s.mx};
      std::vector<std::pair<std::string, ref>> copy;
      copy.reserve(s.refs.size());
      s.refs.for_each(
        [&](const item& x) { copy.emplace_back(x.key, x.actor); });
      guard.unlock();
      for (auto& [key, r] : copy)
        f(key, r);
    }
  }

  /// Calls `f(key, ref)` for the actors whose lease `pick` accepts. `pick` runs
  /// under the lock. Unless `all` is true, it sees only the recent actors.
  /// These are the actors that got a delivery lately, or that it accepted last
  /// time.
  template <class Pick, class F>
  void sweep(bool all, Pick pick, F f) {
    for (auto& s : shards_) {
      std::vector<std::pair<std::string, ref>> picked;
      auto visit = [&](item& x) {
        auto touched = std::exchange(x.touched, false);
        if (pick(*x.actor.lease)) {
          s.list(x);
          picked.emplace_back(x.key, x.actor);
        } else if (!touched) {
          s.unlist(x);
        }
      };
      std::unique_lock guard{s.mx};
      if (all)
        s.refs.for_each(visit);
      else // Backward, because `unlist` moves the last element.
        for (auto i = s.recent.size(); i-- > 0;)
          visit(*s.recent[i]);
      guard.unlock();
      for (auto& [key, r] : picked)
        f(key, r);
    }
  }

  std::size_t size() const {
    std::size_t n = 0;
    for (auto& s : shards_) {
      std::lock_guard guard{s.mx};
      n += s.refs.size();
    }
    return n;
  }

  /// Sum of the places taken in all queues.
  std::int64_t depth() const {
    std::int64_t n = 0;
    look([&n](auto&, const lease& lease) { n += lease.depth(); });
    return n;
  }

  /// Places in the queue of one actor.
  std::int64_t queue_max() const {
    return options_.queue_max;
  }

  /// Refuses new actors from now on and gives up those that are there.
  std::vector<ref> close() {
    closed_ = true;
    std::vector<ref> res;
    for (auto& s : shards_) {
      std::lock_guard guard{s.mx};
      s.refs.for_each([&](item& x) { res.push_back(std::move(x.actor)); });
      s.refs = {};
      s.recent.clear();
    }
    return res;
  }

private:
  std::int64_t limit_for([[maybe_unused]] const Batch& x) const {
    if constexpr (requires { x.from; })
      return options_.queue_max + (x.from ? 0 : options_.call_reserve);
    else
      return options_.queue_max;
  }

  static constexpr auto relaxed = std::memory_order_relaxed;

  /// Loads ahead what the last batch of the same session has used. Returns
  /// null if the batch has no session.
  static session_addresses*
  prefetch_last_route([[maybe_unused]] const Batch& x) {
    session_addresses* res = nullptr;
    if constexpr (requires { x.from; })
      res = x.from ? &x.from->addresses : nullptr;
    if (res == nullptr)
      return nullptr;
    scheduling::prefetch(res->slot.load(relaxed));
    scheduling::prefetch(res->item.load(relaxed), sizeof(item));
    prefetch_for_delivery(res->actor.load(relaxed), res->lease.load(relaxed));
    return res;
  }

  static constexpr std::uint32_t not_listed = UINT32_MAX;

  /// It takes one cache line.
  struct item {
    std::string key;
    ref actor;
    /// The index in `shard::recent`.
    std::uint32_t place = not_listed;
    /// True if the actor was looked up since the last sweep. The delivery may
    /// not have entered its queue yet.
    bool touched = false;
  };

  struct alignas(64) shard {
    void list(item& x) {
      if (x.place != not_listed)
        return;
      recent.push_back(&x);
      x.place = static_cast<std::uint32_t>(recent.size() - 1);
    }

    void unlist(item& x) {
      if (x.place == not_listed)
        return;
      recent.back()->place = x.place;
      recent[x.place] = recent.back();
      recent.pop_back();
      x.place = not_listed;
    }

    ref touch(item& x) {
      list(x);
      x.touched = true;
      return x.actor;
    }

    mutable std::mutex mx;
    key_table<item> refs;
    std::vector<item*> recent;
  };

  static constexpr std::size_t shard_count = 64;

  scheduling::memory_hints hints_for(const ref& to,
                                     const caf::mailbox_element& message,
                                     const delivery_ptr<Batch>& x) const {
    auto res = memory_of(to);
    res.add(&message, sizeof(caf::mailbox_element_vals<delivery_ptr<Batch>>));
    res.add_shared(x.get(), sizeof(*x));
    if (hint_ != nullptr)
      hint_(x->content, res);
    return res;
  }

  static void send(const Handle& to, caf::mailbox_element_ptr message,
                   const scheduling::memory_hints& hints) {
    const scheduling::hinted_send hinted{hints};
    put_into_mailbox(*caf::actor_cast<caf::abstract_actor*>(to),
                     std::move(message));
  }

  ref find_or_spawn(std::string_view key, session_addresses* note) {
    auto [s, hash] = at(key);
    std::lock_guard guard{s.mx};
    auto* x = s.refs.find(hash, key);
    if (x == nullptr && closed_)
      return {};
    if (x == nullptr)
      x = &s.refs.add(hash, spawn(key));
    const auto* actor = memory_start_of(x->actor.handle);
    if (note == nullptr) {
      prefetch_for_delivery(actor, x->actor.lease.get());
    } else {
      note->slot.store(s.refs.first_slot(hash), relaxed);
      note->item.store(x, relaxed);
      note->actor.store(actor, relaxed);
      note->lease.store(x->actor.lease.get(), relaxed);
    }
    return s.touch(*x);
  }

  std::unique_ptr<item> spawn(std::string_view key) {
    auto fresh = std::make_unique<item>();
    fresh->key = key;
    fresh->actor
      = spawn_(fresh->key); // 1 us; lazy: nothing runs under the lock
    options_.stats->add(options_.spawned);
    return fresh;
  }

  /// Returns the shard of a key, and the hash of the key within that shard.
  std::pair<shard&, std::size_t> at(std::string_view key) {
    const auto hash = hash_(key);
    return {shards_[hash % shard_count], hash / shard_count};
  }

  directory_options options_;
  spawn_fun spawn_;
  hint_fun hint_;
  std::atomic<bool> closed_{false};
  salted_hash hash_;
  std::array<shard, shard_count> shards_;
};

} // namespace jindou::actors
