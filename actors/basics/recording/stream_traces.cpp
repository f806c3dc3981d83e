#include "actors/basics/recording/stream_traces.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors {

namespace {

/// Includes a quarter for the allocator and the blocks of the deque.
std::size_t stream_trace_bytes(const stream_trace& x) {
  const auto texts
    = x.channel.id.size() + x.from_uid.size() + x.type.size() + x.key.size();
  return (sizeof(stream_trace) + texts) * 5 / 4;
}

} // namespace

void stream_traces::add(stream_trace x) {
  const auto is_notable = x.verdict != errc::none
                          || x.ended_us - x.began_us >= slow_stream_event_us;
  const std::scoped_lock guard{mx_};
  auto& to = is_notable ? notable_ : usual_;
  to.bytes += stream_trace_bytes(x);
  to.events.push_back(std::move(x));
  for (; to.bytes > part_bytes_; to.events.pop_front())
    to.bytes -= stream_trace_bytes(to.events.front());
}

std::vector<stream_trace> stream_traces::find(
  const std::function<bool(const stream_trace&)>& wanted) const {
  std::vector<stream_trace> res;
  const std::scoped_lock guard{mx_};
  for (const auto* from : {&usual_, &notable_})
    std::ranges::copy_if(from->events, std::back_inserter(res), wanted);
  return res;
}

} // namespace jindou::actors
