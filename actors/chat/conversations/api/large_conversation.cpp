#include "actors/chat/conversations/api/large_conversation.hpp"

#include "actors/http/api/render_aside.hpp"

#include <cstddef>
#include <functional>
#include <utility>

namespace jindou::actors::http {

bool is_large_conversation(std::span<const stored_message> shown) {
  constexpr std::size_t small_bytes_max = 1 << 20;
  std::size_t bytes = 0;
  for (const auto& x : shown)
    bytes += x.body.payload.size();
  return bytes > small_bytes_max;
}

waiting<result<std::string>> large_conversation_json(http_call& call,
                                                     large_conversation x) {
  constexpr std::size_t further_bytes = 32 << 10;
  std::function<std::string()> work = [all = std::move(x)] {
    auto res
      = conversation_json(all.uid, all.of, all.found, all.show, all.streams);
    res.reserve(res.size() + further_bytes);
    return res;
  };
  co_return co_await render_aside(call, std::move(work));
}

} // namespace jindou::actors::http
