#include "actors/http/webhooks/presence/session_records.hpp"

#include "actors/sessions/presence/session_key.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/little_endian.hpp"

namespace jindou::actors::webhooks {

namespace {

/// The first byte of a login that has a device id.
constexpr std::uint8_t named_login = 2;

} // namespace

/// The layout is the size and the CRC-32 of the body, and then the body: the
/// online bit, the device flag, the connection and the uid. A `named_login` has
/// the size of the device id and that id before the uid.
void append_session_record(byte_vector& out, const online_change& x) {
  byte_vector body;
  const auto is_named = x.online && !x.device_id.empty();
  append_le(body, is_named ? named_login : static_cast<std::uint8_t>(x.online));
  append_le(body, x.device.flag);
  append_le(body, x.device.connection);
  if (is_named) {
    append_le(body, static_cast<std::uint16_t>(x.device_id.size()));
    jindou::append_text(body, x.device_id);
  }
  jindou::append_text(body, x.uid);
  append_le(out, static_cast<std::uint32_t>(body.size()));
  append_le(out, crc32_of(as_text(body)));
  out.insert(out.end(), body.begin(), body.end());
}

std::vector<online_session> open_sessions_in(byte_span records) {
  std::map<session_key_view, std::pair<std::uint8_t, std::string_view>> devices;
  for (le_reader in{records}; in.left() > 0;) {
    auto size = in.number<std::uint32_t>();
    auto crc = in.number<std::uint32_t>();
    auto bytes = in.take(size);
    le_reader body{bytes};
    const auto kind = body.number<std::uint8_t>();
    auto flag = body.number<std::uint8_t>();
    auto connection = body.number<connection_id>();
    const auto device_id
      = body.text(kind == named_login ? body.number<std::uint16_t>() : 0);
    const session_key_view key{body.text(body.left()), connection};
    if (!body.good() || crc != crc32_of(as_text(bytes)))
      break;
    if (kind != 0)
      devices[key] = {flag, device_id};
    else
      devices.erase(key);
  }
  std::vector<online_session> res;
  res.reserve(devices.size());
  for (auto& [key, x] : devices)
    res.push_back(
      {std::string{key.first}, {key.second, x.first}, std::string{x.second}});
  return res;
}

} // namespace jindou::actors::webhooks
