#include "messages/chat/users/user_export.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/text/hex.hpp"

namespace jindou {

std::string to_string(const export_cursor& x) {
  byte_vector fields;
  append_le(fields, x.part);
  append_le(fields, x.chan_no);
  append_le(fields, x.stage);
  append_le(fields, static_cast<std::uint32_t>(x.seq));
  append_le(fields, x.after.type);
  append_text(fields, x.after.id);
  return hex_of(fields);
}

std::optional<export_cursor> parse_export_cursor(std::string_view text) {
  const auto fields = parse_hex(text);
  if (!fields)
    return std::nullopt;
  le_reader from{*fields};
  export_cursor res;
  res.part = from.number<group_id>();
  res.chan_no = from.number<std::uint32_t>();
  res.stage = from.number<std::uint8_t>();
  res.seq = from.number<std::uint32_t>();
  res.after.type = from.number<std::uint8_t>();
  res.after.id = from.text(from.left());
  if (!from.good())
    return std::nullopt;
  return res;
}

} // namespace jindou
