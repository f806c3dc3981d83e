#include "messages/raft/target_level.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"

#include <string>
#include <variant>

namespace jindou {

byte_vector target_level_record(feature_level level) {
  byte_vector value;
  append_le(value, level);
  byte_vector res;
  auto fits
    = command::encode(command::control_put{std::string{target_level_name},
                                           std::string{as_text(value)}},
                      res);
  JINDOU_ASSERT(fits == errc::none);
  return res;
}

std::optional<feature_level> decode_target_level(byte_span value) {
  if (value.size() != sizeof(feature_level))
    return std::nullopt;
  return load_le<feature_level>(value.data());
}

std::optional<feature_level> target_level_in(byte_span rec) {
  if (command::op{record::peek(rec).op} != command::control_put::declared.code)
    return std::nullopt;
  auto x = command::decode(rec);
  const auto* put = x ? std::get_if<command::control_put>(&*x) : nullptr;
  if (put == nullptr || put->name != target_level_name)
    return std::nullopt;
  return decode_target_level(as_bytes(put->value));
}

} // namespace jindou
