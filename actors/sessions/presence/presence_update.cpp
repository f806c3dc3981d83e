#include "actors/sessions/presence/presence_update.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <chrono>
#include <string_view>

namespace jindou::actors {

namespace {

/// The encoded device flag of a kick that matches every flag.
constexpr std::uint16_t any_device_flag = 256;

/// The encoded level of a device `without_level`.
constexpr std::uint8_t no_device_level = 2;

/// The tag of a `presence_gone` with `silent_s`. The other tags are the indexes
/// in `presence_change`.
constexpr std::uint8_t silent_gone_tag = 3;

/// The tag of a `presence_row` with a device id.
constexpr std::uint8_t named_row_tag = 4;

std::uint8_t tag_of(const presence_change& x) {
  if (const auto* row = std::get_if<presence_row>(&x);
      row != nullptr && !row->device_id.empty())
    return named_row_tag;
  const auto* gone = std::get_if<presence_gone>(&x);
  return gone != nullptr && gone->silent_s != 0
           ? silent_gone_tag
           : static_cast<std::uint8_t>(x.index());
}

struct change_writer {
  void name(std::string_view x) const {
    x = x.substr(0, limits::name_bytes_max);
    append_le(out, static_cast<std::uint16_t>(x.size()));
    jindou::append_text(out, x);
  }

  void operator()(const presence_row& x) const {
    name(x.uid);
    append_le(out, x.device.connection);
    append_le(out, x.device.flag);
    append_le(out, x.device.without_level
                     ? no_device_level
                     : static_cast<std::uint8_t>(x.device.level));
    append_le(out, x.device_hash);
    append_le(out, x.stamp);
    if (!x.device_id.empty())
      name(x.device_id);
  }

  void operator()(const presence_gone& x) const {
    name(x.uid);
    append_le(out, x.connection);
    if (x.silent_s != 0)
      append_le(out, x.silent_s);
  }

  void operator()(const presence_kick& x) const {
    auto& request = x.request;
    auto linger
      = std::clamp<std::int64_t>(request.linger.count(), 0, UINT16_MAX);
    name(request.uid);
    append_le(out, request.connection);
    append_le(out,
              request.flag ? std::uint16_t{*request.flag} : any_device_flag);
    append_le(out, static_cast<std::uint8_t>(request.why));
    name(request.text);
    append_le(out, static_cast<std::uint16_t>(linger));
    append_le(out, x.stamp);
  }

  byte_vector& out;
};

struct change_reader {
  template <class T>
  T up_to(T most) {
    auto x = in.number<T>();
    if (x > most)
      in.refuse();
    return std::min(x, most);
  }

  std::string name() {
    return std::string{in.text(up_to<std::uint16_t>(limits::name_bytes_max))};
  }

  presence_row row() {
    presence_row x;
    x.uid = name();
    x.device.connection = in.number<connection_id>();
    x.device.flag = in.number<std::uint8_t>();
    const auto level = up_to(no_device_level);
    x.device.without_level = level == no_device_level;
    if (!x.device.without_level)
      x.device.level = static_cast<device_level>(level);
    x.device_hash = in.number<std::uint64_t>();
    x.stamp = in.number<std::uint64_t>();
    return x;
  }

  presence_row named_row() {
    auto x = row();
    x.device_id = name();
    if (x.device_id.empty())
      in.refuse();
    return x;
  }

  presence_kick kick() {
    presence_kick x;
    x.request.uid = name();
    x.request.connection = in.number<connection_id>();
    if (auto flag = up_to(any_device_flag); flag != any_device_flag)
      x.request.flag = static_cast<std::uint8_t>(flag);
    x.request.why = static_cast<wire::reason>(in.number<std::uint8_t>());
    x.request.text = name();
    x.request.linger = std::chrono::milliseconds{in.number<std::uint16_t>()};
    x.stamp = in.number<std::uint64_t>();
    return x;
  }

  presence_gone silent_gone() {
    presence_gone x{name(), in.number<connection_id>(),
                    in.number<std::uint32_t>()};
    if (x.silent_s == 0)
      in.refuse();
    return x;
  }

  presence_change change() {
    switch (up_to(named_row_tag)) {
    case 0:
      return row();
    case 1:
      return presence_gone{name(), in.number<connection_id>()};
    case silent_gone_tag:
      return silent_gone();
    case named_row_tag:
      return named_row();
    default:
      return kick();
    }
  }

  le_reader in;
};

} // namespace

std::size_t encoded_size_of(const presence_change& x) {
  constexpr std::size_t numbers = 32;
  if (auto* row = std::get_if<presence_row>(&x))
    return numbers + row->uid.size() + row->device_id.size();
  if (auto* kick = std::get_if<presence_kick>(&x))
    return numbers + kick->request.uid.size() + kick->request.text.size();
  return numbers + std::get<presence_gone>(x).uid.size();
}

void drop_device_ids(presence_update& x) {
  for (auto& change : x.changes)
    if (auto* row = std::get_if<presence_row>(&change))
      row->device_id.clear();
}

byte_vector encode_presence(const presence_update& x) {
  byte_vector out;
  append_le<std::uint8_t>(out, x.begins_list ? 1 : 0);
  append_le<std::uint8_t>(out, x.ends_list ? 1 : 0);
  append_le(out, x.stamp);
  for (auto& change : x.changes) {
    append_le(out, tag_of(change));
    std::visit(change_writer{out}, change);
  }
  return out;
}

std::optional<presence_update> decode_presence(byte_span bytes) {
  if (bytes.size() > presence_update::full_bytes + 3 * limits::name_bytes_max)
    return std::nullopt;
  change_reader from{le_reader{bytes}};
  presence_update res;
  res.begins_list = from.up_to<std::uint8_t>(1) == 1;
  res.ends_list = from.up_to<std::uint8_t>(1) == 1;
  res.stamp = from.in.number<std::uint64_t>();
  while (from.in.good() && from.in.left() > 0)
    res.changes.push_back(from.change());
  if (!from.in.done())
    return std::nullopt;
  return res;
}

} // namespace jindou::actors
