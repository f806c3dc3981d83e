#pragma once

#include <mutex>
#include <utility>

namespace jindou::actors {

/// A value that several threads share, and that is reachable only under its
/// lock.
template <class T>
class synchronized {
public:
  /// Points to the value, and holds the lock until it is destroyed. It must not
  /// exist during a `co_await`.
  class pointer {
  public:
    explicit pointer(synchronized& of) : guard_(of.mutex_), value_(&of.value_) {
      // nop
    }

    T* operator->() const {
      return value_;
    }

    T& operator*() const {
      return *value_;
    }

  private:
    std::unique_lock<std::mutex> guard_;
    T* value_;
  };

  synchronized() : value_() {
    // nop
  }

  explicit synchronized(T value) : value_(std::move(value)) {
    // nop
  }

  pointer lock() {
    return pointer{*this};
  }

private:
  std::mutex mutex_;
  T value_;
};

} // namespace jindou::actors
