#include "messages/log/state/duplicate_window.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/options.hpp"

#include <string>
#include <variant>

namespace jindou {

duplicate_window window_of(const option_values& x) {
  return {x.storage.dedupe_records,
          static_cast<std::uint32_t>(whole_ms(x.storage.dedupe_age) / 1'000)};
}

byte_vector record_of(const duplicate_window& x) {
  byte_vector value;
  append_le(value, x.records_max);
  append_le(value, x.age_s_max);
  byte_vector res;
  auto fits
    = command::encode(command::control_put{std::string{duplicate_window::name},
                                           std::string{as_text(value)}},
                      res);
  JINDOU_ASSERT(fits == errc::none);
  return res;
}

std::optional<duplicate_window> window_in(byte_span rec) {
  if (command::op{record::peek(rec).op} != command::control_put::declared.code)
    return std::nullopt;
  auto x = command::decode(rec);
  const auto* put = x ? std::get_if<command::control_put>(&*x) : nullptr;
  if (put == nullptr || put->name != duplicate_window::name)
    return std::nullopt;
  return decode_window(put->value);
}

std::optional<duplicate_window> decode_window(std::string_view value) {
  le_reader in{as_bytes(value)};
  duplicate_window res{in.number<std::uint64_t>(), in.number<std::uint32_t>()};
  if (!in.done() || !res.known()
      || res.records_max > duplicate_window::records_end)
    return std::nullopt;
  return res;
}

} // namespace jindou
