#include "storage/state/formats/stream_origins.hpp"

#include "messages/basics/little_endian.hpp"

#include <string>
#include <utility>

namespace jindou::storage {

namespace {

std::string origin_row_name(std::string_view client_msg_no) {
  return std::string{stream_origin_prefix}.append(client_msg_no);
}

} // namespace

void put_stream_origin(state& in, chan_t chan_no,
                       const command::append_message& x) {
  byte_vector row;
  append_le(row, chan_no);
  append_le(row, x.message_id);
  append_text(row, x.from_uid);
  put_control(in.rows(), origin_row_name(x.client_msg_no),
              std::string{as_text(row)});
}

result<std::optional<stream_origin>>
stream_origin_of(state& in, std::string_view client_msg_no) {
  auto row = control_value(in.rows(), origin_row_name(client_msg_no));
  if (!row)
    return row.error();
  auto bytes = std::move(*row).value_or("");
  le_reader fields{as_bytes(bytes)};
  auto found = in.channels().find(fields.number<chan_t>());
  if (!found)
    return found.error();
  std::optional<stream_origin> res;
  if (*found != nullptr) {
    auto id = fields.number<message_id>();
    res = {(*found)->row.key, std::string{fields.text(fields.left())}, id};
  }
  return res;
}

result<void> drop_stream_origin(state& in, chan_t chan_no,
                                std::string_view client_msg_no) {
  auto name = origin_row_name(client_msg_no);
  auto row = control_value(in.rows(), name);
  if (!row)
    return row.error();
  auto bytes = std::move(*row).value_or("");
  if (le_reader{as_bytes(bytes)}.number<chan_t>() == chan_no)
    in.rows().drop<control_row>(name);
  return {};
}

} // namespace jindou::storage
