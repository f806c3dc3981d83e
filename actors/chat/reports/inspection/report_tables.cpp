#include "actors/chat/reports/inspection/report_tables.hpp"

#include "actors/chat/history/inspection/message_tables.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/wire/base64.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// A cut can leave this many bytes of a UTF-8 character.
constexpr std::size_t cut_character_bytes_max = 3;

std::string reported_channel_text(const channel_key& x) {
  return x.id.empty() ? "" : x.id + '/' + std::to_string(x.type);
}

std::string report_actions_text(report_actions all) {
  std::string res;
  for (const auto name : action_names_in(all))
    res.append(res.empty() ? "" : ",").append(name);
  return res.empty() ? "dismiss" : res;
}

std::vector<fact> facts_of_report(const report& x) {
  const auto is_open = x.state == report_state::open;
  return {{"id", x.id},
          {"opened", unless_zero(x.opened), kind::time},
          {"kind", std::string{to_string(x.kind)}},
          {"reason", std::string{to_string(x.reason)}},
          {"target", reported_channel_text(x.target)},
          {"reporter", x.reporter},
          {"channel", reported_channel_text(x.channel)},
          {"seq", unless_zero(x.seq), kind::number},
          {"closed", unless_zero(x.closed), kind::time},
          {"actions", is_open ? "" : report_actions_text(x.actions)}};
}

template <class T>
T value_for(const std::map<channel_key, T>& all, const channel_key& x) {
  const auto found = all.find(x);
  return found == all.end() ? T{} : found->second;
}

std::vector<fact> facts_with_context(const report& x,
                                     const report_context& now) {
  namespace bits = command::channel_flags;
  const auto flags = value_for(now.flags, x.target);
  auto res = facts_of_report(x);
  res.insert(res.end(),
             {{"muted_by", restricted_by(flags, bits::send_ban)},
              {"banned_by", restricted_by(flags, bits::ban)},
              {"target_erased", yes_or_no(x.is_target_erased)},
              {"creator", x.creator},
              {"target_name", value_for(now.names, x.target)},
              {"reporter_name",
               value_for(now.names, {channel_type::person, x.reporter})},
              {"channel_name", value_for(now.names, x.channel)}});
  return res;
}

/// Writes the rows of `report`. A file follows the row that names it.
struct evidence_rows {
  table& to;
  const file_address_fun& address_of;
  const report_context& now;
  /// When a later filing has added the evidence, or "" for the first one.
  std::string added = {};

  void add(std::vector<std::string> row) {
    row.resize(to.columns.size());
    row.back() = added;
    to.rows.push_back(std::move(row));
  }

  void add_files(const std::vector<std::string>& keys, message_seq seq) {
    for (const auto& key : keys)
      if (auto url = address_of(key); !url.empty())
        add({"file", unless_zero(seq), "", "", "", "url", url, key});
  }

  void add_message(const char* part, const copied_message& x) {
    const auto text = x.payload.substr(0, utf8_prefix_size(x.payload));
    const auto is_text = x.payload.size() - text.size()
                           <= (x.is_cut ? cut_character_bytes_max : 0)
                         && text.find('\0') == std::string::npos;
    const auto* state = x.is_cut ? "truncated" : "whole";
    add({part, unless_zero(x.seq), unless_zero(x.time), x.from_uid,
         x.is_recalled ? "recalled" : state, is_text ? "utf8" : "base64",
         is_text ? text : wire::base64_encode(as_bytes(x.payload)), "",
         value_for(now.names, {channel_type::person, x.from_uid}),
         unless_zero(x.edited), unless_zero(x.recalled_at), x.shown_text});
    add_files(x.file_keys, x.seq);
  }

  void add_messages(const evidence_copy& x) {
    for (const auto& one : x.earlier)
      add_message("earlier", one);
    if (x.message)
      add_message("message", *x.message);
  }

  /// The first profile is in the facts.
  void add_later_profile(const copied_profile& x) {
    for (const auto& [part, text] :
         {std::pair{"name", &x.name}, std::pair{"logo", &x.logo},
          std::pair{"extra", &x.extra}})
      if (!text->empty())
        add({part, "", "", "", "whole", "utf8", *text});
    add_files(x.file_keys, 0);
  }
};

