#include "actors/chat/files/api/call_addresses.hpp"
#include "actors/chat/reports/api/report_filing.hpp"
#include "actors/chat/reports/api/report_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

// The endpoint with which users file reports, and those of the moderators.

namespace jindou::actors::http {

namespace {

/// Longer than any term, id or cursor.
constexpr std::size_t report_word_bytes_max = 64;

report parse_new_report(json_fields& x) {
  report res;
  res.reporter = needed_user(x, "login_uid");
  res.channel = read_channel_of_user(x);
  res.message_id = static_cast<message_id>(x.id("message_id"));
  res.note = x.text("note", report_note_bytes_max);
  res.reason = report_term<report_reason>(
                 report_reason_names, x.text("reason", report_word_bytes_max))
                 .value_or(report_reason::blocked);
  x.refuse_if(res.reason == report_reason::blocked,
              "reason must be spam, harassment, sexual, violence, child_safety "
              "or other");
  x.refuse_if(is_command_channel(res.channel.id),
              "commands cannot be reported");
  x.refuse_if(res.message_id == 0
                && peer_channel_id(res.channel, res.reporter) == res.reporter,
              "users cannot report themselves");
  return res;
}

json_response create_report(http_call& call, report x) {
  if (!call.options.config->moderation.on)
    co_return moderation_off();
  call.catch_up_ahead();
  CO_TRY(id, co_await file_report(call, std::move(x)));
  co_return json_object{}.text("report_id", id).end();
}

struct report_list_request {
  report_selection by;
  std::string after;
  std::size_t limit = 0;
};

/// Returns nothing if the field is missing or empty.
template <class Enum, std::size_t N>
std::optional<Enum>
read_report_term(json_fields& x, const char* field,
                 const std::array<std::string_view, N>& names) {
  const auto name = x.text(field, report_word_bytes_max);
  const auto res = report_term<Enum>(names, name);
  auto text = std::string{field} + " must be ";
  for (const auto& one : names) {
    if (&one != names.data())
      text += &one == &names.back() ? " or " : ", ";
    text += one;
  }
  x.refuse_if(!res && !name.empty(), text);
  return res;
}

report_list_request parse_report_list(json_fields& x) {
  report_selection by;
  by.state = read_report_term<report_state>(x, "state", report_state_names)
               .value_or(by.state);
  by.order = read_report_term<report_order>(x, "order", report_order_names)
               .value_or(by.order);
  by.reason = read_report_term<report_reason>(x, "reason", report_reason_names);
  by.kind = read_report_term<report_kind>(x, "kind", report_kind_names);
  by.reporter = x.text("reporter_uid", limits::name_bytes_max);
  by.target = x.text("target_id", limits::name_bytes_max);
  return {std::move(by), x.text("after", report_word_bytes_max),
          static_cast<std::size_t>(x.number("limit", 0, reports_at_once_max))};
}

json_response show_report_page(http_call& call, report_list_request x) {
  const auto page = co_await list_reports(call, x.by, x.after, x.limit);
  if (page)
    co_return report_page_json(*page);
  co_return page.error() == errc::invalid_argument
    ? invalid_request("after must be empty, or the field next of a response")
    : error_of(page.error(), call.options.node);
}

api_error report_failure(const http_call& call, errc e) {
  if (e == errc::not_found)
    return {404, "report_not_found",
            "the report does not exist or has expired"};
  return error_of(e, call.options.node);
}

std::string parse_report_id(json_fields& x) {
  return needed_name(x, "report_id");
}

json_response show_report(http_call& call, std::string id) {
  const auto& token = call.caller.manager().token_name;
  const auto reader
    = token.empty() ? "a request without a token" : "token \"" + token + '"';
  CO_TRY(found, co_await read_report(call, call.options.config, id, reader));
  co_return report_json(found, [&call](const std::string& key) {
    return file_store_of(call.options.config->files) == file_store::none
             ? std::string{}
             : download_signer_for(call).url_of(key);
  });
}

report_resolution parse_resolution(json_fields& x) {
  report_resolution res{x.names("report_ids")};
  x.refuse_if(res.ids.empty() || res.ids.size() > reports_at_once_max,
              "report_ids must have 1 to 100 ids");
  for (const auto& name : x.names("actions")) {
    const auto action = report_term<report_action>(report_action_names, name);
    x.refuse_if(!action,
                "actions can have recall, purge, mute, ban and disband");
    if (action)
      res.actions |= bit_of(*action);
  }
  res.note = x.text("note", report_note_bytes_max);
  return res;
}

std::string describe_resolution(const report_resolution& x) {
  auto res = "resolve the report " + x.ids.front();
  if (x.ids.size() > 1)
    res += fmt::format(" and {} more", x.ids.size() - 1);
  for (const auto name : action_names_in(x.actions))
    res.append(", ").append(name);
  return res;
}

json_response resolve_as_manager(http_call& call, report_resolution x) {
  call.order = describe_resolution(x);
  const auto done
    = co_await resolve_reports(call, call.options.counters, std::move(x));
  if (!done && done.error() == errc::too_large)
    co_return invalid_request(std::string{no_room_for_note});
  CO_TRY(done);
  co_return resolved_reports_json(*done);
}

std::string parse_reporter(json_fields& x) {
  return needed_name(x, "reporter_uid");
}

json_response dismiss_as_manager(http_call& call, std::string reporter) {
  call.order = "dismiss the reports of " + reporter;
  call.order_names.push_back({channel_type::person, reporter});
  CO_TRY(done,
         co_await dismiss_reports_of(call, call.options.counters, reporter));
  co_return json_object{}
    .number("dismissed", done.count)
    .number("more", done.has_more ? 1 : 0)
    .end();
}

} // namespace

std::span<const route> report_routes() {
  static constexpr user_field create_fields[]{
    {"channel_id"},
    {"channel_type"},
    {"message_id"},
    {"reason"},
    {"note", report_note_bytes_max},
  };
  static constexpr route rows[]{
    route::write("/report/create", steps<parse_new_report, create_report>)
      .coded()
      .for_users(policy::action::own_chat_data, create_fields),
    route::read("/report/list", steps<parse_report_list, show_report_page>)
      .coded(),
    route::read("/report/get", steps<parse_report_id, show_report>)
      .coded()
      .failures(report_failure),
    route::write("/report/resolve", steps<parse_resolution, resolve_as_manager>)
      .coded()
      .failures(report_failure),
    route::write("/report/dismiss", steps<parse_reporter, dismiss_as_manager>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
