#include "actors/chat/history/api/edits/edit_requests.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The limit of WuKongIM v3.
constexpr std::size_t request_id_bytes_max = 128;

std::uint64_t needed_decimal(json_fields& x, std::string_view name) {
  auto res = decimal_in(x.name(name));
  if (!res)
    x.refuse_if(true, "field " + std::string{name}
                        + " must be a string of digits without leading zeros");
  return res.value_or(0);
}

/// Returns the limit of a SEND with the names of this message.
std::size_t edited_payload_bytes_max(const channel_key& channel,
                                     const command::append_message& x) {
  auto shown = shown_channel_id(channel, x.from_uid);
  return limits::payload_bytes_beside(
    x.from_uid.size() + std::max(shown.size(), x.from_uid.size())
    + x.client_msg_no.size() + x.topic.size());
}

} // namespace

api_error not_updatable() {
  return {422, "message_not_updatable",
          "commands, polls and streamed messages cannot be edited"};
}

edit_request parse_edit(json_fields& x) {
  edit_request res;
  res.channel = read_channel_of_user(x);
  res.id = needed_decimal(x, "message_id");
  x.refuse_if(res.id == 0, "message_id must not be 0");
  res.expected_version = needed_decimal(x, "expected_version");
  res.expected_epoch = needed_decimal(x, "expected_content_epoch");
  res.request_id = needed_name(x, "request_id");
  x.refuse_if(res.request_id.size() > request_id_bytes_max,
              "field request_id is too long");
  res.payload = x.payload(limits::payload_bytes_max);
  x.refuse_if(res.payload.empty(), "payload must not be empty");
  res.from_uid = x.name("from_uid");
  res.keep_presses = x.optional_flag("keep_presses");
  return res;
}

std::optional<api_error> objection_to_edit(const edit_request& request,
                                           const stored_message& x) {
  if (!request.from_uid.empty() && request.from_uid != x.body.from_uid)
    return message_error_of(errc::not_found);
  // An edit of a poll could change the meaning of its votes.
  if (!is_editable(x.body) || (x.version == 0 && poll_terms_of(x.body)))
    return not_updatable();
  if (request.payload.size()
      > edited_payload_bytes_max(request.channel, x.body))
    return invalid_request("field payload is too long");
  return std::nullopt;
}

delete_request parse_delete(json_fields& x) {
  delete_request res;
  auto& wanted = res.wanted;
  wanted.channel = read_changed_channel(x);
  read_wanted_lists(x, wanted);
  auto named
    = wanted.seqs.size() + wanted.ids.size() + wanted.client_msg_nos.size();
  x.refuse_if(named == 0,
              "message_ids, message_seqs or client_msg_nos must be given");
  x.refuse_if(named > deletions_max, "one call deletes at most 1000 messages");
  res.from_uid = x.name("from_uid");
  return res;
}

} // namespace jindou::actors::http
