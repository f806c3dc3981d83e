#include "actors/chat/history/inspection/found_rows.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/system/numbers.hpp"
#include "messages/system/time.hpp"

namespace jindou::actors::inspection {

std::vector<column> found_columns() {
  return {{"kind"},
          {"name"},
          {"seq", kind::number},
          {"message_id"},
          {"time", kind::time},
          {"from"},
          {"number"},
          {"cause"}};
}

found_row found_name(const char* what, const std::string& name) {
  return {what, name, "", "", "", "", "", ""};
}

found_row found_message(const channel_key& channel, const stored_message& x) {
  return {"message",
          spell(channel),
          std::to_string(x.seq),
          std::to_string(x.body.message_id),
          unless_zero(x.time),
          std::string{x.body.from_uid},
          std::string{x.body.client_msg_no},
          x.deleted ? "deleted" : ""};
}

found_row found_rejection(const table& events, const found_row& row) {
  const auto cell = [&](const char* x) { return cell_in(events, row, x); };
  return {"rejected",         cell("channel"), "",
          cell("message_id"), cell("at"),      cell("uid"),
          cell("number"),     cell("cause")};
}

void add_silent_of_events(table& to, const table& events) {
  if (const auto ids = fact_in(events, "silent"); !ids.empty())
    to.facts.push_back({"silent", ids});
  to.notes.insert(to.notes.end(), events.notes.begin(), events.notes.end());
}

std::optional<std::uint64_t> ms_or_moment_in(std::string_view text) {
  if (const auto ms = parse_number<std::uint64_t>(text))
    return *ms <= INT64_MAX ? ms : std::nullopt;
  return parse_moment_with_zone(text);
}

} // namespace jindou::actors::inspection
