#include "actors/chat/groups/api/line_writes.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/outgoing.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/policy/audience.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

using group_lines = std::vector<group_line>;

/// A line that lies further back no longer crowds the conversation.
constexpr std::uint32_t messages_checked_for_repeats = 100;

/// A line about members names them, so `client-api.member-lists-on` applies.
/// Every line can name its author, so a public group gets none.
waiting<result<bool>> gets_line(http_call& call, channel_key group,
                                bool names_members) {
  const auto& options = call.options.config->client_api;
  result<member_facts> facts = call.access.facts.member;
  if (call.access.chat != group
      || (call.access.facts.known & policy::fact::member) == 0)
    facts = co_await read_member_facts(call, group, {});
  CO_TRY(facts);
  co_return facts->has_system_lines(options.group_lines_on)
    && !is_public_group(group, facts->flags)
    && facts->member_count <= line_members_max
    && (!names_members || facts->user_group || options.member_lists_on);
}

waiting<result<group_lines>> plan_member_lines(http_call& call,
                                               const channel_order& x) {
  const auto sets_flags = [](const command::any& one) {
    return std::holds_alternative<command::channel_put>(one)
           || std::holds_alternative<command::flag_put>(one)
           || std::holds_alternative<command::send_ban_put>(one);
  };
  if (x.channel.type != channel_type::group
      || std::ranges::all_of(x.commands, sets_flags))
    co_return group_lines{};
  if (std::holds_alternative<command::group_create>(x.commands.front()))
    co_return call.options.config->client_api.group_lines_on
      ? member_lines({}, x.commands)
      : group_lines{};
  CO_TRY(wanted, co_await gets_line(call, x.channel, true));
  if (!wanted)
    co_return group_lines{};
  CO_TRY(members,
         co_await read_subscribers(call, x.channel, {}, line_members_max));
  std::set<std::string> before;
  for (const auto& one : members)
    before.insert(one.uid);
  co_return member_lines(before, x.commands);
}

waiting<result<group_lines>> plan_name_line(http_call& call,
                                            const command::profile_put& x) {
  if (x.channel.type != channel_type::group || !x.change.name)
    co_return group_lines{};
  CO_TRY(wanted, co_await gets_line(call, x.channel, false));
  if (!wanted)
    co_return group_lines{};
  std::vector<channel_key> one{x.channel};
  CO_TRY(old, co_await read_profiles(call, std::move(one)));
  group_lines res;
  if (x.change.name != old.front().name)
    res.push_back({line_actions::renamed, x.by});
  co_return res;
}

/// If the history cannot be read, a line too many is better than none.
waiting<void> drop_repeats(http_call& call, channel_key group,
                           group_lines& lines) {
  if (lines.front().operator_uid.empty()) // The back end is trusted.
    co_return;
  history_range range{.channel = std::move(group),
                      .limit = messages_checked_for_repeats};
  const auto found = co_await read_what_fits(call, range, read_applied);
  if (!found)
    co_return;
  const auto now = static_cast<std::uint64_t>(call.options.port->cluster_ms());
  std::vector<std::string_view> recent;
  for (const auto& x : found->messages)
    if (is_own_group_line(x.body) && x.time + line_repeat_ms > now
        && x.time < now + line_repeat_ms) // The clock can have been ahead.
      recent.push_back(x.body.payload);
  std::erase_if(lines, [&](const auto& x) { return repeats_line(x, recent); });
}

} // namespace

waiting<result<void>> write_lines(http_call& call, channel_key group,
                                  group_lines lines,
                                  const result<applied_list>& done) {
  const auto outcome = first_error(done);
  const auto has_changed = [](const auto& x) { return x.changed != 0; };
  if (lines.empty() || !outcome || std::ranges::none_of(*done, has_changed))
    co_return outcome;
  call.renew_deadline();
  co_await drop_repeats(call, group, lines);
  send_request request;
  request.flags.red_dot = false;
  request.from_uid = well_known::system_uid;
  request.channel_id = std::move(group.id);
  request.channel_type = group.type;
  std::vector<submit_batch> all;
  for (const auto& x : lines) {
    request.payload = payload_of(x);
    request.client_msg_no = random_number_text();
    all.push_back(submit_of(request));
    call.work.bytes_written += call_work::bytes_per_line;
  }
  call.renew_deadline();
  co_await call.submit_all(std::move(all), call.options.traces);
  call.renew_deadline();
  co_return outcome;
}

waiting<result<void>> carry_out_with_lines(http_call& call,
                                           channel_order order) {
  CO_TRY(lines, co_await plan_member_lines(call, order));
  auto group = order.channel;
  const auto done = co_await carry_out_for_results(call, std::move(order));
  co_return co_await write_lines(call, std::move(group), std::move(lines),
                                 done);
}

waiting<result<void>> propose_with_line(http_call& call,
                                        command::profile_put x) {
  CO_TRY(lines, co_await plan_name_line(call, x));
  auto group = x.channel;
  std::vector<command::any> one;
  one.emplace_back(std::move(x));
  const auto done = co_await call.propose(data_owner::channel(group), one);
  co_return co_await write_lines(call, std::move(group), std::move(lines),
                                 done);
}

} // namespace jindou::actors::http
