#include "actors/chat/history/api/edits/client_rules.hpp"
#include "actors/chat/history/api/edits/deletion_list.hpp"
#include "actors/chat/history/api/edits/edit_actions.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/chat/threads/quote_removal.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/metrics/counter.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The number of messages that are read at once. Their records always fit into
/// `limits::history_bytes_max`.
constexpr std::size_t deletions_read_at_once = 32;

using wanted_list = std::vector<std::uint64_t> message_query::*;

/// Adds the messages that one list of the request names.
waiting<errc> add_listed(http_call& call, const message_query& wanted,
                         wanted_list list, deletion_list& to) {
  message_query some;
  some.channel = wanted.channel;
  for (std::span left{wanted.*list}; !left.empty();) {
    auto wave = left.first(std::min(deletions_read_at_once, left.size()));
    left = left.subspan(wave.size());
    (some.*list).assign(wave.begin(), wave.end());
    CO_TRY(found, co_await find_messages(call, some));
    for (const auto& x : found)
      to.add(x);
  }
  co_return errc::none;
}

using message_use = std::function<void(const stored_message&)>;

/// Passes every message that may have one of the `numbers` to `use`. It
/// searches the whole channel, because several messages can have one number.
waiting<errc> visit_numbered(http_call& call, const channel_key& channel,
                             std::vector<std::string> numbers, message_use use,
                             const deletion_list& to) {
  fetch_candidates open;
  open.channel = channel;
  open.client_msg_nos = std::move(numbers);
  message_query some;
  some.channel = channel;
  while (!open.client_msg_nos.empty() && open.up_to > 0
         && to.objection().empty()) {
    call.renew_deadline();
    CO_TRY(candidates, co_await call.read(open));
    open.up_to = candidates.rest;
    some.seqs = std::move(candidates.seqs);
    CO_TRY(found, co_await find_messages(call, some));
    for (const auto& x : found)
      use(x);
  }
  co_return errc::none;
}

/// Returns the numbers of the deleted messages that have shared streams.
waiting<result<std::vector<std::string>>>
shared_numbers(http_call& call, const channel_key& channel,
               const deletion_list& of) {
  std::vector<std::string> res;
  for (auto& number : of.streamed_numbers()) {
    call.renew_deadline();
    fetch_streams question{channel, {number}, {}};
    CO_TRY(found, co_await call.read(std::move(question)));
    if (!found.front().empty())
      res.push_back(std::move(number));
  }
  co_return res;
}

/// Shared streams, such as those from before feature level 3, have no sender.
/// They stay while another message shows them.
waiting<errc> keep_shared_streams(http_call& call, const channel_key& channel,
                                  deletion_list& to) {
  CO_TRY(numbers, co_await shared_numbers(call, channel, to));
  std::map<message_seq, std::string> staying;
  const message_use note = [&](const stored_message& x) {
    if (auto number = deletion_of(x).streamed; !to.contains(x.seq))
      staying[x.seq] = std::move(number);
  };
  const auto e = co_await visit_numbered(call, channel, numbers, note, to);
  if (e != errc::none)
    co_return e;
  for (const auto& [seq, number] : staying) {
    if (std::ranges::count(numbers, number) == 0)
      continue;
    call.renew_deadline();
    fetch_streams both{channel, {number, number}, {}, {seq, 0}};
    CO_TRY(found, co_await call.read(std::move(both)));
    // The response ends after very large streams. They then count as shared.
    if (found.front() == found.back()) {
      to.keep_streams(number);
      std::erase(numbers, number);
    }
  }
  co_return errc::none;
}

waiting<result<std::vector<command::messages_delete>, api_error>>
prepare_deletion(http_call& call, const delete_request& request) {
  const auto& wanted = request.wanted;
  deletion_list all{request};
  const message_use add = [&all](const auto& x) { all.add_if_numbered(x); };
  auto e = co_await visit_numbered(call, wanted.channel, wanted.client_msg_nos,
                                   add, all);
  if (e == errc::none)
    e = co_await add_listed(call, wanted, &message_query::seqs, all);
  if (e == errc::none)
    e = co_await add_listed(call, wanted, &message_query::ids, all);
  if (e == errc::none && all.objection().empty())
    e = co_await keep_shared_streams(call, wanted.channel, all);
  if (e != errc::none)
    co_return error_of(e, call.options.node);
  if (auto why = all.objection(); !why.empty())
    co_return invalid_request(std::string{why});
  co_return all.commands();
}

/// The replicas find out which of the messages are a user's own.
command::change_author deleting_party(const http_call& call) {
  using enum command::changer;
  if (call.caller.is_user())
    return {administrator, call.caller.user().uid};
  return {back_end};
}

std::string deleted_json(const std::vector<command::deleted_message>& all,
                         id_form ids) {
  const auto json_of = [ids](const command::deleted_message& x) {
    json_object out;
    add_message_id(out, x.message_id, ids);
    return out.number("message_seq", x.seq).end();
  };
  return ok_with(json_object{}.array("deleted", all, json_of).end());
}

} // namespace

json_response delete_messages(http_call& call, delete_request request) {
  if (call.caller.is_user())
    CO_TRY(co_await restrict_to_user(call, request));
  const auto& channel = request.wanted.channel;
  call.order_is_routine = true;
  call.order = fmt::format("delete messages of channel {} (type {})",
                           channel.id, channel.type);
  CO_TRY(commands, co_await prepare_deletion(call, request));
  proposal_list all;
  for (auto& x : commands) {
    x.by_user = call.caller.is_user();
    x.by = deleting_party(call);
    all.add(channel, x);
  }
  // A retry that finds nothing waits too, because the first call may not have.
  call.note_change(data_owner::channel(channel));
  CO_TRY(done, co_await call.propose_all(std::move(all)));
  auto deleted = deleted_by(commands, done);
  call.options.counters->add(counter::messages_deleted, deleted.size());
  call.order += fmt::format(", {} deleted", deleted.size());
  co_await remove_quotes_of(call, channel);
  CO_TRY(co_await call.wait_until_visible());
  co_return deleted_json(deleted, call.ids());
}

} // namespace jindou::actors::http
