#include "actors/chat/history/api/send_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/v3/left_out_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

void check_channel_of(json_fields& x, const send_request& request) {
  // The id of an agent channel names both ends: `user@agent`.
  auto whole = request.channel_type == channel_type::agent
               && split_channel_id(request.channel_id)
               && request.channel_id.find_first_of("#&") == std::string::npos;
  x.refuse_if(!whole && has_special_characters(request.channel_id),
              "channel_id must not contain @, # or &");
  need_plain_sender(x, request.channel_type, request.from_uid);
}

/// Bytes of the names that a RECV has beside the payload.
std::size_t name_bytes_of(const send_request& x) {
  constexpr std::size_t made_number = 33; // where none is given
  auto channel = std::max(x.channel_id.size(), x.from_uid.size());
  for (const auto& uid : x.subscribers)
    channel = std::max(channel, uid.size());
  return x.from_uid.size() + channel + x.topic.size()
         + std::max(x.client_msg_no.size(), made_number);
}

/// What receivers could not take is refused here.
void check_payload_of(json_fields& x, const send_request& request) {
  auto most = limits::payload_bytes_beside(name_bytes_of(request));
  x.refuse_if(request.payload.empty(), "payload must not be empty");
  x.refuse_if(request.payload.size() > most, "field payload is too long");
}

void check_receivers_of(json_fields& x, const send_request& request) {
  auto to_channel = !is_blank(request.channel_id);
  auto to_list = !request.subscribers.empty();
  x.refuse_if(!to_channel && !to_list,
              "channel_id or subscribers must be given");
  x.refuse_if(to_channel && to_list,
              "channel_id and subscribers must not be given both");
  x.refuse_if(to_list && !request.flags.sync_once,
              "subscribers need header.sync_once = 1");
}

void read_client_msg_no(json_fields& x, send_request& to) {
  to.client_msg_no = x.name("client_msg_no");
  if (is_blank(to.client_msg_no))
    to.client_msg_no.clear();
}

void check_once_of(json_fields& x, const send_request& request) {
  if (!request.once)
    return;
  x.refuse_if(request.client_msg_no.empty(), "once needs a client_msg_no");
  x.refuse_if(request.flags.no_persist
                || request.channel_id == well_known::online_command_channel,
              "once needs a stored message, so it cannot have no_persist");
}

/// Reads the fields that both calls have.
send_request read_message(json_fields& x) {
  need_no_left_out_field(x);
  send_request res;
  res.flags = read_header(x);
  res.flags.no_persist = x.flag("no_persist") || res.flags.no_persist;
  res.flags.sync_once = x.flag("sync_once") || res.flags.sync_once;
  res.from_uid = x.name("from_uid");
  if (res.from_uid.empty())
    res.from_uid = x.name("sender_uid");
  res.from_system_device = x.name("device_id") == well_known::system_device;
  res.setting = static_cast<std::uint8_t>(x.number("setting", 0, UINT8_MAX));
  res.topic = x.name("topic");
  if (!res.topic.empty())
    res.setting |= wire::setting::topic;
  return res;
}

} // namespace

send_request parse_send(json_fields& x) {
  auto out = read_message(x);
  auto named = read_channel(x);
  out.channel_id = std::move(named.id);
  out.channel_type = named.type;
  out.payload = x.payload(limits::payload_bytes_max);
  read_client_msg_no(x, out);
  out.once = x.flag("once");
  out.keep_unread = x.flag("keep_unread");
  out.expire = static_cast<std::uint32_t>(x.number("expire", 0, UINT32_MAX));
  if (x.flag("is_stream"))
    out.setting |= wire::setting::stream;
  out.subscribers = read_receivers(x, "subscribers");
  out.lacks_sender = out.from_uid.empty() && out.subscribers.empty()
                     && out.channel_type == channel_type::person
                     && !out.flags.no_persist && !out.flags.sync_once;
  if (out.from_uid.empty())
    out.from_uid = well_known::system_uid;
  check_payload_of(x, out);
  check_receivers_of(x, out);
  check_channel_of(x, out);
  check_once_of(x, out);
  return out;
}

send_request parse_send_batch(json_fields& x) {
  auto out = read_message(x);
  x.refuse_if((out.setting & wire::setting::stream) != 0,
              "a streamed message needs /message/send");
  out.channel_type = channel_type::person;
  out.payload = x.payload(limits::payload_bytes_max);
  out.subscribers = x.names("subscribers");
  out.once = x.flag("once");
  out.keep_unread = x.flag("keep_unread");
  if (out.once)
    read_client_msg_no(x, out);
  x.refuse_if(is_blank(out.from_uid), "from_uid must not be empty");
  x.refuse_if(has_special_characters(out.from_uid),
              "from_uid must not contain @, # or &");
  check_payload_of(x, out);
  need_uids(x, out.subscribers);
  check_once_of(x, out);
  return out;
}

} // namespace jindou::actors::http
