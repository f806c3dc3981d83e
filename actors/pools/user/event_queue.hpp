#pragma once

#include "actors/pools/waiting_line.hpp"
#include "messages/limits.hpp"
#include "messages/pools/user.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <variant>

namespace jindou::actors {

/// The queue of one user actor. Events arrive in batches and are taken one by
/// one. Pure.
class event_queue {
public:
  /// True if the batch is a CONNECT. A CONNECT is always alone in its batch.
  static bool is_login(const user_delivery& x) {
    return begins_with<connect_request>(x);
  }

  /// Appends a batch. Returns false if the batch is a CONNECT and too many
  /// CONNECTs are already waiting.
  bool push(const user_delivery_ptr& x) {
    auto connects = is_login(*x);
    if (connects && logins_ >= limits::logins_waiting_max)
      return false;
    if (current() || !waiting_.empty()) {
      waiting_.push_back({x});
      may_have_call_ = may_have_call_ || is_call(*x);
    } else { // A batch that comes alone needs no memory outside the actor.
      current_ = {x};
      next_ = 0;
    }
    if (connects)
      ++logins_;
    return true;
  }

  /// Removes and returns the oldest waiting batch of an API call, ahead of the
  /// batches of clients. Returns null if there is none. The caller must
  /// acknowledge the batch.
  user_delivery_ptr take_call() {
    if (!may_have_call_)
      return nullptr;
    auto* at = std::ranges::find_if(
      waiting_, [](const entry& one) { return is_call(*one.x); });
    may_have_call_ = at != waiting_.end();
    if (!may_have_call_)
      return nullptr;
    std::rotate(waiting_.begin(), at, at + 1);
    return waiting_.pop_front().x;
  }

  /// Returns the next event without removing it, or null if the queue is empty.
  /// When all events of a batch have been taken, this function also
  /// acknowledges the batch to its sender.
  const user_event* peek() {
    for (;; next_batch()) {
      if (current() && next_ < current()->content.events.size())
        return &current()->content.events[next_];
      if (auto done = std::exchange(current_.x, nullptr))
        done->answer(errc::none);
      if (waiting_.empty())
        return nullptr;
    }
  }

  /// Removes and returns the event that `peek` has returned.
  const user_event& take() {
    auto& res = current()->content.events[next_++];
    if (std::holds_alternative<connect_request>(res))
      --logins_;
    return res;
  }

  /// Removes and returns the next event of the current batch if it is a
  /// `Frame`. Returns null otherwise.
  template <class Frame>
  const Frame* take_if() {
    auto& events = current()->content.events;
    auto* res
      = next_ < events.size() ? std::get_if<Frame>(&events[next_]) : nullptr;
    next_ += res == nullptr ? 0 : 1;
    return res;
  }

  /// Lets the caller process the SENDs of several batches together. Moves to
  /// the next batch if the current one is finished and the next one starts with
  /// a SEND of the same session. Returns true in that case, and the caller must
  /// then acknowledge the finished batch to its sender.
  bool turn_to_more_sends() {
    if (next_ < current()->content.events.size() || waiting_.empty()
        || waiting_.front().x->content.from != current()->content.from
        || !begins_with<wire::send_frame>(*waiting_.front().x))
      return false;
    next_batch();
    return true;
  }

  const user_delivery_ptr& current() const {
    return current_.x;
  }

  /// Returns the number of batches that wait after the current one.
  std::size_t size() const {
    return waiting_.size();
  }

  /// Records that an operator has paused this actor with the shell's `hold`
  /// command. Each queued batch remembers since when it has been waiting for
  /// the paused actor.
  void note_held(std::int64_t now_ms) {
    auto note
      = [=](entry& x) { x.held_ms = x.held_ms == 0 ? now_ms : x.held_ms; };
    note(current_);
    for (auto& x : waiting_)
      note(x);
  }

  /// Returns the time since which the current batch has waited because an
  /// operator paused this actor. Returns 0 if no pause has delayed the batch.
  std::int64_t held_since_ms() const {
    return current_.held_ms;
  }

private:
  struct entry {
    user_delivery_ptr x;
    std::int64_t held_ms = 0;
  };

  template <class Event>
  static bool begins_with(const user_delivery& x) {
    auto& events = x.content.events;
    return !events.empty() && std::holds_alternative<Event>(events.front());
  }

  static bool is_call(const user_delivery& x) {
    return x.content.from == nullptr;
  }

  void next_batch() {
    current_ = waiting_.pop_front();
    next_ = 0;
  }

  waiting_line<entry> waiting_;
  entry current_;
  std::uint32_t next_ = 0;
  std::uint16_t logins_ = 0;
  /// False if no waiting batch is an API call, so that a search is needless.
  bool may_have_call_ = false;
};

} // namespace jindou::actors