void add_evidence(const report_evidence& x, evidence_rows rows) {
  auto& facts = rows.to.facts;
  facts.insert(facts.end(),
               {{"name", x.profile.name},
                {"logo", x.profile.logo},
                {"extra", x.profile.extra},
                {"filing", std::to_string(x.newest_filing()), kind::number}});
  rows.add_files(x.profile.file_keys, 0);
  rows.add_messages(x);
  for (const auto& more : x.additions) {
    rows.added = std::to_string(more.time);
    rows.add_later_profile(more.profile);
    rows.add_messages(more);
  }
}

} // namespace

std::string restricted_by(std::uint32_t flags, std::uint32_t flag) {
  if ((flags & flag) == 0)
    return {};
  const auto mark = command::channel_flags::marks_of(flag);
  return (flags & mark) != 0 ? "moderator" : "other";
}

table reports_table(const std::vector<report>& all, const report_context& now) {
  table res;
  for (const auto& x : facts_with_context({}, now))
    res.columns.push_back({x.name, x.is});
  for (const auto& one : all) {
    auto& row = res.rows.emplace_back();
    for (const auto& x : facts_with_context(one, now))
      row.push_back(x.text);
  }
  return res;
}

table report_table(const report& x, const file_address_fun& address_of,
                   const report_context& now) {
  table res;
  res.facts = facts_with_context(x, now);
  res.facts.insert(res.facts.end(),
                   {{"state", std::string{to_string(x.state)}},
                    {"expires", unless_zero(x.expires), kind::time},
                    {"note", x.note},
                    {"moderator_note", x.moderator_note},
                    {"evidence", x.evidence ? "shown" : "off"}});
  res.columns = {{"part"},
                 {"seq", kind::number},
                 {"time", kind::time},
                 {"from"},
                 {"copy"},
                 {"encoding"},
                 {"content"},
                 {"key"},
                 {"from_name"},
                 {"edited", kind::time},
                 {"recalled", kind::time},
                 {"text"},
                 {"added", kind::time}};
  if (x.evidence)
    add_evidence(*x.evidence, {res, address_of, now});
  else
    res.notes.emplace_back(
      "The evidence is not shown, because inspection.payloads-on is false.");
  return res;
}

std::optional<admin_action>
resolved_action(const std::vector<resolved_report>& all,
                const std::string& who) {
  std::map<channel_key, report_actions> targets;
  for (const auto& x : all)
    if (x.actions != 0 && !x.target.id.empty() && !x.is_target_erased)
      targets[x.target] |= x.actions;
  admin_action res{"shell-operates", who, "resolved:", "resolved"};
  for (const auto& [target, actions] : targets) {
    res.text.append(res.named.empty() ? " " : ", ")
      .append(report_actions_text(actions) + " for "
              + reported_channel_text(target));
    res.named.push_back(target);
  }
  return targets.empty() ? std::nullopt : std::optional{std::move(res)};
}

table resolved_table(const std::vector<resolved_report>& all) {
  const auto purges = std::ranges::any_of(all, [](const auto& x) {
    return (x.actions & bit_of(report_action::purge)) != 0;
  });
  table res;
  res.columns = {{"id"}, {"target"}, {"actions"}};
  if (purges)
    res.columns.insert(res.columns.end(), {{"purged", kind::number}, {"more"}});
  for (const auto& x : all) {
    res.rows.push_back({x.id, reported_channel_text(x.target),
                        report_actions_text(x.actions),
                        std::to_string(x.purged), yes_or_no(x.has_more)});
    res.rows.back().resize(res.columns.size());
  }
  const auto late = std::ranges::count(all, true, &resolved_report::was_closed);
  res.facts = {{"already_closed", std::to_string(late), kind::number}};
  if (late != 0)
    res.notes.emplace_back("A report that was already closed keeps its earlier "
                           "actions. Its row shows what has run now.");
  if (std::ranges::any_of(all, &resolved_report::has_more))
    res.notes.emplace_back("More messages are left. Run the command again for "
                           "the reports with `more`, which are not closed.");
  return res;
}

std::optional<report_actions> report_actions_in(std::string_view text) {
  report_actions res = 0;
  if (text == "dismiss")
    return res;
  for (std::size_t from = 0; from <= text.size();) {
    const auto end = std::min(text.find(',', from), text.size());
    const auto found = report_term<report_action>(
      report_action_names, text.substr(from, end - from));
    if (!found)
      return std::nullopt;
    res |= bit_of(*found);
    from = end + 1;
  }
  return res;
}

} // namespace jindou::actors::inspection
