#include "messages/chat/streams/stream_result.hpp"

#include <algorithm>

namespace jindou {

namespace {

const stream_state* first_stream_that(std::span<const stream_state> all,
                                      auto fits) {
  const auto found = std::ranges::find_if(all, fits);
  return found != all.end() ? &*found : nullptr;
}

const stream_state* stream_with_key(std::span<const stream_state> all,
                                    std::string_view key) {
  return first_stream_that(all, [key](const auto& x) { return x.key == key; });
}

const stream_state* unless_private(const stream_state* x) {
  return x != nullptr && !x->has_had_private_event() ? x : nullptr;
}

} // namespace

const stream_state* shown_among(std::span<const stream_state> all) {
  if (const auto* main = stream_with_key(all, main_stream))
    return unless_private(main);
  const auto has_one_end = !all.empty() && all.front().has_one_end;
  const auto* finish = unless_private(stream_with_key(all, finish_stream));
  if (has_one_end && finish == nullptr)
    return nullptr;
  const auto* other = first_stream_that(all, [has_one_end](const auto& x) {
    return !x.has_had_private_event() && x.key != finish_stream
           && !(has_one_end && x.key.starts_with(step_key_prefix));
  });
  return other == nullptr && has_one_end ? finish : other;
}

const stream_state* result_among(std::span<const stream_state> all) {
  const auto* shown = shown_among(all);
  const auto* finish = unless_private(stream_with_key(all, finish_stream));
  return shown != nullptr && (finish != nullptr || has_ended(shown->status))
           ? shown
           : nullptr;
}

const stream_state* ending_among(std::span<const stream_state> all) {
  if (const auto* stop
      = first_stream_that(all, [](const auto& x) { return x.is_stopped(); }))
    return stop;
  for (const auto* x :
       {stream_with_key(all, main_stream), stream_with_key(all, finish_stream)})
    if (x != nullptr && has_ended(x->status))
      return x;
  return result_among(all);
}

} // namespace jindou
