#include "actors/pools/pusher/recv_writer.hpp"

#include "actors/pools/pusher/event_forms.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "actors/sessions/recv_memory.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/threads/card_digests.hpp"

#include <algorithm>
#include <memory>

namespace jindou::actors {

namespace {

/// `group_cipher` needs about ten times this much memory, and keeps it.
constexpr std::size_t grouped_bytes_max = 64 << 10;

/// In a one-to-one chat, the signed fields differ between the receivers.
bool suits_group_cipher(const push_content& x) {
  std::size_t bytes = 0;
  for (const auto& item : x.items)
    bytes += item.stored.record.size();
  return x.channel.type != channel_type::person && bytes <= grouped_bytes_max;
}

bool has_sent_pressed_card(std::string_view uid, const push_item& x) {
  return x.card_sender != 0 && x.card_sender == sender_digest(uid);
}

/// The adapter trusts a notice only if it has no sender. But some EasySDKs drop
/// their connection at such a message.
bool reads_v3_ids(const session_identity& who, const push_content& x) {
  return who.v3_forms && (who.json_rpc || !x.is_notice);
}

} // namespace

wire::recv_frame recv_for(const push_content& content, const push_item& item,
                          std::string_view receiver, bool v3_ids) {
  auto& body = item.stored.body;
  wire::recv_frame f;
  f.flags = wire::flags_of(static_cast<std::uint8_t>(body.flags & 0x7));
  f.quiet = item.card_sender != 0 && !has_sent_pressed_card(receiver, item);
  if (receiver == body.from_uid || f.quiet)
    f.flags.red_dot = false;
  f.keeps_unread = (body.flags & command::append_flags::keeps_unread) != 0;
  f.press = item.press;
  f.setting = body.setting;
  if (v3_ids || body.from_uid != well_known::system_uid)
    f.from_uid = body.from_uid;
  f.from_name = item.from_name;
  f.from_role = static_cast<std::uint8_t>(item.from_role);
  f.channel_id = content.channel_id;
  if (v3_ids)
    f.channel_id = without_command_suffix(f.channel_id);
  f.channel_type = content.channel.type;
  if (f.channel_type == channel_type::person && f.channel_id == receiver)
    f.channel_id = f.from_uid;
  f.expire = body.expire;
  f.expires_at_ms = item.expires_at;
  f.client_msg_no = body.client_msg_no;
  f.stream_no = item.stream_no;
  f.stream_id = body.message_id;
  f.message_id = static_cast<std::int64_t>(body.message_id);
  f.message_seq = static_cast<std::uint32_t>(item.stored.seq);
  f.timestamp = static_cast<std::int32_t>(item.stored.time / 1'000);
  f.topic = body.topic;
  f.payload = body.payload;
  return f;
}

void recv_writer::begin(std::shared_ptr<const push_content> content) {
  grouped_.clear();
  if (content == content_)
    return;
  content_ = std::move(content);
  shared_.clear();
}

/// Returns how many of the `next` receivers come before the next call.
std::size_t recv_writer::look_ahead(std::span<const presence::device> next) {
  grouped_.clear();
  if (!group_ || !suits_group_cipher(*content_))
    return next.size();
  std::size_t n = 0;
  auto v3_ids = false; // the ids are signed
  for (; n < next.size() && grouped_.size() < wire::group_cipher::receivers_max;
       ++n) {
    const auto& who = *next[n].who;
    if (grouped_.empty())
      v3_ids = reads_v3_ids(who, *content_);
    if (who.encrypted && v3_ids == reads_v3_ids(who, *content_))
      grouped_.push_back(&who.keys);
  }
  if (grouped_.size() < 2) {
    grouped_.clear();
    return n;
  }
  group_->begin(grouped_);
  for (const auto& item : content_->items)
    group_->add(recv_for(*content_, item, {}, v3_ids));
  return n;
}

const recv_block& recv_writer::write(std::string_view receiver,
                                     const session& to,
                                     const session_identity& who) {
  if (who.encrypted || !is_as_for_others(*content_, receiver, to)) {
    fill(own_, receiver, to, who);
    return own_;
  }
  const auto spoken = dialect_of(to, who);
  for (auto& [which, block] : shared_)
    if (which == spoken)
      return block;
  recv_block fresh; // shared only when it is whole: filling may throw
  fill(fresh, receiver, to, who);
  return shared_.emplace_back(spoken, std::move(fresh)).second;
}

bool is_as_for_others(const push_content& x, std::string_view receiver,
                      const session& to) {
  if (x.channel.type == channel_type::person)
    return false; // named after the other end
  for (auto& item : x.items)
    if ((item.origin != 0 && item.origin == to.id())
        || item.stored.body.from_uid == receiver
        || has_sent_pressed_card(receiver, item))
      return false;
  return true;
}

void recv_writer::fill(recv_block& x, std::string_view receiver,
                       const session& to, const session_identity& who) {
  out_.clear();
  x.frames.clear();
  const auto& items = content_->items;
  for (std::size_t i = 0; i < items.size(); ++i)
    if (items[i].origin == 0 || items[i].origin != to.id())
      append(x, i, receiver, to.transport().websocket, who);
  if (content_->event)
    append_event(x, receiver, to.transport().websocket, who);
  x.bytes = {};
  if (out_.empty())
    return;
  auto id = as_bytes(content_->channel.id);
  auto owner = recv_memory::make(out_.size() + id.size());
  auto* id_at = std::copy(out_.begin(), out_.end(), owner.get());
  std::copy(id.begin(), id.end(), id_at);
  x.channel_type = content_->channel.type;
  x.channel_id = as_text(byte_span{id_at, id.size()});
  x.bytes = {owner, owner.get(), out_.size()};
}

wire::group_cipher::sealed recv_writer::seal(std::size_t index,
                                             wire::recv_frame f,
                                             const session_identity& who) {
  if (const auto at = std::ranges::find(grouped_, &who.keys);
      at != grouped_.end())
    return group_->result(index,
                          static_cast<std::size_t>(at - grouped_.begin()));
  cipher_.use(who.keys);
  payload_.clear();
  cipher_.encrypt(as_bytes(f.payload), payload_);
  f.payload = as_text(payload_);
  msg_key_ = cipher_.sign(f);
  return {f.payload, {msg_key_.data(), msg_key_.size()}};
}

void recv_writer::append(recv_block& x, std::size_t index,
                         std::string_view receiver, bool websocket,
                         const session_identity& who) {
  const auto& item = content_->items[index];
  auto f = recv_for(*content_, item, receiver, reads_v3_ids(who, *content_));
  if (who.without_streams)
    f.setting &= static_cast<std::uint8_t>(
      ~(wire::setting::stream | wire::setting::old_stream));
  if (who.encrypted) {
    const auto sealed = seal(index, f, who);
    f.payload = sealed.payload;
    f.msg_key = sealed.msg_key;
  }
  auto begin = out_.size();
  if (append_frame(who, websocket, f, out_) == errc::none)
    x.frames.push_back({item.stored.body.message_id, begin, out_.size(),
                        !f.flags.no_persist, item.mark, f.message_seq});
}

void recv_writer::append_event(recv_block& x, std::string_view receiver,
                               bool websocket, const session_identity& who) {
  const auto& event = *content_->event;
  const auto add = [&](const wire::event_frame& f) {
    if (append_frame(who, websocket, f, out_) == errc::none)
      x.frames.push_back({0, 0, out_.size(), false, nullptr});
  };
  if (event.parts)
    return add(
      stream_event_for(*content_, receiver, who.v3_forms, event_data_));
  for (std::string_view rest = event.json; !rest.empty();) {
    auto data = event.needs_opt_in ? rest.substr(0, rest.find('\n')) : rest;
    rest.remove_prefix(std::min(rest.size(), data.size() + 1));
    add({{}, event.id, event.type, event.timestamp, data});
  }
}

} // namespace jindou::actors
