#include "actors/pools/user/user_marks.hpp"

#include "actors/pools/user/mark_port.hpp"
#include "actors/pools/user/user.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"
#include "messages/wire/reason.hpp"

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// This is enough for 100 chats with ids of about 150 bytes.
constexpr std::size_t mark_command_bytes_max = 32 << 10;

bool may_be_mark_command(const wire::send_frame& f, errc verdict) {
  return f.channel_id == well_known::system_uid
         && f.channel_type == channel_type::person && f.flags.no_persist
         && f.payload.size() <= mark_command_bytes_max
         && (verdict == errc::none || verdict == errc::send_banned);
}

/// Errors: those of `mark_port::parse`.
result<std::vector<asked_mark>> marks_in(mark_port& service,
                                         const wire::send_frame& f,
                                         const session_identity& from) {
  if (!service.admits_payload(from.uid, f.payload.size()))
    return errc::unsupported;
  byte_vector plain;
  if (from.encrypted && decrypt_payload(f, from, plain) != errc::none)
    return errc::unsupported; // The handler `decrypt` rejects it.
  return service.parse(from.encrypted ? as_text(plain) : f.payload, from.uid);
}

/// An earlier release would accept the command as a message that is not stored,
/// with sequence number 0. So 1 tells the client that the marks are stored.
/// The wait is long on purpose, so it does not count as the latency of a SEND.
reply_ptr<void> sendack_for(const user_services& services, session_ptr to,
                            const wire::send_frame& f) {
  wire::sendack_frame ack;
  ack.flags = f.flags;
  ack.client_seq = f.client_seq;
  ack.message_id
    = static_cast<std::int64_t>(services.ids->next(services.now_ms()));
  return make_reply<void>(
    [stats = services.stats, to = std::move(to), ack,
     number = std::string{f.client_msg_no}](result<void> outcome) mutable {
      ack.client_msg_no = number;
      ack.message_seq = outcome ? 1 : 0;
      ack.reason = static_cast<std::uint8_t>(
        wire::reason_of(outcome ? errc::none : outcome.error()));
      stats->add(counter::mark_commands);
      stats->add(counter::mark_commands_failed, outcome ? 0 : 1);
      stats->add(counter::frames_out);
      const auto who = to->identity();
      if (!who)
        return;
      byte_vector out;
      (void)append_frame(*who, to->transport().websocket, ack, out,
                         who->json_rpc ? to->take_request(ack.client_seq) : "");
      to->send(shared_bytes{std::move(out)}, to, {1});
      to->answered(1);
    });
}

} // namespace

step mark_handler::run(sending& x) {
  const auto& services = *x.self->services_;
  for (std::size_t i = 0; x.who && i < x.items.size();) {
    const auto& frame = *x.frames[i];
    auto marks = may_be_mark_command(frame, x.items[i].verdict)
                   ? marks_in(*services.marks, frame, *x.who)
                   : errc::unsupported;
    if (!marks && marks.error() == errc::unsupported) {
      ++i;
      continue;
    }
    const auto& from = x.from->content.from;
    auto answer = sendack_for(services, from, frame);
    services.traces->took_marks(from->id(), frame);
    x.remove(i);
    if (!marks)
      answer->answer(marks.error());
    else
      services.marks->take({from->id(), x.who->uid, *std::move(marks),
                            std::move(answer),
                            write_deadline_of(boot_clock_ms(), 0)});
  }
  return step::next();
}

} // namespace jindou::actors
