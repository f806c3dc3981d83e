#include "actors/pools/user/responses.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "messages/metrics/counter.hpp"

#include <string>
#include <utility>

namespace jindou::actors {

namespace {

/// Whether a SEND was refused for what no honest client sends.
bool is_hostile(errc verdict) {
  return verdict == errc::too_large || verdict == errc::malformed
         || verdict == errc::bad_payload;
}

wire::sendack_frame sendack_of_item(const submit_item& item) {
  wire::sendack_frame ack;
  ack.flags = item.flags;
  ack.message_id = static_cast<std::int64_t>(item.message_id);
  ack.client_seq = item.client_seq;
  ack.client_msg_no = item.client_msg_no;
  ack.message_seq = static_cast<std::uint32_t>(item.seq);
  ack.press = item.press;
  ack.retry_after_ms = item.wait_ms;
  ack.reason = static_cast<std::uint8_t>(wire::reason_of(item.verdict));
  if (item.veto_reason != 0)
    ack.reason = item.veto_reason;
  return ack;
}

} // namespace

void acknowledge(const user_services& services, const user_delivery& from,
                 const std::vector<submit_item>& items,
                 std::int64_t committed_us) {
  auto began = steady_ns();
  const auto& to = from.content.from;
  auto who = to->identity();
  if (!who)
    return;
  byte_vector out;
  out.reserve(items.size() * 24);
  std::uint64_t refused = 0;
  std::uint64_t failed = 0;
  auto hostile = errc::none;
  for (const auto& item : items) {
    const auto ack = sendack_of_item(item);
    if (item.verdict != errc::none)
      ++refused;
    if (is_fault(item.verdict))
      ++failed;
    if (is_hostile(item.verdict))
      hostile = item.verdict;
    auto request
      = who->json_rpc ? to->take_request(item.client_seq) : std::string{};
    (void)append_frame(*who, to->transport().websocket, ack, out, request);
  }
  services.traces->answered(to->id(), items, committed_us);
  auto& stats = *services.stats;
  stats.add(counter::sends, items.size());
  stats.add(counter::frames_out, items.size());
  if (refused != 0)
    stats.add(counter::sends_refused, refused);
  if (hostile != errc::none)
    to->complain(hostile);
  to->send(shared_bytes{std::move(out)}, to, {items.size()});
  to->answered(items.size());
  const auto now = steady_ns();
  services.send_ack.ended_at(now, 0, began, items.size(), 0);
  services.sends.ended_at(now, from.arrived_ns(), began, items.size(), failed);
}

void answer_pings(const session_ptr& to, std::size_t n, metrics& stats) {
  auto who = to->identity();
  if (!who)
    return;
  stats.add(counter::frames_out, n);
  byte_vector out;
  for (std::size_t i = 0; i < n; ++i) {
    auto request = who->json_rpc ? to->take_request(0) : std::string{};
    (void)append_frame(*who, to->transport().websocket, wire::pong_frame{}, out,
                       request);
  }
  to->send(shared_bytes{std::move(out)}, to, {n});
}

} // namespace jindou::actors
