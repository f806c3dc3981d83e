#pragma once

#include "messages/pools/lease.hpp"
#include "messages/scheduling/memory_hints.hpp"
#include "messages/scheduling/prefetch.hpp"

#include <caf/actor_cast.hpp>
#include <caf/error.hpp>
#include <caf/execution_unit.hpp>
#include <caf/invoke_message_result.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/resumable.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <exception>
#include <functional>
#include <memory>
#include <utility>

namespace jindou::actors {

/// What an actor does about an event whose handler threw, told the reason.
using quarantine_fun = std::function<void(std::string_view)>;

/// The first so many bytes of an actor's state should hold all that a usual
/// event needs. Each run of the actor loads them ahead.
constexpr std::size_t hot_state_bytes = 256;

/// Base of every user, channel and pusher. Sits between the state and CAF's
/// base: counts turns and time, closes the lease when the actor ends in
/// whatever way, and catches what a handler throws.
template <class Base>
class resident_actor : public Base {
public:
  using Base::Base;

  caf::resumable::resume_result resume(caf::execution_unit* eu,
                                       std::size_t max) override {
    scheduling::prefetch(this, sizeof(*this) + hot_state_bytes);
    if (!this->bhvr_stack_.empty())
      scheduling::prefetch(&this->bhvr_stack_.back());
    scheduling::prefetch(lease_.get(), sizeof(jindou::lease));
    auto t0 = std::chrono::steady_clock::now().time_since_epoch();
    lease_->begin_turn(t0.count());
    // Who may go on for a while looks at the clock behind each message: one may
    // take long.
    if (turn_.count() > 0)
      max = 1;
    auto res = Base::resume(eu, max);
    auto t1 = std::chrono::steady_clock::now().time_since_epoch();
    while (res == caf::resumable::resume_later && t1 - t0 < turn_) {
      res = Base::resume(eu, max);
      t1 = std::chrono::steady_clock::now().time_since_epoch();
    }
    lease_->busy_ns.fetch_add(static_cast<std::uint64_t>((t1 - t0).count()),
                              std::memory_order_relaxed);
    // Once its mailbox is empty the actor may run on another thread already.
    if (active_.exchange(false, std::memory_order_relaxed))
      lease_->last_active_ns.store(t1.count(), std::memory_order_relaxed);
    auto begun = t0.count();
    lease_->running_since_ns.compare_exchange_strong(begun, 0,
                                                     std::memory_order_relaxed);
    return res;
  }

  caf::invoke_message_result consume(caf::mailbox_element& x) override {
    // CAF reads the timeout of the behavior at the end of the run.
    if (!this->bhvr_stack_.empty())
      scheduling::prefetch(&this->bhvr_stack_.back().timeout());
    if (direct_ == nullptr || !x.mid.is_async() || !direct_(*this, x))
      return Base::consume(x);
    return caf::invoke_message_result::consumed;
  }

  /// Passes each message of the type `T` straight to `Handler(self, x)`, which
  /// must be what the behavior does with it. CAF's search of the behavior reads
  /// several more cache lines. `Self` points to the class of this actor.
  template <class Self, class T, void (*Handler)(Self, const T&)>
  void handle_directly() {
    direct_ = [](resident_actor& self, caf::mailbox_element& x) {
      const auto& content = x.content();
      if (!content.match_elements<T>())
        return false;
      self.current_element_ = &x;
      Handler(static_cast<Self>(&self), content.get_as<T>(0));
      return true;
    };
  }

  bool cleanup(caf::error&& why, caf::execution_unit* host) override {
    lease_->shut(); // killed or thrown out: nobody may enter any more
    return Base::cleanup(std::move(why), host);
  }

  /// The counters and the lease, shared with the directory and with deliveries
  /// that are on their way.
  const std::shared_ptr<jindou::lease>& lease() const {
    return lease_;
  }

  /// Keeps `x` alive until the actor has ended and its last delivery is gone.
  /// The response to a delivery can then use `x` through a plain pointer, and
  /// the cores do not all write its reference count.
  void keep_with_lease(std::shared_ptr<const void> x) {
    static_cast<keeping_lease&>(*lease_).kept = std::move(x);
  }

