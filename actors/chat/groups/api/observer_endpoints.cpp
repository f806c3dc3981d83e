#include "actors/chat/conversations/api/unread_arrival.hpp"
#include "actors/chat/groups/api/channel_requests.hpp"
#include "actors/chat/groups/api/line_writes.hpp"
#include "actors/chat/groups/api/skipped_users.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

// The calls for the observers of a group, who read it without being seen.

namespace jindou::actors::http {

namespace {

using keyed::observer_row;

channel_key parse_observed_group(json_fields& x) {
  auto res = parse_subscriber_list(x);
  x.refuse_if(res.type != channel_type::group,
              "channel_type must be 2, because only a group has observers");
  x.refuse_if(has_special_characters(res.id) || is_command_channel(res.id),
              "channel_id must not contain @, # or &, or end in ____cmd");
  return res;
}

template <class Command>
Command parse_observer_change(json_fields& x) {
  Command res{parse_observed_group(x), read_receivers(x, "observers")};
  need_uids(x, res.uids);
  x.refuse_if(res.uids.size() > observer_row::observers_max,
              "field observers has more than 500 elements");
  return res;
}

json_response add_observers(http_call& call, command::observers_add x) {
  channel_order order{x.channel, event_type::subscriber_add, {}, {}};
  order.commands.emplace_back(
    command::channel_put{x.channel, command::channel_flags::exists, true});
  order.commands.emplace_back(std::move(x));
  CO_TRY(skipped, co_await skip_barred(call, order.channel, order.commands));
  auto done = co_await open_unread(
    call, std::get<command::observers_add>(order.commands.back()));
  CO_TRY(done);
  if (done = co_await carry_out_with_lines(call, std::move(order)); !done)
    co_return social_failure(call, as_error_of_addition(done.error()),
                             "a group has at most 500 observers");
  co_return addition_json(skipped);
}

json_response remove_observers(http_call& call, command::observers_remove x) {
  // The observers of an earlier attempt may not be gone on all nodes yet.
  call.note_change(data_owner::channel(x.channel));
  const auto all = co_await read_observers(call, x.channel);
  CO_TRY(all);
  // The second step would also delete the conversation of a member.
  std::erase_if(x.uids, [&all](const std::string& uid) {
    return !std::ranges::binary_search(*all, uid, {}, &observer_row::uid);
  });
  channel_order order{x.channel, event_type::subscriber_remove, {}, {}};
  if (!x.uids.empty())
    order.commands.emplace_back(std::move(x));
  CO_TRY(co_await carry_out(call, std::move(order)));
  co_return ok_json();
}

/// The policy follows the read, so the list has nothing from after a removal.
prepared<std::vector<observer_row>> find_observers(http_call& call,
                                                   channel_key group) {
  CO_TRY(all, co_await read_observers(call, group));
  co_return std::move(all);
}

json_response list_observers(http_call&, std::vector<observer_row> all) {
  const auto json_of = [](const observer_row& x) { return json_text(x.uid); };
  co_return json_object{}.array("observers", all, json_of).end();
}

} // namespace

std::span<const route> observer_routes() {
  static constexpr route rows[]{
    route::write(
      "/channel/observer_add",
      steps<parse_observer_change<command::observers_add>, add_observers>)
      .coded()
      .failures(social_failure),
    route::write(
      "/channel/observer_remove",
      steps<parse_observer_change<command::observers_remove>, remove_observers>)
      .coded()
      .failures(social_failure),
    route::read(
      "/channel/observers",
      prepared_steps<parse_observed_group, find_observers, list_observers>)
      .coded()
      .for_users(policy::action::list_observers, channel_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
