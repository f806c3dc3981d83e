#include "actors/chat/history/api/command_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::actors::http {

command_sync_request parse_command_sync(json_fields& x) {
  constexpr std::size_t limit_unless_given = 200;
  command_sync_request out;
  out.uid = x.user("uid");
  out.limit = static_cast<std::size_t>(std::min<std::int64_t>(
    x.number("limit", 0, INT64_MAX), limits::history_rows_max));
  if (out.limit == 0)
    out.limit = limit_unless_given;
  x.refuse_if(is_blank(out.uid), "uid must not be empty");
  return out;
}

std::string parse_command_ack(json_fields& x) {
  auto uid = parse_uid(x);
  x.refuse_if(x.number("last_message_seq", 0, UINT32_MAX) == 0,
              "last_message_seq must not be 0");
  return uid;
}

} // namespace jindou::actors::http
