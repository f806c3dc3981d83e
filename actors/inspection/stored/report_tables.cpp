#include "actors/inspection/stored/report_tables.hpp"

#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/stored_messages/message_tables.hpp"
#include "messages/wire/base64.hpp"

#include <algorithm>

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

std::vector<std::string> evidence_row(const char* part,
                                      const copied_message& x) {
  const auto text = x.payload.substr(0, utf8_prefix_size(x.payload));
  const auto is_text
    = x.payload.size() - text.size() <= (x.is_cut ? cut_character_bytes_max : 0)
      && text.find('\0') == std::string::npos;
  const auto* state = x.is_cut ? "truncated" : "whole";
  return {part,
          unless_zero(x.seq),
          unless_zero(x.time),
          x.from_uid,
          x.is_recalled ? "recalled" : state,
          is_text ? "utf8" : "base64",
          is_text ? text : wire::base64_encode(as_bytes(x.payload))};
}

void add_evidence(table& to, const report_evidence& x,
                  const file_address_fun& address_of) {
  to.facts.insert(to.facts.end(), {{"name", x.profile.name},
                                   {"logo", x.profile.logo},
                                   {"extra", x.profile.extra}});
  const auto add_files = [&](const auto& keys, message_seq seq) {
    for (const auto& key : keys)
      if (auto url = address_of(key); !url.empty())
        to.rows.push_back({"file", unless_zero(seq), "", "", "", "url", url});
  };
  add_files(x.profile.file_keys, 0);
  for (const auto& one : x.earlier) {
    to.rows.push_back(evidence_row("earlier", one));
    add_files(one.file_keys, one.seq);
  }
  if (x.message) {
    to.rows.push_back(evidence_row("message", *x.message));
    add_files(x.message->file_keys, x.message->seq);
  }
}

} // namespace

table reports_table(const std::vector<report>& all) {
  table res;
  for (const auto& x : facts_of_report({}))
    res.columns.push_back({x.name, x.is});
  for (const auto& one : all) {
    auto& row = res.rows.emplace_back();
    for (const auto& x : facts_of_report(one))
      row.push_back(x.text);
  }
  return res;
}

table report_table(const report& x, const file_address_fun& address_of) {
  table res;
  res.facts = facts_of_report(x);
  res.facts.insert(res.facts.end(),
                   {{"state", std::string{to_string(x.state)}},
                    {"expires", unless_zero(x.expires), kind::time},
                    {"note", x.note},
                    {"moderator_note", x.moderator_note},
                    {"evidence", x.evidence ? "shown" : "off"}});
  res.columns
    = {{"part"}, {"seq", kind::number}, {"time", kind::time}, {"from"},
       {"copy"}, {"encoding"},          {"content"}};
  if (x.evidence)
    add_evidence(res, *x.evidence, address_of);
  else
    res.notes.emplace_back(
      "The evidence is not shown, because inspection.payloads-on is false.");
  return res;
}

table resolved_table(const std::vector<resolved_report>& all) {
  table res;
  res.columns = {{"id"}, {"target"}, {"actions"}};
  for (const auto& x : all)
    res.rows.push_back(
      {x.id, reported_channel_text(x.target), report_actions_text(x.actions)});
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
