#include "actors/chat/history/api/edits/client_rules.hpp"
#include "actors/chat/history/api/edits/edit_actions.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/threads/api/card_checks.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/sorted_json.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/conversations/mentions.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

// The endpoint that edits a message, and the routes of this folder.

namespace jindou::actors::http {

namespace {

/// Checks what does not depend on the message.
waiting<result<void, api_error>> admit_edit(http_call& call,
                                            const edit_request& request) {
  if (is_foreign_chat(request.channel))
    co_return not_accessible();
  if (is_command_channel(request.channel.id))
    co_return not_updatable();
  if (call.caller.is_manager())
    CO_TRY(check_pressers(request.payload));
  CO_TRY(epoch, co_await read_epoch(call));
  if (epoch != request.expected_epoch)
    co_return api_error{409, "content_epoch_conflict",
                        "the store has another content epoch"};
  co_return result<void, api_error>{};
}

/// Returns the mention list of a new payload, under the conditions of a SEND.
std::string mentions_of_edit(const http_call& call, std::string_view payload) {
  if (call.options.config->client_api.addr.empty())
    return {};
  auto found = mentions_in(payload);
  call.options.counters->add(counter::mentions_shortened,
                             found.is_shortened ? 1 : 0);
  return std::move(found.list);
}

result<std::string, api_error> file_keys_of_edit(std::string_view payload) {
  auto res = managed_key_list_of(payload);
  if (!res)
    return invalid_request("field payload names more than 100 files");
  return *std::move(res);
}

proposal_list proposal_of_edit(const command::message_edit& x) {
  proposal_list res;
  res.add(x.channel, command::any{x});
  return res;
}

struct found_edit {
  edit_request request;
  stored_message original;
};

prepared<found_edit> find_edited(http_call& call, edit_request request) {
  CO_TRY(co_await admit_edit(call, request));
  // Below /demo/, the message of another sender counts as not found.
  if (call.dialect == api_dialect::demo)
    request.from_uid = call.caller.user().uid;
  const message_query wanted{.channel = request.channel, .ids = {request.id}};
  CO_TRY(found, co_await find_visible(call, wanted));
  if (found.empty())
    co_return message_error_of(errc::not_found);
  if (auto why = objection_to_edit(request, found.front()))
    co_return *std::move(why);
  if (call.caller.is_user())
    CO_TRY(co_await check_user_edit(call, request, found.front()));
  co_return found_edit{std::move(request), std::move(found.front())};
}

/// Leaves the check of the version to the command. Only the command can know
/// whether the request is a retry.
result<command::message_edit, api_error> command_of_edit(const http_call& call,
                                                         const found_edit& x) {
  const auto& request = x.request;
  const auto mentions = mentions_of_edit(call, request.payload);
  TRY(keys, file_keys_of_edit(request.payload));
  auto edit
    = edit_of(request.channel, x.original,
              {request.payload, request.expected_version, request.request_id,
               mentions, keys, call.caller.is_manager(), request.keep_presses});
  if (!edit || proposal_of_edit(*edit).error() != errc::none)
    return invalid_request("field payload is too long");
  // A retry can spell the payload differently.
  edit->payload_digest
    = digest_of_edit(request.request_id, sorted_json(request.payload));
  return *std::move(edit);
}

std::string edited_json(const command::applied& x) {
  return ok_with(json_object{}
                   .text("message_id", std::to_string(x.message_id))
                   .text("message_seq", std::to_string(x.seq))
                   .text("version", std::to_string(x.changed))
                   .number("updated_at_ms", x.time)
                   .end());
}

json_response edit_message(http_call& call, found_edit x) {
  const auto& request = x.request;
  CO_TRY(edit, command_of_edit(call, x));
  // Each node checks its own replica before it retries a RECV.
  call.note_change(data_owner::channel(request.channel));
  auto done = co_await call.propose_all(proposal_of_edit(edit));
  if (!done)
    co_return has_node_detail(done.error())
      ? error_of(done.error(), call.options.node)
      : message_error_of(done.error());
  if (!done->front().duplicate)
    call.options.counters->add(counter::messages_edited);
  CO_TRY(co_await call.wait_until_visible());
  co_return edited_json(done->front());
}

} // namespace

std::span<const route> edit_routes() {
  static constexpr user_field edit_fields[]{
    {"channel_id"},       {"channel_type"},           {"message_id"},
    {"expected_version"}, {"expected_content_epoch"}, {"request_id"},
    {"payload"},
  };
  static constexpr user_field feed_fields[]{
    {"channel_id"}, {"channel_type"},    {"update_cursor"},
    {"limit", 100}, {"include_deleted"},
  };
  static constexpr user_field extras_fields[]{
    {"channel_id"}, {"channel_type"}, {"extra_version"}, {"limit", 100}};
  static constexpr route rows[]{
    route::write("/message/update",
                 prepared_steps<parse_edit, find_edited, edit_message>)
      .coded()
      .with_epoch()
      .with_reader()
      .for_users(policy::action::edit, edit_fields)
      .failures(message_failure),
    route::read("/channel/messageupdates", steps<parse_feed, read_feed>)
      .coded()
      .with_epoch()
      .for_users(policy::action::watch, feed_fields)
      .failures(message_failure),
    route::read("/message/extra/sync", steps<parse_extras, read_extras>)
      .coded()
      .with_epoch()
      .for_users(policy::action::watch, extras_fields)
      .failures(message_failure),
    route::write("/message/delete", steps<parse_delete, delete_messages>)
      .with_reader()
      .for_users(policy::action::recall, named_messages_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
