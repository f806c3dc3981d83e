#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/options.hpp"
#include "messages/policy/policy.hpp"
#include "tests/support/known_facts.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>

// Generates the tables of docs/reference/rights.md by asking the policy. With
// JINDOU_WRITE_DOCS, which `make docs` sets, the test first writes the page.

namespace jindou::policy {
namespace {

using keyed::member_role;

struct page_row {
  std::string_view text;
  action what;
  /// The option `moderation.mention-all-members-max`. The group has 3 members.
  std::uint32_t mention_all_members_max = 0;
};

constexpr page_row page_rows[]{
  {"Read, search, archive and mute", action::read},
  {"Get unread counts and pushes", action::get_alerts},
  {"Send, reply and press", action::send},
  {"Mention everybody", action::mention_all},
  {"Mention everybody in a large group", action::mention_all, 2},
  {"Edit an own message", action::edit},
  {"React", action::react},
  {"Upload and forward a file", action::upload},
  {"Recall an own message", action::recall},
  {"Stop a streamed answer", action::stop_stream},
  {"Pin", action::pin},
  {"Unpin", action::unpin},
  {"Remove any message or reaction", action::recall_any},
  {"List the observers", action::list_observers},
  {"Silence a member", action::silence},
  {"Set `read_only`", action::set_read_only},
  {"Set `open`", action::set_open},
  {"Add members", action::add_members},
  {"Remove members", action::remove_members},
  {"Change the group's profile", action::change_profile},
  {"Set roles", action::set_roles},
  {"Leave", action::leave},
  {"Disband", action::disband},
};

struct page_state {
  std::string_view heading;
  std::uint32_t flags;
};

constexpr page_state page_states[]{
  {"Normally", 0},
  {"Read-only", command::channel_flags::read_only},
  {"Final messages", command::channel_flags::final_messages},
  {"Frozen", command::channel_flags::frozen},
  {"Send ban", command::channel_flags::chat_send_ban},
  {"Banned", command::channel_flags::ban},
  {"Disbanded", command::channel_flags::disband},
};

chat_facts group_member_with(member_role role, std::uint32_t flags = 0) {
  if ((flags & command::channel_flags::disband) != 0) // The store drops roles.
    role = member_role::member;
  return test::known_facts({.flags = flags,
                            .member_count = 3,
                            .user_group = true,
                            .subscribed = true,
                            .role = role},
                           true);
}

bool is_allowed_on_page(const page_row& row, const chat_facts& facts,
                        const channel_key& chat = {channel_type::group, "g"}) {
  option_values options;
  options.client_api.groups_on = true;
  options.auth.whitelist_off_of_person = true;
  options.moderation.mention_all_members_max = row.mention_all_members_max;
  return decide(row.what, chat, "ann", facts, options).why == errc::none;
}

std::string_view lowest_role_for(const page_row& row, std::uint32_t flags) {
  if (is_allowed_on_page(row, group_member_with(member_role::member, flags)))
    return "Members";
  if (is_allowed_on_page(row,
                         group_member_with(member_role::administrator, flags)))
    return "Admins";
  return is_allowed_on_page(row, group_member_with(member_role::owner, flags))
           ? "Owner"
           : "–";
}

std::string rule_needed_for(const page_row& row) {
  for (const auto& [rule, name] : named_group_rules) {
    auto owner = group_member_with(member_role::owner);
    owner.member.rules = {0, static_cast<std::uint32_t>(rule)};
    if (!is_allowed_on_page(row, owner))
      return " `" + std::string{name} + "`";
  }
  return "";
}

std::string table_of_states() {
  std::string res = "| Action |";
  std::string line = "|---|---|";
  for (const auto& x : page_states) {
    res.append(" ").append(x.heading).append(" |");
    line += "---|";
  }
  res += " Rule that it needs |\n" + line + "\n";
  for (const auto& row : page_rows) {
    res.append("| ").append(row.text).append(" |");
    for (const auto& x : page_states)
      res.append(" ").append(lowest_role_for(row, x.flags)).append(" |");
    res += rule_needed_for(row) + " |\n";
  }
  return res;
}

std::string table_of_users() {
  const auto observer
    = test::known_facts({.user_group = true, .observer = true});
  auto alerted = observer;
  alerted.member.flags = command::channel_flags::alerts_observers;
  auto silenced = group_member_with(member_role::owner);
  auto banned = silenced;
  silenced.member.denied = true;
  banned.user_flags = command::channel_flags::send_ban;
  const auto staff = test::known_facts({.flags = command::channel_flags::notes,
                                        .member_count = 3,
                                        .subscribed = true},
                                       true);
  const channel_key two{channel_type::person, "ann@ben"};
  const auto plain = test::known_facts({});
  auto blocked = plain;
  blocked.peer.denied = true;
  std::string res = "| Action | Observer | Alerted observer | Silenced "
                    "| With a send ban | One-to-one chat | Blocked there "
                    "| Staff, in the notes |\n"
                    "|---|---|---|---|---|---|---|---|\n";
  for (const auto& row : page_rows) {
    res.append("| ").append(row.text).append(" |");
    for (const auto is_allowed :
         {is_allowed_on_page(row, observer), is_allowed_on_page(row, alerted),
          is_allowed_on_page(row, silenced), is_allowed_on_page(row, banned),
          is_allowed_on_page(row, plain, two),
          is_allowed_on_page(row, blocked, two),
          is_allowed_on_page(row, staff)})
      res += is_allowed ? " Yes |" : " – |";
    res += "\n";
  }
  return res;
}

/// Replaces the table that follows a heading.
void replace_table(std::string& page, std::string_view heading,
                   const std::string& table) {
  const auto begin = page.find("| Action |", page.find(heading));
  ASSERT_NE(begin, std::string::npos) << heading;
  page.replace(begin, page.find("\n\n", begin) + 1 - begin, table);
}

TEST(rights_page_test, the_manual_has_the_decisions_of_the_policy) {
  const std::string path = test::in_source("docs/reference/rights.md");
  std::ifstream in{path};
  const std::string page{std::istreambuf_iterator<char>{in}, {}};
  auto wanted = page;
  replace_table(wanted, "## In a group", table_of_states());
  replace_table(wanted, "## Restricted users", table_of_users());
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no test sets a variable meanwhile
  if (std::getenv("JINDOU_WRITE_DOCS") != nullptr && !HasFailure())
    std::ofstream{path} << wanted;
  else
    EXPECT_EQ(page, wanted) << "Run `make docs`.";
}

} // namespace
} // namespace jindou::policy
