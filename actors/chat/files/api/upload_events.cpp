#include "actors/chat/files/api/upload_events.hpp"

#include "actors/basics/recording/user_history.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"

#include <cstdint>
#include <string>

namespace jindou::actors::http {

void note_rejected_upload(const http_call& call, const upload_request& x,
                          const api_error& why) {
  // The client API records all its rejections itself.
  if (!call.caller.is_manager() || x.uid == well_known::system_uid)
    return;
  auto label = std::string{call.request.path} + ": ";
  label.append(why.summary.empty() ? why.text : why.summary);
  history_event event;
  event.kind = history_kind::call_rejected;
  event.cause = why.cause_or_code();
  event.code = static_cast<std::uint16_t>(why.status);
  event.uid = x.uid;
  event.label = label;
  // An erasure would not find both users of somebody else's chat.
  if (!is_foreign_chat(x.channel)) {
    event.target = x.channel.id;
    event.channel_type = x.channel.type;
  }
  call.options.user_events->record(event);
}

} // namespace jindou::actors::http
