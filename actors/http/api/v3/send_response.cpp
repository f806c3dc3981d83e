#include "actors/http/api/v3/send_response.hpp"

#include "actors/chat/history/api/send_actions.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/wire/reason.hpp"

#include <string>
#include <utility>

namespace jindou::actors::http {

json_response send_with_reason(http_call& call, send_request request) {
  CO_TRY(sent, co_await submit_message(call, request));
  const auto reason = wire::reason_of(sent.verdict);
  // A failure of `msg.before_send` has its own reason, and is not the node's.
  if ((reason == wire::reason::system_error && sent.veto_reason == 0)
      || reason == wire::reason::rate_limit)
    co_return error_of(sent.verdict, call.options.node);
  const auto is_sent = reason == wire::reason::success;
  const auto id = is_sent ? sent.message_id : 0;
  json_object res;
  res.number("message_id", id)
    .text("message_idstr", std::to_string(id))
    .number("message_seq", is_sent ? sent.seq : 0)
    .text("client_msg_no", request.client_msg_no)
    .number("reason", sent.veto_reason != 0 ? sent.veto_reason
                                            : std::to_underlying(reason));
  // Programs for jindou read the envelope.
  if (is_sent)
    res.members_of(sent_response(request, sent.message_id));
  co_return res.end();
}

} // namespace jindou::actors::http
