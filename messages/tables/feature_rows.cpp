#include "messages/tables/feature_rows.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/little_endian.hpp"

#include <string>

namespace jindou::keyed {

byte_vector encode_values(std::span<const value> xs) {
  byte_vector res;
  for (const auto& x : xs) {
    if (const auto* text = std::get_if<std::string>(&x)) {
      append_le(res, static_cast<std::uint32_t>(text->size()));
      append_text(res, *text);
    } else {
      append_le(res, static_cast<std::uint64_t>(std::get<std::int64_t>(x)));
    }
  }
  return res;
}

std::optional<row_values> decode_values(const description& of,
                                        byte_span bytes) {
  le_reader from{bytes};
  row_values res;
  for (const auto& x : of.columns()) {
    if (from.left() == 0)
      break;
    if (x.type == column_type::text)
      res.push_back(column_value(from.text(from.number<std::uint32_t>())));
    else
      res.push_back(column_value(from.number<std::uint64_t>()));
  }
  if (!from.done())
    return std::nullopt;
  return res;
}

errc check_limits(const description& of, std::span<const value> xs) {
  // Every replica applies this limit, so it must never change.
  constexpr std::size_t name_bytes_max = 1'024;
  for (std::size_t i = 0; i < xs.size(); ++i) {
    const auto& limits = of.columns()[i];
    const auto* text = std::get_if<std::string>(&xs[i]);
    const auto size
      = text != nullptr
          ? text->size()
          : static_cast<std::uint64_t>(std::get<std::int64_t>(xs[i]));
    if (size > limits.most || (is_name(limits.holds) && size > name_bytes_max))
      return text != nullptr ? errc::too_large : errc::invalid_argument;
    if (size < limits.least || (size == 0 && i + 1 == of.owner_columns()))
      return errc::invalid_argument;
  }
  return errc::none;
}

channel_key channel_in(std::span<const value> row, std::size_t i) {
  return {static_cast<std::uint8_t>(std::get<std::int64_t>(row[i - 1])),
          std::get<std::string>(row[i])};
}

data_owner owner_in(const description& of, std::span<const value> xs) {
  if (of.owned_by == owner::user)
    return data_owner::user(std::get<std::string>(xs[0]));
  return data_owner::channel(channel_in(xs, 1));
}

} // namespace jindou::keyed

namespace jindou {

namespace {

data_owner owner_of_encoded(std::uint8_t table, byte_span columns) {
  const auto* of = keyed::find_feature_table(keyed::table{table});
  JINDOU_ASSERT(of != nullptr);
  const auto values = keyed::decode_values(*of, columns);
  JINDOU_ASSERT(values && values->size() >= of->owner_columns());
  return keyed::owner_in(*of, *values);
}

} // namespace

data_owner command::owner_of(const table_put& x) {
  return owner_of_encoded(x.table, x.row);
}

data_owner command::owner_of(const table_drop& x) {
  return owner_of_encoded(x.table, x.prefix);
}

data_owner owner_of(const fetch_rows& x) {
  return keyed::owner_in(*x.range.of, x.range.start);
}

} // namespace jindou
