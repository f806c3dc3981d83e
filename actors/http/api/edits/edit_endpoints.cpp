#include "actors/http/api/client/visible_history.hpp"
#include "actors/http/api/edits/client_rules.hpp"
#include "actors/http/api/edits/edit_actions.hpp"
#include "actors/http/api/edits/edit_steps.hpp"
#include "actors/http/api/edits/epoch_header.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/log/revision.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/reactions/mentions.hpp"

#include <utility>

// The endpoint that edits a message, and the routes of this folder.

namespace jindou::actors::http {

namespace {

/// Checks what does not depend on the message.
waiting<result<void, edit_error>> admit_edit(http_call& call,
                                             const edit_request& request) {
  if (is_foreign_chat(request.channel))
    co_return not_accessible();
  if (is_command_channel(request.channel.id))
    co_return not_updatable();
  if (auto ready
      = need_level_of(call, command::op::message_edit, "editing a message");
      !ready)
    co_return edit_error{503, "unavailable", ready.error().text};
  auto epoch = co_await read_epoch(call);
  if (!epoch)
    co_return edit_error_of(epoch.error());
  if (*epoch != request.expected_epoch)
    co_return edit_error{409, "content_epoch_conflict",
                         "the store has another content epoch"};
  co_return result<void, edit_error>{};
}

/// Returns the mention list of a new payload, under the conditions of a SEND.
std::string mentions_of_edit(const http_call& call, std::string_view payload) {
  if (call.options.config->client_api.addr.empty()
      || !call.options.node.has_level(third_feature_level))
    return {};
  auto found = mentions_in(payload);
  call.options.counters->add(counter::mentions_shortened,
                             found.is_shortened ? 1 : 0);
  return std::move(found.list);
}

/// Leaves the check of the version to the command. Only the command can know
/// whether the request is a retry.
waiting<result<proposal_list, edit_error>> prepare_edit(http_call& call,
                                                        edit_request& request) {
  message_query wanted;
  wanted.channel = request.channel;
  wanted.ids.push_back(request.id);
  auto found = co_await find_visible(call, wanted);
  if (!found || found->empty())
    co_return edit_error_of(found ? errc::not_found : found.error());
  if (auto why = objection_to_edit(request, found->front()))
    co_return *std::move(why);
  if (call.client)
    if (auto allowed
        = co_await check_client_edit(call, request, found->front());
        !allowed)
      co_return allowed.error();
  if (!call.demo_uid.empty())
    if (auto why = objection_to_change(call, found->front()))
      co_return *std::move(why);
  const auto mentions = mentions_of_edit(call, request.payload);
  auto edit = edit_of(
    request.channel, found->front(),
    {request.payload, request.expected_version, request.request_id, mentions});
  proposal_list res;
  const auto fits = static_cast<bool>(edit);
  if (fits)
    res.add(request.channel, command::any{*std::move(edit)});
  if (!fits || res.error() != errc::none)
    co_return invalid_request("field payload is too long");
  co_return res;
}

std::string edited_json(const command::applied& x) {
  return ok_with(json_object{}
                   .text("message_id", std::to_string(x.message_id))
                   .text("message_seq", std::to_string(x.seq))
                   .text("version", std::to_string(x.changed))
                   .number("updated_at_ms", x.time)
                   .end());
}

waiting<http_answer> answer_delete(http_call& call) {
  auto request = parse_body(parse_delete, call.request.body);
  if (request && call.client)
    if (auto allowed = co_await restrict_to_client(call, *request); !allowed)
      co_return http_answer{allowed.error().status, allowed.error().json()};
  co_return co_await run_steps(call, std::move(request), delete_messages,
                               as_written);
}

} // namespace

waiting<result<std::string, edit_error>> edit_message(http_call& call,
                                                      edit_request request) {
  if (auto admitted = co_await admit_edit(call, request); !admitted)
    co_return admitted.error();
  auto edit = co_await prepare_edit(call, request);
  if (!edit)
    co_return edit.error();
  // Each node checks its own replica before it retries a RECV.
  call.note_change(data_owner::channel(request.channel));
  auto done = co_await call.propose_all(*std::move(edit));
  if (!done) {
    auto why = edit_error_of(done.error());
    if (done.error() == errc::unavailable)
      why.text = refusal_of(done.error(), call.options.node).text;
    co_return why;
  }
  if (!done->front().duplicate)
    call.options.counters->add(counter::messages_edited);
  if (auto everywhere = co_await call.wait_until_visible(); !everywhere)
    co_return edit_error_of(everywhere.error());
  co_return edited_json(done->front());
}

std::span<const route> edit_routes() {
  static constexpr route rows[]{
    {"POST", "/message/update",
     with_epoch<edit_steps<parse_edit, edit_message>>},
    {"POST", "/channel/messageupdates",
     with_epoch<edit_steps<parse_feed, read_feed>>},
    {"POST", "/message/extra/sync",
     with_epoch<edit_steps<parse_extras, read_extras>>},
    {"POST", "/message/delete", answer_delete},
  };
  return rows;
}

} // namespace jindou::actors::http
