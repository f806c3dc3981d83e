#include "messages/catalog/command.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"
#include "messages/log/commands/body_fields.hpp"

#include <array>
#include <limits>
#include <type_traits>

namespace jindou::command {

namespace {

constexpr std::size_t append_text_at = 36;        // in the body
constexpr std::size_t former_append_text_at = 32; // without the last lengths

bool fits_names(const append_message& x) {
  constexpr std::size_t max = std::numeric_limits<std::uint16_t>::max();
  return x.from_uid.size() <= max && x.client_msg_no.size() <= max
         && x.channel_id.size() <= max && x.topic.size() <= max
         && x.stream_no.size() <= max && x.sent_id.size() <= max
         && x.payload.size() <= limits::command_bytes_max;
}

void write_flagged_fields(const append_message& x, writer& out) {
  if ((x.flags & append_flags::imported) != 0)
    out.number(x.imported_seq);
  if ((x.flags & append_flags::replaced) != 0)
    out.number(x.sent_checksum);
  if ((x.flags & append_flags::mentions) != 0)
    out.value(x.mentions);
  if ((x.flags & append_flags::list_version) != 0)
    out.number(x.list_version);
  if ((x.flags & append_flags::file_keys) != 0)
    out.value(x.file_keys);
  if ((x.flags & append_flags::has_reply) != 0)
    out.number(x.reply.parent_seq)
      .number(x.reply.parent_id)
      .number(x.reply.choice);
  if ((x.flags & append_flags::has_details) != 0)
    out.number(x.details.flags)
      .number(x.details.card_version)
      .number(x.details.label)
      .number(x.details.quote);
}

bool write_body(const append_message& x, byte_vector& bytes) {
  if (!fits_names(x))
    return false;
  writer out{bytes};
  auto id = x.chan_no == 0 ? x.channel_id : std::string_view{};
  out.number(x.message_id);
  out.number(x.chan_no);
  out.number(x.expire);
  out.number(static_cast<std::uint16_t>(x.from_uid.size()));
  out.number(static_cast<std::uint16_t>(x.client_msg_no.size()));
  out.number(static_cast<std::uint16_t>(id.size()));
  out.number(static_cast<std::uint16_t>(x.topic.size()));
  out.number(static_cast<std::uint32_t>(x.payload.size()));
  out.number(x.channel_type);
  out.number(x.setting);
  out.number(x.flags);
  out.number(static_cast<std::uint16_t>(x.stream_no.size()));
  out.number(static_cast<std::uint16_t>(x.sent_id.size()));
  for (auto text : {x.from_uid, x.client_msg_no, id, x.topic, x.stream_no,
                    x.sent_id, x.payload})
    append_text(bytes, text);
  write_flagged_fields(x, out);
  return out.fits();
}

template <class Command>
bool write_body(const Command& x, byte_vector& bytes) {
  writer out{bytes};
  Command::fields(x, out.number(body_version));
  return out.fits();
}

template <class Command>
result<any> read_body(byte_span rec) {
  body_reader in{record::body_of(rec)};
  Command res;
  Command::fields(res, in);
  if (!in.done())
    return errc::corrupt;
  return any{std::move(res)};
}

void read_flagged_fields(le_reader& texts, append_message& res) {
  if ((res.flags & append_flags::imported) != 0)
    res.imported_seq = texts.number<std::uint32_t>();
  if ((res.flags & append_flags::replaced) != 0)
    res.sent_checksum = texts.number<std::uint64_t>();
  if ((res.flags & append_flags::mentions) != 0)
    res.mentions = texts.text(texts.number<std::uint32_t>());
  if ((res.flags & append_flags::list_version) != 0)
    res.list_version = texts.number<std::uint64_t>();
  if ((res.flags & append_flags::file_keys) != 0)
    res.file_keys = texts.text(texts.number<std::uint32_t>());
  if ((res.flags & append_flags::has_reply) != 0)
    res.reply = {texts.number<std::uint32_t>(), texts.number<std::uint64_t>(),
                 texts.number<std::uint64_t>()};
  if ((res.flags & append_flags::has_details) != 0)
    res.details
      = {texts.number<std::uint16_t>(), texts.number<std::uint32_t>(),
         texts.number<std::uint32_t>(), texts.number<std::uint32_t>()};
}

result<append_message> read_append(byte_span rec) {
  auto former = rec[0] == std::byte{record::former_format};
  auto text_at = former ? former_append_text_at : append_text_at;
  auto body = record::body_of(rec);
  if (body.size() < text_at)
    return errc::corrupt;
  auto p = body.data();
  append_message res;
  res.message_id = load_le<std::uint64_t>(p);
  res.chan_no = load_le<std::uint32_t>(p + 8);
  res.expire = load_le<std::uint32_t>(p + 12);
  res.channel_type = load_le<std::uint8_t>(p + 28);
  res.setting = load_le<std::uint8_t>(p + 29);
  res.flags = load_le<std::uint16_t>(p + 30);
  le_reader texts{body.subspan(text_at)};
  res.from_uid = texts.text(load_le<std::uint16_t>(p + 16));
  res.client_msg_no = texts.text(load_le<std::uint16_t>(p + 18));
  res.channel_id = texts.text(load_le<std::uint16_t>(p + 20));
  res.topic = texts.text(load_le<std::uint16_t>(p + 22));
  if (!former) {
    res.stream_no = texts.text(load_le<std::uint16_t>(p + 32));
    res.sent_id = texts.text(load_le<std::uint16_t>(p + 34));
  }
  res.payload = texts.text(load_le<std::uint32_t>(p + 24));
  read_flagged_fields(texts, res);
  if (!texts.done() || (res.chan_no != 0 && !res.channel_id.empty()))
    return errc::corrupt;
  return res;
}

template <>
result<any> read_body<append_message>(byte_span rec) {
  auto msg = read_append(rec);
  return msg ? result<any>{any{*msg}} : result<any>{msg.error()};
}

template <class... Commands>
constexpr auto readers_of(std::type_identity<std::variant<Commands...>>) {
  return std::array{&read_body<Commands>...};
}

/// In the order of the codes.
constexpr auto body_readers = readers_of(std::type_identity<any::variant>{});

bool is_command(byte_span rec) {
  return record::has_head(rec)
         && record::peek(rec).kind == record::kind::command;
}

} // namespace

op op_of(const any& x) {
  return static_cast<op>(x.index() + 1); // the variant stands in their order
}

errc encode(const any& x, byte_vector& out) {
  auto start = out.size();
  out.resize(start + record::head_bytes); // zero
  out[start] = std::byte{record::format};
  store_le(out.data() + start + 12,
           static_cast<std::uint8_t>(record::kind::command));
  store_le(out.data() + start + 13, static_cast<std::uint8_t>(op_of(x)));
  auto fits = std::visit([&](auto& cmd) { return write_body(cmd, out); }, x);
  if (fits && out.size() - start <= limits::command_bytes_max)
    return errc::none;
  out.resize(start);
  return errc::too_large;
}

result<any> decode(byte_span rec) {
  if (!is_command(rec))
    return errc::corrupt;
  auto code = record::peek(rec).op;
  if (code == 0 || code > op_count)
    return errc::corrupt;
  return body_readers[code - 1U](rec);
}

std::uint64_t payload_checksum(std::string_view payload) {
  return std::uint64_t{payload.size()} << 32
         | record::crc32c(as_bytes(payload));
}

result<append_message> decode_append(byte_span rec) {
  if (!is_command(rec)
      || record::peek(rec).op
           != static_cast<std::uint8_t>(append_message::declared.code))
    return errc::corrupt;
  return read_append(rec);
}

} // namespace jindou::command
