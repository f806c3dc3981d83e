#pragma once

#include "actors/pools/mailbox_access.hpp"
#include "messages/pools/lease.hpp"
#include "messages/scheduling/memory_hints.hpp"
#include "messages/scheduling/prefetch.hpp"

#include <caf/actor_cast.hpp>
#include <caf/error.hpp>
#include <caf/execution_unit.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/resumable.hpp>
#include <caf/sec.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <exception>
#include <functional>
#include <memory>
#include <typeinfo>
#include <utility>

namespace jindou::actors {

/// What an actor does about an event whose handler threw, told the reason.
using quarantine_fun = std::function<void(std::string_view)>;

/// The last fields of `resident_actor` and the first of an actor's state take
/// so many bytes together. They should hold all that a usual event needs. Each
/// run of the actor loads them ahead.
constexpr std::size_t hot_actor_bytes = 256;

/// Base of every user, channel and pusher. Sits between the state and CAF's
/// base: counts turns and time, closes the lease when the actor ends in
/// whatever way, and catches what a handler throws.
///
/// It has its own run loop, because CAF's reads a dozen cache lines for what
/// these actors do not use: priorities, streams, `after`, `skip` and `await`.
template <class Base>
class resident_actor : public Base {
public:
  using Base::Base;

  caf::resumable::resume_result resume(caf::execution_unit* eu,
                                       std::size_t max) override {
    scheduling::prefetch(hot_memory(), hot_actor_bytes);
    scheduling::prefetch(this->ctrl());
    scheduling::prefetch(lease_.get(), jindou::lease::hot_bytes);
    const auto t0 = std::chrono::steady_clock::now().time_since_epoch();
    lease_->begin_turn(t0.count());
    auto lives
      = (std::exchange(unit_, eu) == eu && eu != nullptr) || this->activate(eu);
    // Who may go on for a while looks at the clock behind each message: one may
    // take long.
    const auto may_go_on = [&](std::size_t handled) {
      if (!has_turn_ || handled == 0)
        return handled < max;
      return std::chrono::steady_clock::now().time_since_epoch() - t0 < turn_;
    };
    for (std::size_t handled = 0; lives && may_go_on(handled); ++handled) {
      const auto x = reader_.take(*this);
      if (!x)
        break;
      lives = handle_message(*x);
    }
    const auto t1 = std::chrono::steady_clock::now().time_since_epoch();
    lease_->busy_ns.fetch_add(static_cast<std::uint64_t>((t1 - t0).count()),
                              std::memory_order_relaxed);
    if (std::exchange(active_, false))
      lease_->last_active_ns.store(t1.count(), std::memory_order_relaxed);
    lease_->running_since_ns.store(0, std::memory_order_relaxed);
    if (!lives)
      return caf::resumable::done;
    return reader_.try_sleep(*this) ? caf::resumable::awaiting_message
                                    : caf::resumable::resume_later;
  }

  /// Passes each message of the type `T` straight to the one of the `Handlers`
  /// that takes `(Self, const T&)`. It must do what the behavior does with the
  /// message, and must not quit. CAF's search of the behavior reads several
  /// more cache lines. `Self` points to the class of this actor.
  template <auto... Handlers>
  void handle_directly() {
    direct_ = [](resident_actor& self, caf::mailbox_element& x) {
      return (self.pass_to(Handlers, x) || ...);
    };
  }

  /// Returns the start of the `hot_actor_bytes`.
  const void* hot_memory() const {
    return &lease_;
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
    has_turn_ = turn.count() > 0;
  }

  /// Whether this turn brings more after the message that is being handled. An
  /// actor that leaves its work for the last message of a turn hands on one
  /// batch instead of many.
  bool more_waits() {
    return reader_.has_more(*this);
  }

  /// Runs one handler for `events` events; what it throws costs this message,
  /// never the actor.
  template <class F>
  void guarded(std::uint64_t events, F f) {
    lease_->handled.fetch_add(events, std::memory_order_relaxed);
    active_ = true;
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
  // With its reference counts it takes three cache lines. jemalloc starts a
  // block of that size at a line.
  static_assert(sizeof(keeping_lease) == 176);

  /// Returns false if the actor has ended.
  bool handle_message(caf::mailbox_element& x) {
    try {
      if (direct_ != nullptr && x.mid.is_async() && direct_(*this, x))
        return true;
    } catch (...) { // As in CAF, what a handler lets escape ends the actor.
      this->quit(caf::sec::runtime_error);
      return !this->finalize();
    }
    return this->reactivate(x) != Base::activation_result::terminated
           && !this->finalize();
  }

  template <class Self, class T>
  bool pass_to(void (*handler)(Self, const T&), caf::mailbox_element& x) {
    using element = caf::mailbox_element_vals<T>;
    if (typeid(x) != typeid(element))
      return false;
    this->current_element_ = &x;
    handler(static_cast<Self>(this), x.content().get_as<T>(0));
    return true;
  }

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

  quarantine_fun quarantine_;
  std::chrono::nanoseconds turn_{0};

  // Each run reads these. The state follows them.
  alignas(scheduling::cache_line_bytes) std::shared_ptr<jindou::lease> lease_
    = std::make_shared<keeping_lease>();
  /// Returns false if the message is left to the behavior.
  bool (*direct_)(resident_actor&, caf::mailbox_element&) = nullptr;
  /// That of the last run. Null until the actor has started.
  caf::execution_unit* unit_ = nullptr;
  mailbox_reader reader_;
  bool has_turn_ = false;
  /// Whether this turn had more than ticks.
  bool active_ = true;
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

/// Loads ahead what a sender writes: the start of the lease, and the actor's
/// reference count and inbox. Both may be null.
inline void prefetch_for_delivery(const void* actor, const void* its_lease) {
  constexpr std::size_t bytes_to_inbox = 232;
  if (actor != nullptr)
    scheduling::prefetch(static_cast<const char*>(actor) + bytes_to_inbox);
  scheduling::prefetch(actor);
  scheduling::prefetch(its_lease);
}

/// Returns the memory that each run of an actor uses.
template <class Handle>
scheduling::memory_hints memory_of(const resident_ref<Handle>& x) {
  const auto* actor = static_cast<resident_actor<typename Handle::base>*>(
    caf::actor_cast<caf::abstract_actor*>(x.handle));
  scheduling::memory_hints res;
  res.add(actor->hot_memory(), hot_actor_bytes);
  res.add_shared(x.lease.get(), lease::hot_bytes);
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
