#pragma once

#include <coroutine>
#include <exception>
#include <optional>
#include <utility>

namespace jindou::storage {

/// A coroutine of the search index. It starts at once, and runs until it ends
/// or waits at an `index_pause`. It needs no event loop: whoever resumes the
/// pause also continues all tasks that wait for it.
///
/// Destroying a task destroys the tasks for which it waits.
template <class T>
class [[nodiscard]] index_task {
public:
  struct promise_type;
  using handle = std::coroutine_handle<promise_type>;

  /// Continues the coroutine that has waited for the task.
  struct return_to_caller : std::suspend_always {
    std::coroutine_handle<> await_suspend(handle ended) const noexcept {
      return ended.promise().caller;
    }
  };

  struct promise_type {
    index_task get_return_object() {
      return index_task{handle::from_promise(*this)};
    }

    std::suspend_never initial_suspend() const noexcept {
      return {};
    }

    return_to_caller final_suspend() const noexcept {
      return {};
    }

    void return_value(T x) {
      value.emplace(std::move(x));
    }

    void unhandled_exception() {
      thrown = std::current_exception();
    }

    std::optional<T> value;
    std::exception_ptr thrown;
    std::coroutine_handle<> caller = std::noop_coroutine();
  };

  index_task(index_task&& other) noexcept
      : frame_(std::exchange(other.frame_, nullptr)) {
    // nop
  }

  ~index_task() {
    if (frame_)
      frame_.destroy();
  }

  bool is_done() const {
    return frame_.done();
  }

  /// Returns the result, or throws the exception of the coroutine.
  /// Shape: the task is done.
  T take() const {
    if (frame_.promise().thrown)
      std::rethrow_exception(frame_.promise().thrown);
    return *std::move(frame_.promise().value);
  }

  // -- for co_await -----------------------------------------------------------

  bool await_ready() const {
    return is_done();
  }

  void await_suspend(std::coroutine_handle<> caller) const {
    frame_.promise().caller = caller;
  }

  T await_resume() const {
    return take();
  }

private:
  explicit index_task(handle frame) : frame_(frame) {
    // nop
  }

  handle frame_;
};

/// The place where one task at a time waits for a response of its source.
class index_pause {
public:
  struct waiter : std::suspend_always {
    explicit waiter(index_pause& at) : pause(at) {
      // nop
    }

    void await_suspend(std::coroutine_handle<> task) const {
      pause.waiting_ = task;
    }

    index_pause& pause;
  };

  waiter wait() {
    return waiter{*this};
  }

  /// Shape: a task is waiting, and still exists.
  void resume() {
    std::exchange(waiting_, nullptr).resume();
  }

private:
  std::coroutine_handle<> waiting_;
};

} // namespace jindou::storage