  /// Lets the actor go on for this long before others have their turn. For the
  /// few that serve many: the scheduler counts turns, and a pusher that gets
  /// one among a thousand channels falls behind all of them.
  void set_turn(std::chrono::nanoseconds turn) {
    turn_ = turn;
  }

  /// Whether this turn brings more after the message that is being handled. An
  /// actor that leaves its work for the last message of a turn hands on one
  /// batch instead of many.
  bool more_waits() {
    return !this->mailbox().empty();
  }

  /// Runs one handler for `events` events; what it throws costs this message,
  /// never the actor.
  template <class F>
  void guarded(std::uint64_t events, F f) {
    lease_->handled.fetch_add(events, std::memory_order_relaxed);
    active_.store(true, std::memory_order_relaxed);
    reminded(std::move(f));
  }

  /// The same for a tick. Counts as no activity: an actor that is reminded of
  /// its deadlines more often than it may be idle would never retire.
  template <class F>
  void reminded(F f) {
    try {
      f();
    } catch (const std::exception& e) {
      lease_->faults.fetch_add(1, std::memory_order_relaxed);
      this->on_fault(e.what());
    }
  }

  /// Told of every exception; set by the state.
  void set_quarantine(quarantine_fun f) {
    quarantine_ = std::move(f);
  }

private:
  struct keeping_lease : jindou::lease {
    std::shared_ptr<const void> kept;
  };

  void on_fault(std::string_view reason) {
    if (!quarantine_)
      return;
    try {
      quarantine_(reason);
    } catch (const std::exception&) {
      // Out of memory, most likely: what is left of the event ends at its
      // deadline, and the actor goes on.
      lease_->faults.fetch_add(1, std::memory_order_relaxed);
    }
  }

  std::shared_ptr<jindou::lease> lease_ = std::make_shared<keeping_lease>();
  /// Returns false if the message is left to the behavior.
  bool (*direct_)(resident_actor&, caf::mailbox_element&) = nullptr;
  std::chrono::nanoseconds turn_{0};
  /// Whether this turn had more than ticks.
  std::atomic<bool> active_{true};
  quarantine_fun quarantine_;
};

/// What the factory of a resident actor gets as `self`.
template <class Handle, class State>
using resident_pointer
  = caf::stateful_actor<State, resident_actor<typename Handle::base>>*;

/// A resident with its lease: what a directory keeps.
template <class Handle>
struct resident_ref {
  Handle handle;
  std::shared_ptr<jindou::lease> lease;
};

/// Returns the start of an actor's memory, which has its reference count.
template <class Handle>
const void* memory_start_of(const Handle& x) {
  return caf::actor_cast<caf::actor_control_block*>(x);
}

/// Loads ahead what a sender writes: the lease, and the start of the actor with
/// its reference count and its mailbox. Both may be null.
inline void prefetch_for_delivery(const void* actor, const void* its_lease) {
  constexpr std::size_t bytes_to_mailbox = 256;
  scheduling::memory_hints hints;
  hints.add(actor, bytes_to_mailbox);
  hints.add_shared(its_lease, sizeof(lease));
  hints.prefetch();
}

/// Returns the memory that each run of an actor uses.
template <class Handle>
scheduling::memory_hints memory_of(const resident_ref<Handle>& x) {
  using actor = resident_actor<typename Handle::base>;
  scheduling::memory_hints res;
  res.add(memory_start_of(x.handle),
          CAF_CACHE_LINE_SIZE + sizeof(actor) + hot_state_bytes);
  res.add_shared(x.lease.get(), sizeof(lease));
  return res;
}

/// Finds the lease of an actor that was just spawned. `State` is the state of
/// its factory.
template <class State, class Handle>
resident_ref<Handle> ref_of(Handle hdl) {
  using concrete = std::remove_pointer_t<resident_pointer<Handle, State>>;
  auto* ptr
    = static_cast<concrete*>(caf::actor_cast<caf::abstract_actor*>(hdl));
  auto lease = ptr->lease();
  return {std::move(hdl), std::move(lease)};
}

} // namespace jindou::actors
