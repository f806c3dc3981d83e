#include "messages/chat/streams/stream_result.hpp"

#include <algorithm>

namespace jindou {

const stream_state* shown_among(std::span<const stream_state> all) {
  const auto has_main
    = std::ranges::count(all, main_stream, &stream_state::key) > 0;
  const auto shown = std::ranges::find_if(all, [has_main](const auto& x) {
    return !x.has_had_private_event()
           && (has_main ? x.key == main_stream : x.key != finish_stream);
  });
  return shown != all.end() ? &*shown : nullptr;
}

const stream_state* result_among(std::span<const stream_state> all) {
  const auto* shown = shown_among(all);
  const auto finished = std::ranges::any_of(all, [](const auto& x) {
    return x.key == finish_stream && !x.has_had_private_event();
  });
  return shown != nullptr && (finished || has_ended(shown->status)) ? shown
                                                                    : nullptr;
}

} // namespace jindou
