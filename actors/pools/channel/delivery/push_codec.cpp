#include "actors/pools/channel/delivery/push_codec.hpp"

#include "actors/pools/channel/delivery/push_items.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"

#include <utility>

namespace jindou::actors {

namespace {

void append_sized(byte_vector& out, std::string_view text) {
  append_le(out, static_cast<std::uint32_t>(text.size()));
  jindou::append_text(out, text);
}

std::string_view read_push_name(le_reader& in) {
  auto size = in.number<std::uint32_t>();
  if (size > limits::wire_string_bytes_max)
    in.refuse();
  return in.text(size);
}

void read_push_item(le_reader& in, const shared_bytes& body, push_content& to) {
  auto seq = in.number<std::uint64_t>();
  auto time = in.number<std::uint64_t>();
  auto bytes = in.take(in.number<std::uint32_t>());
  auto message = command::decode_append(bytes);
  if (!message)
    return in.refuse();
  auto end = body.size() - in.left();
  add_item(to, {body.window(end - bytes.size(), end), *message, seq, time});
}

} // namespace

byte_vector encode_push(const push_content& content, message_seq after,
                        std::span<const std::string> receivers) {
  byte_vector out;
  append_le(out, content.channel.type);
  append_sized(out, content.channel.id);
  append_sized(out, content.channel_id);
  append_le(out, after);
  append_le(out, static_cast<std::uint32_t>(receivers.size()));
  for (auto& uid : receivers)
    append_sized(out, uid);
  append_le(out, static_cast<std::uint32_t>(content.items.size()));
  for (auto& item : content.items) {
    append_le(out, item.stored.seq);
    append_le(out, item.stored.time);
    append_sized(out, as_text(item.stored.record.span()));
  }
  return out;
}

result<remote_push> decode_push(const shared_bytes& body) {
  le_reader in{body.span()};
  remote_push res;
  res.channel.type = in.number<std::uint8_t>();
  res.channel.id = read_push_name(in);
  res.content = std::make_shared<push_content>();
  res.content->channel = res.channel;
  res.content->channel_id = read_push_name(in);
  res.content->foreign = true;
  res.after = in.number<std::uint64_t>();
  std::vector<std::string> receivers;
  for (auto n = in.number<std::uint32_t>(); n > 0 && in.good(); --n)
    receivers.emplace_back(read_push_name(in));
  for (auto n = in.number<std::uint32_t>(); n > 0 && in.good(); --n)
    read_push_item(in, body, *res.content);
  if (!in.done() || res.channel.id.empty() || res.content->items.empty())
    return errc::corrupt;
  if (!receivers.empty())
    res.receivers
      = std::make_shared<const std::vector<std::string>>(std::move(receivers));
  return res;
}

byte_vector encode_confirm_request(const confirm_request& x) {
  byte_vector out;
  append_le(out, x.id);
  append_le(out, x.channel.type);
  append_sized(out, x.channel.id);
  return out;
}

result<confirm_request> decode_confirm_request(byte_span body) {
  le_reader in{body};
  confirm_request res;
  res.id = in.number<std::uint64_t>();
  res.channel.type = in.number<std::uint8_t>();
  res.channel.id = read_push_name(in);
  if (!in.done())
    return errc::corrupt;
  return res;
}

} // namespace jindou::actors
