#include "actors/services/notices/crowd_events.hpp"

#include "actors/chat/groups/sanctions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/chat/reactions/totals.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"
#include "messages/policy/audience.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/update_events.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

namespace jindou::actors {

namespace {

using keyed::pin_row;

channel_key group_with_id(std::string id) {
  return {channel_type::group, std::move(id)};
}

wire::json_object settings_of_crowd(const channel_key& group,
                                    const member_facts& x) {
  using namespace command::channel_flags;
  constexpr std::pair<std::string_view, std::uint32_t> shown[]{
    {"public_read", public_read},
    {"public_write", public_write},
    {"read_only", read_only},
    {"frozen", frozen},
    {"readers_react", readers_react},
    {"final_messages", final_messages},
    {"disband", disband}};
  wire::json_object res;
  res.text("channel_id", group.id)
    .number("channel_type", group.type)
    .number("member_count", x.member_count)
    .number("slow_seconds", x.slow_seconds);
  for (const auto& [name, bit] : shown)
    res.number(name, (x.flags & bit) != 0 ? 1 : 0);
  return res;
}

/// Adds the reactions and the votes of a pinned message, as all readers see
/// them.
waiting<errc> add_pinned_totals(node_call& call, const pin_row& pin,
                                wire::json_object& to) {
  using namespace keyed;
  fetch_reactions query{pin.channel, std::vector<message_seq>(1, pin.seq), {}};
  CO_TRY(found, co_await call.read(std::move(query)));
  if (auto& rows = found.rows; !rows.empty()) {
    std::ranges::sort(rows, {}, &reaction_row::number);
    found.totals.push_back(totals_of(rows, {}));
    found.totals.back().number = rows.back().number;
  }
  for (const auto& x : found.totals)
    to.members_of(totals_json(x));
  CO_TRY(polls, co_await call.read(
                  query_rows(row_with<poll_row>(pin.channel, pin.seq))));
  for (const auto& x : rows_as<poll_row>(std::move(polls)))
    to.json("poll", listed_poll_json(x));
  co_return errc::none;
}

/// Adds the message of a pin, so that the viewers need not fetch it.
waiting<errc> add_pinned_message(node_call& call, const pin_row& pin,
                                 wire::json_object& to) {
  constexpr std::size_t payload_bytes_max = 4 << 10;
  const message_query wanted{.channel = pin.channel, .seqs = {pin.seq}};
  CO_TRY(found, co_await find_messages(call, wanted));
  if (found.empty())
    co_return errc::none;
  const auto& x = found.front();
  // This event can arrive after the expiry, and would bring the message back.
  if (x.deleted || x.body.payload.size() > payload_bytes_max
      || x.body.expire != 0 || is_member_line(x.body))
    co_return errc::none;
  std::vector<channel_key> sender(1);
  sender[0] = {channel_type::person, std::string{x.body.from_uid}};
  CO_TRY(profiles, co_await read_profiles(call, std::move(sender)));
  std::vector<std::string> uid(1, std::string{x.body.from_uid});
  CO_TRY(hidden,
         co_await read_prevented_users(call, pin.channel, std::move(uid),
                                       policy::occasion::showing_profile));
  const auto is_system = x.body.from_uid == well_known::system_uid;
  wire::json_object res;
  res.text("message_id", std::to_string(x.body.message_id))
    .number("message_seq", x.seq)
    .text("from_uid", is_system ? std::string_view{} : x.body.from_uid)
    .text("from_name", hidden.empty() ? profiles.front().name : "")
    .number("timestamp", x.time / 1'000)
    .number("version", x.version)
    .text("payload", wire::base64_encode(as_bytes(x.body.payload)));
  if (!hidden.empty())
    res.number("from_hidden", 1);
  const auto e = co_await add_pinned_totals(call, pin, res);
  to.json("pinned", res.end());
  co_return e;
}

/// Adds the group's name and its pins. It reads the version first, so that the
/// pins are at least as new.
waiting<errc> add_name_and_pins(node_call& call, channel_key group,
                                bool with_message, wire::json_object& to) {
  using namespace keyed;
  std::vector<fetch_rows> queries;
  queries.push_back(query_rows(row_with<profile_row>(group)));
  queries.push_back(query_rows(row_with<pin_state_row>(group)));
  queries.push_back(query_rows(rows_with<pin_row>(group)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  const auto profile = rows_as<profile_row>(std::move(found[0]));
  const auto state = rows_as<pin_state_row>(std::move(found[1]));
  auto pins = rows_as<pin_row>(std::move(found[2]));
  std::ranges::stable_sort(pins, std::greater{}, &pin_row::time);
  to.text("name", profile.empty() ? "" : profile.front().name)
    .number("pin_version", state.empty() ? 0 : state.front().version)
    .array("pinned_seqs", pins,
           [](const pin_row& x) { return std::to_string(x.seq); });
  if (!with_message || pins.empty())
    co_return errc::none;
  co_return co_await add_pinned_message(call, pins.front(), to);
}

void push_group_state(const notice_ports& to, const channel_key& group,
                      std::string json) {
  auto content
    = opt_in_push(group, wire::update_events::group_state, std::move(json));
  to.push_to_readers(std::make_shared<channel_delivery>(
    channel_batch{remote_push{group, std::move(content), nullptr}}, 1,
    nullptr));
}

/// Only a public group shows every message to every viewer.
waiting<errc> send_group_state(node_call& call, const notice_ports& to,
                               crowd_schedule& schedule, const group_changes& x,
                               const member_facts& facts) {
  const auto group = group_with_id(x.id);
  auto res = settings_of_crowd(group, facts);
  res.number("watchers", schedule.watchers_of(x.id));
  const auto with_pin = x.pins && is_public_group(group, facts.flags);
  if (const auto e = co_await add_name_and_pins(call, group, with_pin, res);
      e != errc::none)
    co_return e;
  if (const auto after = x.reactions_after) {
    CO_TRY(totals, co_await read_changed_totals(call, group, *after));
    res.json("totals", totals.json);
    if (totals.more)
      schedule.add(group_changes{x.id, false, totals.passed});
  }
  push_group_state(to, group, res.end());
  co_return errc::none;
}

} // namespace

waiting<void> send_group_states(node_call& call, const notice_ports& to,
                                crowd_schedule& schedule,
                                std::vector<group_changes> all) {
  std::vector<fetch_member_facts> queries;
  queries.reserve(all.size());
  for (const auto& x : all)
    queries.push_back({group_with_id(x.id), {}, {}});
  const auto found = co_await call.read_all(queries);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& facts = found[i];
    auto e = facts ? errc::none : facts.error();
    call.renew_deadline();
    if (facts
        && is_crowd(queries[i].channel, facts->flags, facts->member_count))
      e = co_await send_group_state(call, to, schedule, all[i], *facts);
    if (retryable(e))
      schedule.add(std::move(all[i]));
  }
}

} // namespace jindou::actors
