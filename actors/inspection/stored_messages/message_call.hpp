#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

/// A running command that reads stored messages. All its steps run on the
/// thread of the shell commands, so that none delays a thread of the store.
struct message_call {
  node_parts of;
  request asked;
  reply_ptr<table> answer;
  /// The channel in the first argument. `find` has none.
  channel_key channel = {};
  bool stale = false;

  /// Calls `is_done` every millisecond until it returns true, or until the
  /// deadline of the command.
  void poll(std::function<bool()> is_done) const;

  /// Returns a reply for any thread. `then` gets its result.
  template <class T>
  reply_ptr<T> expect(std::function<void(const result<T>&)> then) const {
    struct slot {
      std::optional<result<T>> value;
      std::atomic<bool> ready{false};
    };
    auto shared = std::make_shared<slot>();
    poll([shared, next = std::move(then)] {
      if (!shared->ready || !shared->value)
        return false;
      next(*shared->value);
      return true;
    });
    return make_reply<T>([shared](result<T> x) {
      shared->value.emplace(std::move(x));
      shared->ready = true;
    });
  }

  /// Responds with `x` and the fact `stale`.
  void finish(table x) const;

  void fail(errc why) const;
};

using message_call_ptr = std::shared_ptr<message_call>;

/// Waits for a read barrier in the groups of `keys`, or in all groups if it is
/// empty. It then sets `stale` and calls `then`.
void after_barrier(const message_call_ptr& call,
                   const std::vector<std::uint64_t>& keys,
                   std::function<void()> then);

} // namespace jindou::actors::inspection
