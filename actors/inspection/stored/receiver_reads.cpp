#include "actors/inspection/stored/receiver_reads.hpp"

#include "actors/node_api/name_before.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

waiting<bool> add_membership(node_call& call, const channel_key& channel,
                             const std::string& uid, receiver_facts& to) {
  using keyed::channel_change_row;
  const fetch_reader_ranges query{uid, {channel}, true, {}};
  const auto ranges = co_await call.read(query);
  // It is read second, so that it includes a removal between the two reads.
  const auto changes = co_await call.find<channel_change_row>(channel);
  if (!ranges || !changes)
    co_return false;
  const auto& range = ranges->front();
  to.member = range.access == errc::none;
  to.fixed = !needs_reader_facts(channel, uid);
  to.joined_after = range.joined_after;
  to.joined_at_ms = range.joined_at_ms;
  // Removals below feature level 3 have left no position, so 0 proves nothing.
  if (const auto& x = *changes)
    to.no_removal_after = x->removal != 0 ? x->removal : x->members;
  co_return to.member || range.access == errc::not_subscribed;
}

waiting<bool> add_positions(node_call& call, const channel_key& channel,
                            const std::string& uid, receiver_facts& to) {
  using keyed::receipt_row;
  const channel_key before{channel.type, name_before(channel.id)};
  const auto chats = co_await read_conversations(
    call, uid,
    is_command_channel(channel.id) ? command::conversation_kind::command
                                   : command::conversation_kind::chat,
    before, 1);
  const auto receipt = co_await call.find<receipt_row>(channel, uid);
  if (!chats || !receipt)
    co_return false;
  if (!chats->empty() && chats->front().channel == channel) {
    to.read_to = chats->front().read_to;
    to.deleted_to = chats->front().deleted_at;
    // Only its conversations show the receivers of such a channel.
    if (is_for_listed_receivers(channel))
      to.member = to.fixed = true;
  }
  if (const auto& x = *receipt) {
    to.read_to = std::max(to.read_to, x->read_seq);
    to.delivered_to = x->delivered_seq;
  }
  co_return true;
}

} // namespace

waiting<std::optional<receiver_facts>> read_receiver(node_call& call,
                                                     const channel_key& channel,
                                                     const std::string& uid) {
  const channel_key record{channel_type::person, uid};
  const auto user = co_await fetch_view(call, record);
  receiver_facts res;
  const auto has_membership = co_await add_membership(call, channel, uid, res);
  const auto has_positions = co_await add_positions(call, channel, uid, res);
  if (!user || !has_membership || !has_positions)
    co_return std::nullopt;
  res.banned = (user->flags & command::channel_flags::ban) != 0;
  co_return res;
}

} // namespace jindou::actors::inspection
