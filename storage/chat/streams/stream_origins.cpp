#include "storage/chat/streams/stream_origins.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/try.hpp"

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
  TRY(row, control_value(in.rows(), origin_row_name(client_msg_no)));
  auto bytes = std::move(row).value_or("");
  le_reader fields{as_bytes(bytes)};
  TRY(found, in.channels().find(fields.number<chan_t>()));
  std::optional<stream_origin> res;
  if (found != nullptr) {
    auto id = fields.number<message_id>();
    res = {found->row.key, std::string{fields.text(fields.left())}, id};
  }
  return res;
}

result<std::optional<std::string>>
origin_sender(keyed_tables& in, chan_t chan_no,
              std::string_view client_msg_no) {
  auto row = control_value(in, origin_row_name(client_msg_no));
  if (!row || !*row)
    return row;
  le_reader fields{as_bytes(**row)};
  if (fields.number<chan_t>() != chan_no)
    return std::optional<std::string>{};
  fields.number<message_id>();
  return std::optional<std::string>{fields.text(fields.left())};
}

result<void> drop_stream_origin(state& in, chan_t chan_no,
                                std::string_view client_msg_no) {
  TRY(sender, origin_sender(in.rows(), chan_no, client_msg_no));
  if (sender)
    in.rows().drop<control_row>(origin_row_name(client_msg_no));
  return {};
}

} // namespace jindou::storage
