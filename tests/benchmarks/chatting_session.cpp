#include "tests/benchmarks/chatting_session.hpp"

#include "apps/bench/network/chat/chat_mix.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/wire/codec.hpp"

#include <utility>
#include <variant>

namespace jindou::bench {

chatting_session::chatting_session(std::uint32_t user, chat_tally& tally,
                                   io_port& io)
    : quiet_session(user + 1, io), uid_(chat_uid(user)), tally_(tally) {
  // nop
}

user_delivery_ptr chatting_session::make_login() {
  wire::connect_frame f;
  f.version = wire::latest_version;
  f.uid = f.device_id = uid_;
  return make_batch({}, connect_request{f, false});
}

user_delivery_ptr chatting_session::make_close() {
  return make_batch({}, session_closed{});
}

user_delivery_ptr chatting_session::make_message(const std::string& channel,
                                                 bool group) {
  const auto payload = payload_of(std::to_string(last_seq_), false);
  wire::send_frame f;
  f.flags.red_dot = true;
  f.channel_id = channel;
  f.channel_type = group ? channel_type::group : channel_type::person;
  f.payload = payload;
  return make_send(f);
}

user_delivery_ptr chatting_session::make_marks() {
  std::unique_lock guard{mutex_};
  const auto all = std::exchange(unreported_, {});
  guard.unlock();
  if (all.empty())
    return nullptr;
  std::string payload = R"({"type":99,"cmd":"markRead","param":{"channels":[)";
  for (const auto& [id, seq] : all)
    payload += channel_fields(id, id.starts_with('g') ? "2" : "1")
               + R"(,"read_seq":)" + std::to_string(seq) + "},";
  payload.back() = ']';
  payload += "}}";
  tally_.marks += all.size();
  wire::send_frame f;
  f.flags.no_persist = true;
  f.channel_id = well_known::system_uid;
  f.channel_type = channel_type::person;
  f.payload = payload;
  return make_send(f);
}

/// The views of the delivered frame point into its own encoded bytes.
user_delivery_ptr chatting_session::make_send(wire::send_frame f) {
  const auto number = uid_ + '-' + std::to_string(++last_seq_);
  f.client_seq = last_seq_;
  f.client_msg_no = number;
  byte_vector out;
  (void)wire::encode(f, wire::latest_version, out);
  const shared_bytes bytes{std::move(out)};
  const auto read = wire::decode(bytes.span(), wire::latest_version);
  ++tally_.open;
  return make_batch(
    bytes, std::get<wire::send_frame>(std::get<wire::decoded>(read).frame));
}

user_delivery_ptr chatting_session::make_batch(shared_bytes bytes,
                                               user_event event) {
  user_batch batch{
    uid_, shared_from_this(), std::move(bytes), {std::move(event)}};
  return std::make_shared<user_delivery>(
    std::move(batch), 1, [&tally = tally_](user_batch&, errc outcome) {
      tally.rejected += outcome == errc::none ? 0 : 1;
    });
}

void chatting_session::welcome(shared_bytes) {
  ++tally_.logins;
}

session::pushed chatting_session::append(shared_bytes frames, frame_count) {
  for (auto rest = frames.span(); !rest.empty();) {
    const auto x
      = std::get<wire::decoded>(wire::decode(rest, wire::latest_version));
    on_frame(x.frame);
    rest = rest.subspan(x.bytes);
  }
  return pushed::queued;
}

void chatting_session::on_frame(const wire::frame& f) {
  if (const auto* ack = std::get_if<wire::sendack_frame>(&f)) {
    --tally_.open;
    if (ack->reason != static_cast<std::uint8_t>(wire::reason::success))
      ++tally_.rejected;
    else if (!ack->flags.no_persist)
      ++tally_.messages;
  }
  const auto* recv = std::get_if<wire::recv_frame>(&f);
  if (recv != nullptr && recv->flags.no_persist) {
    ++tally_.notices;
  } else if (recv != nullptr) {
    const std::lock_guard guard{mutex_};
    unreported_[std::string{recv->channel_id}] = recv->message_seq;
  }
}

} // namespace jindou::bench
