#pragma once

#include "messages/pools/event.hpp"
#include "messages/pools/small_mutex.hpp"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

namespace jindou {

/// What holds places in the queue of an actor: a batch that waits or is worked
/// on. Stands in the line of its `queue_state`, so it must not move.
struct queued {
  /// Of the first event, if there are several kinds.
  // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): not set yet
  event_type kind{};
  std::int64_t places = 0;
  /// Steady clock, nanoseconds.
  std::int64_t arrived_ns = 0;
  queued* before = nullptr;
  queued* behind = nullptr;
  /// Who has sent its messages, or null. Other threads read the text, so it
  /// must not change while the batch stands in the line.
  const std::string* sender = nullptr;
};

/// A copy of a `queued` for the shell.
struct queued_copy {
  event_type kind;
  std::int64_t places = 0;
  std::int64_t arrived_ns = 0;
  std::string sender;
};

/// What any thread may know of an actor without asking it: how many events
/// hold a place and since when, and whether it admits more. One
/// word serves as depth, bound and passivation flag, so that an actor can
/// never retire while somebody stands between look-up and mailbox.
class queue_state {
public:
  enum class admission { open, full, closed };

  /// Puts `x` at the end of the line. It takes its places, all or none; a batch
  /// alone always fits, and what takes none is never refused.
  admission enter(queued& x, std::int64_t limit) {
    std::lock_guard guard{mx_};
    auto v = word_.load(std::memory_order_relaxed);
    if (v < 0)
      return admission::closed;
    if (x.places > 0 && v > 0 && v + x.places > limit)
      return admission::full;
    word_.store(v + x.places);
    if (v + x.places > most_.load(std::memory_order_relaxed))
      most_.store(v + x.places, std::memory_order_relaxed);
    x.before = last_;
    (last_ == nullptr ? first_ : last_->behind) = &x;
    last_ = &x;
    if (x.before == nullptr)
      oldest_ns_.store(x.arrived_ns, std::memory_order_release);
    return admission::open;
  }

  /// Takes `x` out of the line and gives its places back.
  void leave(queued& x) {
    std::lock_guard guard{mx_};
    (x.before == nullptr ? first_ : x.before->behind) = x.behind;
    (x.behind == nullptr ? last_ : x.behind->before) = x.before;
    if (x.before == nullptr)
      oldest_ns_.store(first_ == nullptr ? 0 : first_->arrived_ns,
                       std::memory_order_release);
    word_.store(word_.load(std::memory_order_relaxed) - x.places);
  }

  /// Closes the queue if nobody stands in the line. The actor saves its state
  /// first.
  bool retire() {
    std::lock_guard guard{mx_};
    if (first_ != nullptr || closed())
      return false;
    word_.store(closed_word);
    return true;
  }

  /// Closes the queue in any case: the actor has ended.
  void shut() {
    std::lock_guard guard{mx_};
    auto v = word_.load(std::memory_order_relaxed);
    if (v >= 0)
      word_.store(v + closed_word);
  }

  std::int64_t depth() const {
    return std::max<std::int64_t>(0, word_.load(std::memory_order_acquire));
  }

  /// The most that `depth` has ever been.
  std::int64_t most() const {
    return most_.load(std::memory_order_relaxed);
  }

  bool closed() const {
    return word_.load() < 0;
  }

  /// When the oldest event came that has no answer yet: the one in work, as
  /// they are worked off in order. 0: there is none. The caller also sees
  /// what earlier events have caused, such as work in another queue.
  std::int64_t oldest_ns() const {
    return oldest_ns_.load(std::memory_order_acquire);
  }

  /// Copies the first `n` of the line.
  std::vector<queued_copy> head(std::size_t n) const {
    std::vector<queued_copy> res;
    res.reserve(n);
    std::lock_guard guard{mx_};
    for (auto* x = first_; x != nullptr && res.size() < n; x = x->behind)
      res.push_back({x->kind, x->places, x->arrived_ns,
                     x->sender == nullptr ? std::string{} : *x->sender});
    return res;
  }

private:
  static constexpr std::int64_t closed_word = INT64_MIN / 2;

  mutable small_mutex mx_;
  std::atomic<std::int64_t> word_{0};
  std::atomic<std::int64_t> most_{0};
  std::atomic<std::int64_t> oldest_ns_{0};
  queued* first_ = nullptr;
  queued* last_ = nullptr;
};

} // namespace jindou
