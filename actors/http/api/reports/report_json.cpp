#include "actors/http/api/reports/report_json.hpp"

#include "actors/http/api/json/json_text.hpp"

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
    .end();
}

std::set<std::string> file_keys_of(const report_evidence& x) {
  std::set<std::string> res{x.profile.file_keys.begin(),
                            x.profile.file_keys.end()};
  if (x.message)
    res.insert(x.message->file_keys.begin(), x.message->file_keys.end());
  for (const auto& one : x.earlier)
    res.insert(one.file_keys.begin(), one.file_keys.end());
  return res;
}

std::string evidence_json(const report_evidence& x,
                          const evidence_url_fun& url_of) {
  const auto file_json = [&](const std::string& key) {
    return json_object{}.text("key", key).text("url", url_of(key)).end();
  };
  return json_object{}
    .json("message", x.message ? copied_message_json(*x.message) : "null")
    .array("earlier", x.earlier, copied_message_json)
    .json("profile", json_object{}
                       .text("name", x.profile.name)
                       .text("logo", x.profile.logo)
                       .text("extra", x.profile.extra)
                       .end())
    .array("files", file_keys_of(x), file_json)
    .end();
}

} // namespace

std::string report_entry_json(const report& x) {
  return json_object{}
    .text("report_id", x.id)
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
    .end();
}

std::string report_page_json(const report_page& x) {
  return json_object{}
    .array("reports", x.reports, report_entry_json)
    .text("next", x.next)
    .end();
}

std::string report_json(const report& x, const evidence_url_fun& url_of) {
  auto res = report_entry_json(x);
  res.pop_back();
  return res + ",\"evidence\":"
         + (x.evidence ? evidence_json(*x.evidence, url_of) : "null") + '}';
}

std::string resolved_reports_json(const std::vector<resolved_report>& all) {
  const auto json_of = [](const resolved_report& x) {
    return json_object{}
      .text("report_id", x.id)
      .json("actions", actions_json(x.actions))
      .end();
  };
  return json_object{}.array("resolved", all, json_of).end();
}

} // namespace jindou::actors::http
