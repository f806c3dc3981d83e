#pragma once

#include "actors/waiting_line.hpp"
#include "messages/limits.hpp"
#include "messages/pools/user.hpp"

#include <cstdint>
#include <utility>
#include <variant>

namespace jindou::actors {

/// The batches that wait at one user, read event by event. Pure.
class event_queue {
public:
  /// A CONNECT is a batch of its own.
  static bool is_login(const user_delivery& x) {
    return begins_with<connect_request>(x);
  }

  /// False: a CONNECT, and too many of them wait.
  bool push(const user_delivery_ptr& x) {
    auto connects = is_login(*x);
    if (connects && logins_ >= limits::logins_waiting_max)
      return false;
    waiting_.push_back({x});
    logins_ += connects ? 1 : 0;
    return true;
  }

  /// The next event, or null. Answers the batches that have none left.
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

  /// Takes what `peek` has shown.
  const user_event& take() {
    auto& res = current()->content.events[next_++];
    logins_ -= std::holds_alternative<connect_request>(res) ? 1 : 0;
    return res;
  }

  /// Takes the next event of the current batch if it is a `Frame`.
  template <class Frame>
  const Frame* take_if() {
    auto& events = current()->content.events;
    auto* res
      = next_ < events.size() ? std::get_if<Frame>(&events[next_]) : nullptr;
    next_ += res == nullptr ? 0 : 1;
    return res;
  }

  /// Turns to the next batch if the current one is used up and SENDs of the
  /// same session follow. The one left behind is the caller's to answer.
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

  /// Batches behind the current one.
  std::size_t size() const {
    return waiting_.size();
  }

  /// Notes that all batches wait for an operator who holds the user.
  void note_held(std::int64_t now_ms) {
    auto note
      = [=](entry& x) { x.held_ms = x.held_ms == 0 ? now_ms : x.held_ms; };
    note(current_);
    for (auto& x : waiting_)
      note(x);
  }

  /// When that was first noted of the current batch; 0: never.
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

  void next_batch() {
    current_ = waiting_.pop_front();
    next_ = 0;
  }

  waiting_line<entry> waiting_;
  entry current_;
  std::size_t next_ = 0;
  std::size_t logins_ = 0;
};

} // namespace jindou::actors
