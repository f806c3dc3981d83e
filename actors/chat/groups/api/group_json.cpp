#include "actors/chat/groups/api/group_json.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/chat/groups/labels.hpp"

#include <algorithm>
#include <span>

namespace jindou::actors::http {

namespace {

/// Members after `page_end` are known only because the request names them.
void add_member_page(json_object& to, const group_state& x) {
  const std::span known{x.members.begin(),
                        x.page_end.empty()
                          ? x.members.end()
                          : std::ranges::upper_bound(x.members, x.page_end)};
  const auto page
    = known.first(std::min(known.size(), fetch_group::members_max));
  to.array("members", page, json_text)
    .number("member_count", x.facts.member_count)
    .number("more", !x.page_end.empty() || page.size() < known.size() ? 1 : 0);
}

void add_group_settings(json_object& to, const member_facts& x,
                        const option_values& options) {
  const auto hidden
    = options.client_api.closed_on ? command::channel_flags::open : 0;
  for (const auto& one : command::channel_flags::group_flags)
    to.number(one.name, (x.flags & ~hidden & one.bit) != 0 ? 1 : 0);
  to.number("slow_seconds", x.slow_seconds);
  for (const auto& one : named_group_rules)
    to.number(one.name,
              one.holds_in(x, options.client_api.group_lines_on) ? 1 : 0);
}

} // namespace

std::uint64_t version_of_group(const group_state& x) {
  return (x.facts.flags & command::channel_flags::exists) != 0
           ? std::max<std::uint64_t>(x.stored_version, 1)
           : 0;
}

std::string group_json(const channel_key& group, const group_state& x,
                       const option_values& options) {
  namespace flags = command::channel_flags;
  json_object res;
  res.text("channel_id", group.id)
    .number("channel_type", group.type)
    .number("exists", (x.facts.flags & flags::exists) != 0 ? 1 : 0)
    .number("version", version_of_group(x))
    .text("name", x.profile.name)
    .text("logo", x.profile.logo)
    .json("extra", x.profile.extra.empty() ? "{}" : x.profile.extra);
  add_member_page(res, x);
  res.text("owner", x.owner)
    .array("admins", x.admins, json_text)
    .array("observers", x.observers, json_text)
    .array("notes", x.staff, json_text)
    .array("labels", labels_in(x.labels), json_text);
  if ((x.facts.flags & flags::has_notes) != 0)
    res.text("notes_group", notes_channel_of(group).id);
  if (const auto id = ticket_of_notes(group, x.facts.flags); !id.empty())
    res.text("notes_of", id);
  add_group_settings(res, x.facts, options);
  return res.number("disband", x.facts.is_disbanded() ? 1 : 0).end();
}

} // namespace jindou::actors::http
