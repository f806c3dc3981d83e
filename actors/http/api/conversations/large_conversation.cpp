#include "actors/http/api/conversations/large_conversation.hpp"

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

waiting<errc> append_large_conversation(http_call& call, large_conversation x,
                                        std::string& to) {
  std::function<std::string()> work = [all = std::move(x)] {
    return conversation_json(all.uid, all.of, all.found, all.show, all.streams);
  };
  const auto text = co_await render_aside(call, std::move(work));
  if (!text)
    co_return text.error();
  to += *text;
  co_return errc::none;
}

} // namespace jindou::actors::http
