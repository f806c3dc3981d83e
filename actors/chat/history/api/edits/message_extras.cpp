#include "actors/chat/history/api/edits/message_extras.hpp"

#include "actors/chat/history/api/edits/update_feed.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"

#include <vector>

namespace jindou::actors::http {

namespace {

constexpr std::int64_t extras_per_page_max = 100;

/// The SDKs decode `content_edit` as a payload, so a text needs this form.
std::string text_payload_of(std::string_view text) {
  return json_object{}.number("type", 1).text("content", text).end();
}

std::string extra_json(const message_extra* x) {
  const auto& message = x->message;
  json_object res;
  res.text("message_id", std::to_string(message.body.message_id))
    .number("message_seq", message.seq)
    .number("extra_version", x->change);
  if (message.deleted)
    return res.number("revoke", 1).end();
  // The SDKs show a message with `content_edit` as edited.
  if (!x->stream && message.version == 0)
    return res.end();
  if (x->stream)
    res.base64("content_edit", text_payload_of(x->stream->text))
      .number("stream", 1)
      .number("end_reason", x->stream->end_reason);
  else
    res.base64("content_edit", message.body.payload)
      .number("version", message.version);
  return res.number("edited_at", message.updated / 1'000).end();
}

} // namespace

extras_request parse_extras(json_fields& x) {
  extras_request res;
  res.login_uid = x.user("login_uid");
  res.channel = read_channel_of_user(x);
  res.after
    = static_cast<change_number>(x.number("extra_version", 0, INT64_MAX));
  const auto limit = x.number("limit", 0, extras_per_page_max);
  res.limit
    = static_cast<std::size_t>(limit == 0 ? extras_per_page_max : limit);
  return res;
}

std::string extras_json(const extras_page& page, message_seq unseen_to,
                        expiry lifetimes) {
  std::vector<const message_extra*> shown;
  for (const auto& x : page.extras)
    if (x.message.seq > unseen_to
        && (x.message.deleted || !lifetimes.has_ended(x.message)))
      shown.push_back(&x);
  return json_object{}
    .array("extras", shown, extra_json)
    .number("extra_version", page.passed)
    .number("more", page.passed < page.latest ? 1 : 0)
    .number("hidden_to_seq", page.hidden_to)
    .end();
}

} // namespace jindou::actors::http
