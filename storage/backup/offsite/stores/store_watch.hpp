#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <list>
#include <mutex>

namespace jindou::storage::offsite {

/// What the object stores of one address have found out. Any thread may use it.
class store_watch {
public:
  using clock = std::chrono::steady_clock;

  /// An operation without a time limit, for as long as this object lives.
  class operation {
  public:
    explicit operation(store_watch& of) : of_(of) {
      const std::lock_guard lock{of_.mutex_};
      own_ = of_.last_steps_.insert(of_.last_steps_.end(), clock::now());
    }

    operation(const operation&) = delete;
    operation& operator=(const operation&) = delete;

    ~operation() {
      const std::lock_guard lock{of_.mutex_};
      of_.last_steps_.erase(own_);
    }

    void note_step() const {
      const std::lock_guard lock{of_.mutex_};
      *own_ = clock::now();
    }

  private:
    store_watch& of_;
    std::list<clock::time_point>::iterator own_;
  };

  /// True if an operation has made no step since `time`.
  bool hangs_since(clock::time_point time) const {
    const std::lock_guard lock{mutex_};
    return std::ranges::any_of(last_steps_,
                               [time](auto x) { return x <= time; });
  }

  std::atomic<bool> is_on_disk_of_store{false};
  std::atomic<bool> is_versioned{false};
  /// True if the bucket has refused to delete the versions of an object.
  std::atomic<bool> keeps_versions{false};

private:
  mutable std::mutex mutex_;
  std::list<clock::time_point> last_steps_;
};

} // namespace jindou::storage::offsite
