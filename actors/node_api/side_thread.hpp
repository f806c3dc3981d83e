#pragma once

#include "actors/node_api/node_call.hpp"

#include <boost/asio/execution_context.hpp>
#include <boost/asio/this_coro.hpp>

#include <functional>
#include <memory>
#include <utility>

namespace jindou::actors {

/// Runs `work` on a thread that belongs to `loop`, after all earlier work. The
/// first call starts that thread, and the end of the loop drops waiting work.
/// `work` is also dropped if it throws, or if the thread cannot be started.
void post_to_side_thread(boost::asio::execution_context& loop,
                         std::function<void()> work);

/// Lets the system prefer all other threads of the node to the calling one,
/// from now on.
void lower_priority_of_this_thread();

/// Returns the result of a long computation, without holding the event loop of
/// the call. The call can end first, so `work` must own all its data.
/// Errors: `errc::unknown` at the deadline, `errc::lost` if it was dropped.
template <class T>
waiting<result<T>> compute_aside(node_call& call, std::function<T()> work) {
  const auto executor = co_await boost::asio::this_coro::executor;
  const auto replies = call.expect<T>();
  // Work that nobody waits for any more must not delay other calls.
  const auto awaited = std::make_shared<bool>();
  post_to_side_thread(
    boost::asio::query(executor, boost::asio::execution::context),
    [work = std::move(work), answer = replies.reply(),
     weak = std::weak_ptr{awaited}] {
      if (!weak.expired())
        answer->answer(work());
    });
  co_return co_await replies.one();
}

} // namespace jindou::actors
