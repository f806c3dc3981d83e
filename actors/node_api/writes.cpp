#include "actors/node_api/writes.hpp"

#include "actors/chat/groups/notes.hpp"
#include "actors/chat/groups/succession.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <span>

namespace jindou::actors {

namespace {

/// What the names of one command add to the time of a request. They take a few
/// milliseconds; where nothing goes on any more, the channel says so.
constexpr std::chrono::milliseconds time_per_command{250};

template <class Command>
void count_members(call_work& to, const command::any& x) {
  if (const auto* change = std::get_if<Command>(&x))
    for (const auto& uid : change->uids)
      to.bytes_written
        += call_work::bytes_per_member + (call_work::uid_copies * uid.size());
}

} // namespace

waiting<result<void>> propose_for(node_call& call, const std::string& uid,
                                  std::vector<command::any> commands) {
  co_return first_error(co_await call.propose(data_owner::user(uid), commands));
}

waiting<result<void>> put_control(node_call& call, command::any x) {
  const auto owner = data_owner::cluster();
  CO_TRY(co_await call.apply(owner, std::move(x)));
  call.note_change(owner);
  co_return co_await call.wait_until_visible();
}

waiting<result<void>> keep_note(node_call& call, std::string name,
                                std::string value) {
  command::control_put put{name, std::move(value)};
  CO_TRY(co_await call.apply(data_owner::user(name), std::move(put)));
  co_return result<void>{};
}

waiting<result<void>> note_read(node_call& call, const std::string& uid,
                                const std::vector<read_mark>& marks) {
  std::span<const read_mark> left{marks};
  result<void> outcome;
  while (!left.empty() && outcome) {
    auto part
      = left.first(std::min(limits::proposal_batch_entries_max, left.size()));
    left = left.subspan(part.size());
    std::vector<command::any> commands;
    for (const auto& x : part)
      commands.emplace_back(
        command::conversation_read{uid, x.channel, 1, x.seq});
    outcome = co_await propose_for(call, uid, std::move(commands));
  }
  co_return outcome;
}

waiting<result<void>> carry_out(node_call& call, channel_order order) {
  co_return first_error(co_await carry_out_for_results(call, std::move(order)));
}

waiting<result<applied_list>> carry_out_for_results(node_call& call,
                                                    channel_order order) {
  if (order.commands.empty())
    co_return applied_list{};
  const auto owner = data_owner::channel(order.channel);
  call.note_change(owner);
  // The channel actor reads the last sequence number for new subscribers.
  CO_TRY(co_await call.catch_up(owner));
  CO_TRY(co_await prepare_succession(call, order.channel, order.commands));
  call.extend_deadline(time_per_command * order.commands.size());
  for (const auto& x : order.commands) {
    count_members<command::group_create>(call.work, x);
    count_members<command::group_add>(call.work, x);
    count_members<command::group_remove>(call.work, x);
  }
  auto channel = order.channel;
  auto res = co_await call.ask_channel(std::move(order));
  if (res && std::ranges::any_of(*res, &command::applied::changes_notes))
    CO_TRY(co_await finish_change_of_notes(call, std::move(channel), *res));
  co_return res;
}

waiting<result<void>> change_flag(node_call& call, channel_key channel,
                                  std::uint32_t flag, bool on) {
  call.note_change(data_owner::channel(channel));
  channel_order order{channel, event_type::channel_update, {}, {}};
  order.commands.emplace_back(command::flag_put{channel, flag, on});
  co_return first_error(co_await call.ask_channel(std::move(order)));
}

waiting<void> announce_event(node_call& call, channel_key channel,
                             std::string from_uid) {
  if (!call.in_cluster())
    co_return;
  std::vector<submit_batch> empty(1);
  empty[0].channel = std::move(channel);
  empty[0].from_uid = std::move(from_uid);
  // A failure affects only the order of pushes, so the event is still proposed.
  co_await call.submit_all(std::move(empty), no_traces());
}

waiting<result<void>> write_token(node_call& call, std::string uid,
                                  set_token event) {
  call.note_change(data_owner::user(uid));
  return call.ask_user(std::move(uid), std::move(event));
}

waiting<result<void>> end_banned_sessions(node_call& call, std::string uid) {
  end_sessions event;
  event.why = wire::reason::ban;
  return call.ask_user(std::move(uid), std::move(event));
}

} // namespace jindou::actors
