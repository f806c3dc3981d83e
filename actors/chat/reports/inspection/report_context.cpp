#include "actors/chat/reports/inspection/report_context.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <set>
#include <utility>

namespace jindou::actors::inspection {

namespace {

void add_copied_senders(const evidence_copy& x, std::set<channel_key>& to) {
  if (x.message)
    to.insert({channel_type::person, x.message->from_uid});
  for (const auto& one : x.earlier)
    to.insert({channel_type::person, one.from_uid});
}

std::vector<channel_key> named_in_reports(const std::vector<report>& all) {
  std::set<channel_key> res;
  for (const auto& x : all) {
    res.insert(x.target);
    res.insert(x.channel);
    res.insert({channel_type::person, x.reporter});
    if (!x.evidence)
      continue;
    add_copied_senders(*x.evidence, res);
    for (const auto& more : x.evidence->additions)
      add_copied_senders(more, res);
  }
  std::erase_if(res, [](const channel_key& x) { return x.id.empty(); });
  return {res.begin(), res.end()};
}

/// The view of a user also has a kept ban.
waiting<result<std::uint32_t>> read_target_flags(node_call& call,
                                                 channel_key x) {
  if (x.type == channel_type::person) {
    CO_TRY(user, co_await read_user(call, x.id, 0));
    co_return user.channel_flags;
  }
  CO_TRY(group, co_await fetch_view(call, x));
  co_return group.flags;
}

} // namespace

waiting<report_context> read_report_context(shell_call& call,
                                            const std::vector<report>& all) {
  report_context res;
  for (const auto& x : all) {
    if (x.target.id.empty() || res.flags.contains(x.target))
      continue;
    if (const auto flags = co_await read_target_flags(call, x.target))
      res.flags[x.target] = *flags;
  }
  if (call.asked.as == role::look || !call.of.config->inspection.payloads_on)
    co_return res;
  const auto named = named_in_reports(all);
  const auto profiles = co_await read_profiles(call, named);
  for (std::size_t i = 0; profiles && i < named.size(); ++i)
    res.names[named[i]] = (*profiles)[i].name;
  co_return res;
}

} // namespace jindou::actors::inspection
