#pragma once

#include "actors/http/api/api_error.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/steps.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <utility>

namespace jindou::actors::http {

/// Reads a page of chats again while `read` fails with `errc::not_subscribed`,
/// which means that the user has lost or gained a chat during the read. The
/// page cannot just lack that row, because no later call may name the chat.
/// Shape: `read` takes whether this is the last attempt.
template <class Read>
json_response read_until_stable(http_call& call, Read read) {
  // A new member gets the conversation one log entry after the membership.
  static constexpr std::array pauses_ms{1, 4, 16, 64, 256};
  auto page = co_await read(false);
  for (std::size_t i = 0;
       i < pauses_ms.size() && !page && page.error() == errc::not_subscribed;
       ++i) {
    co_await call.pause(std::chrono::milliseconds{pauses_ms[i]});
    page = co_await read(i + 1 == pauses_ms.size());
  }
  if (!page)
    co_return unavailable_for(
      page.error() == errc::not_subscribed ? errc::busy : page.error());
  co_return *std::move(page);
}

} // namespace jindou::actors::http
