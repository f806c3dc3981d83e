#include "actors/chat/reports/api/report_json.hpp"

#include "actors/chat/reports/report_rows.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/chat/groups/notes_json.hpp"

#include <set>
#include <utility>

namespace jindou::actors::http {

namespace {

std::string actions_json(report_actions all) {
  return json_array(action_names_in(all), json_text);
}

std::string copied_message_json(const copied_message& x) {
  return json_object{}
    .text("from_uid", x.from_uid)
    .text("message_id", std::to_string(x.message_id))
    .number("message_seq", x.seq)
    .number("timestamp_ms", x.time)
    .base64("payload", x.payload)
    .number("recalled", x.is_recalled ? 1 : 0)
    .number("truncated", x.is_cut ? 1 : 0)
    .number("edited_at_ms", x.edited)
    .number("recalled_at_ms", x.recalled_at)
    .text("shown_text", x.shown_text)
    .end();
}

std::set<std::string> file_keys_of(report_evidence x) {
  std::set<std::string> res;
  for (auto* copy : copies_in(x))
    for (const auto* keys : key_lists_in(*copy))
      res.insert(keys->begin(), keys->end());
  return res;
}

json_object copy_json(const std::optional<copied_message>& message,
                      const evidence_copy& x) {
  json_object res;
  res.json("message", message ? copied_message_json(*message) : "null")
    .array("earlier", x.earlier, copied_message_json)
    .json("profile", json_object{}
                       .text("name", x.profile.name)
                       .text("logo", x.profile.logo)
                       .text("extra", x.profile.extra)
                       .end());
  return res;
}

/// A reader who ignores `filings` gets the message as it was first reported,
/// and the newest copy of the rest.
std::string evidence_json(const report_evidence& x,
                          const evidence_url_fun& url_of) {
  const auto file_json = [&](const std::string& key) {
    return json_object{}.text("key", key).text("url", url_of(key)).end();
  };
  const auto filing_json = [](const evidence_copy* one) {
    return copy_json(one->message, *one)
      .number("copied_at_ms", one->time)
      .end();
  };
  const auto all = copies_in(x);
  return copy_json(x.message, *all.back())
    .array("files", file_keys_of(x), file_json)
    .array("filings", all, filing_json)
    .end();
}

} // namespace

std::string report_entry_json(const report& x) {
  json_object res;
  res.text("report_id", x.id)
    .text("state", to_string(x.state))
    .text("kind", to_string(x.kind))
    .text("reason", to_string(x.reason))
    .text("note", x.note)
    .text("reporter_uid", x.reporter)
    .text("target_id", x.target.id)
    .number("target_type", x.target.type)
    .text("channel_id", x.channel.id)
    .number("channel_type", x.channel.type)
    .text("message_id", x.message_id == 0 ? "" : std::to_string(x.message_id))
    .number("message_seq", x.seq)
    .number("created_at_ms", x.opened)
    .number("closed_at_ms", x.closed)
    .number("expires_at_ms", x.expires)
    .json("actions", actions_json(x.actions))
    .text("moderator_note", x.moderator_note)
    .text("creator_uid", x.creator)
    .number("target_erased", x.is_target_erased ? 1 : 0);
  add_notes_of(res, x.channel.type, x.channel.id);
  return res.end();
}

std::string report_page_json(const report_page& x) {
  json_object res;
  res.array("reports", x.reports, report_entry_json).text("next", x.next);
  if (x.total)
    res.number("total", *x.total).number("partial", x.is_partial ? 1 : 0);
  return res.end();
}

std::string report_json(const report& x, const evidence_url_fun& url_of) {
  auto res = report_entry_json(x);
  res.pop_back();
  return res + ",\"evidence\":"
         + (x.evidence ? evidence_json(*x.evidence, url_of) : "null") + '}';
}

std::string resolved_reports_json(const std::vector<resolved_report>& all) {
  const auto json_of = [](const resolved_report& x) {
    json_object res;
    res.text("report_id", x.id).json("actions", actions_json(x.actions));
    if ((x.actions & bit_of(report_action::purge)) != 0)
      res.number("purged", x.purged).number("more", x.has_more ? 1 : 0);
    return res.end();
  };
  return json_object{}.array("resolved", all, json_of).end();
}

} // namespace jindou::actors::http
