#include "actors/chat/groups/api/channel_requests.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/notes.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <string>
#include <utility>
#include <vector>

// The calls for the staff of a ticket, who read and write its notes.

namespace jindou::actors::http {

namespace {

channel_key parse_ticket(json_fields& x) {
  auto res = parse_subscriber_list(x);
  x.refuse_if(res.type != channel_type::group,
              "channel_type must be 2, because only a group has notes");
  x.refuse_if(has_special_characters(res.id) || is_command_channel(res.id),
              "channel_id must not contain @, # or &, or end in ____cmd");
  return res;
}

/// A misspelled field must not remove the staff.
command::staff_put parse_staff(json_fields& x) {
  command::staff_put res{parse_ticket(x), x.names("uids")};
  x.refuse_if(!x.exact_names("uids"), "field uids is needed, but may be empty");
  x.refuse_if(res.uids.size() > keyed::staff_row::staff_max,
              "field uids has more than 500 elements");
  x.refuse_if(res.channel.id.size() > command::staff_put::ticket_bytes_max,
              "the channel_id of a group with notes has at most 1000 bytes");
  return res;
}

json_response put_staff(http_call& call, command::staff_put x) {
  const auto done
    = co_await replace_staff(call, std::move(x.channel), std::move(x.uids));
  if (!done && done.error() == errc::not_allowed)
    co_return notes_id_taken();
  CO_TRY(done);
  co_return ok_json();
}

json_response list_staff(http_call& call, channel_key ticket) {
  CO_TRY(all, co_await read_staff(call, std::move(ticket)));
  const auto json_of
    = [](const keyed::staff_row& x) { return json_text(x.uid); };
  co_return json_object{}.array("uids", all, json_of).end();
}

} // namespace

std::span<const route> notes_routes() {
  static constexpr route rows[]{
    route::write("/channel/notes_set", steps<parse_staff, put_staff>)
      .coded()
      .failures(social_failure),
    route::read("/channel/notes", steps<parse_ticket, list_staff>)
      .coded()
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
