#include "actors/chat/history/inspection/message_tables.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <utility>

namespace jindou::actors::inspection {

namespace {

std::string stored_state_of(const stored_message& x) {
  if (x.deleted)
    return "deleted";
  return x.version == 0 ? "stored" : "edited";
}

std::string state_in(const history& read, message_seq seq) {
  if (!read.messages.empty())
    return stored_state_of(read.messages.front());
  if (!read.missing.empty())
    return "corrupt";
  if (seq > read.last_seq)
    return "none";
  return seq <= read.hidden_to ? "removed" : "expired";
}

std::string payload_size_of(const stored_message& x) {
  return x.deleted ? "" : std::to_string(x.body.payload.size());
}

void add_to_comma_list(std::string& list, std::string_view word) {
  list += list.empty() ? "" : ",";
  list += word;
}

std::string flag_names_of(const command::append_message& x) {
  namespace flags = command::append_flags;
  std::string res;
  for (const auto& [is_set, name] :
       {std::pair{x.flags & flags::red_dot, "red_dot"},
        std::pair{x.flags & flags::sync_once, "sync_once"},
        std::pair{x.flags & flags::imported, "imported"},
        std::pair{x.flags & flags::keeps_unread, "keep_unread"},
        std::pair{x.setting & wire::setting::stream, "stream"}})
    if (is_set != 0)
      add_to_comma_list(res, name);
  return res;
}

/// A key shows nothing of the text, and gives no address. So the role `look`
/// gets it, also without `inspection.payloads-on`.
std::string file_keys_of(const stored_message& x) {
  std::string res;
  if (!x.deleted)
    for (const auto& key :
         file_keys_in(x.body.payload, managed_keys_per_message_max))
      add_to_comma_list(res, key);
  return res;
}

std::vector<column> history_columns() {
  return {{"seq", kind::number},
          {"message_id"},
          {"time", kind::time},
          {"from"},
          {"number"},
          {"size", kind::bytes},
          {"state"},
          {"updated", kind::time}};
}

std::vector<column> stage_columns() {
  return {{"node", kind::number},
          {"stage"},
          {"at", kind::time},
          {"took", kind::duration},
          {"connections", kind::number},
          {"state"}};
}

} // namespace

std::size_t utf8_prefix_size(std::string_view text) {
  std::size_t res = 0;
  while (res < text.size()) {
    const auto size = wire::utf8_size(text.substr(res));
    if (size == 0)
      break;
    res += size;
  }
  return res;
}

table history_table(const history_range& range, const history& read) {
  std::map<message_seq, std::vector<std::string>> rows;
  for (const auto& x : read.messages)
    rows[x.seq] = {std::to_string(x.seq),
                   std::to_string(x.body.message_id),
                   unless_zero(x.time),
                   std::string{x.body.from_uid},
                   std::string{x.body.client_msg_no},
                   payload_size_of(x),
                   stored_state_of(x),
                   unless_zero(x.updated)};
  for (auto seq : read.missing)
    rows[seq] = {std::to_string(seq), "", "", "", "", "", "corrupt", ""};
  const auto downwards = range.which == history_range::order::newest;
  const auto more = rows.size() >= range.limit;
  while (rows.size() >= range.limit)
    rows.erase(downwards ? rows.begin() : std::prev(rows.end()));
  // An empty page leads back to the place from which it was requested.
  const auto oldest = rows.empty() ? range.first : rows.begin()->first;
  const auto newest = rows.empty() ? range.last : rows.rbegin()->first;
  const auto has_older = downwards ? more : range.first > read.hidden_to + 1;
  const auto has_newer
    = downwards ? range.last != 0 && range.last < read.last_seq : more;
  table res;
  res.facts = {{"channel", spell(range.channel)},
               {"last_seq", std::to_string(read.last_seq), kind::number},
               {"hidden_to", std::to_string(read.hidden_to), kind::number},
               {"next", unless_zero(has_older ? oldest : 0)},
               {"previous", unless_zero(has_newer ? newest : 0)}};
  res.columns = history_columns();
  for (auto& [seq, row] : rows)
    res.rows.push_back(std::move(row));
  std::ranges::reverse(res.rows);
  return res;
}

table state_table(const channel_key& channel, message_seq seq,
                  const history& read) {
  table res;
  res.facts = {{"channel", spell(channel)},
               {"seq", std::to_string(seq), kind::number},
               {"state", state_in(read, seq)}};
  return res;
}

void add_metadata(table& to, const stored_message& x) {
  to.facts.insert(
    to.facts.end(),
    {{"message_id", std::to_string(x.body.message_id)},
     {"time", unless_zero(x.time), kind::time},
     {"from", std::string{x.body.from_uid}},
     {"number", std::string{x.body.client_msg_no}},
     {"size", payload_size_of(x), kind::bytes},
     {"version", std::to_string(x.version), kind::number},
     {"updated", unless_zero(x.updated), kind::time},
     {"expires", unless_zero(x.body.end_of_life(x.time, true)), kind::time},
     {"topic", std::string{x.body.topic}},
     {"flags", flag_names_of(x.body)},
     {"files", file_keys_of(x)}});
}

table stages_table(node_id node, const std::vector<timeline_step>& steps,
                   const clock_pair& now) {
  table res;
  res.columns = stage_columns();
  for (const auto& x : steps)
    res.rows.push_back(
      {std::to_string(node), std::string{x.name},
       std::to_string(now.wall_ms_of(x.ended_us)),
       x.took_us ? digits(std::chrono::microseconds{*x.took_us}) : "",
       x.connections ? std::to_string(*x.connections) : "", "done"});
  return res;
}

void add_stages(table& to, const std::vector<node_answer>& all) {
  to.columns = stage_columns();
  std::string origin;
  std::string silent;
  std::string trace = "gone";
  for (const auto& x : all) {
    const auto node = std::to_string(x.node);
    const auto& rows = x.said.rows;
    if (x.said.end != outcome::ok
        || x.said.columns.size() != to.columns.size()) {
      to.rows.push_back({node, "", "", "", "", "silent"});
      add_to_comma_list(silent, node);
    } else if (!rows.empty()) {
      auto at = to.rows.end();
      if (origin.empty() && rows[0][1] == to_string(stage::read)) {
        origin = node;
        at = to.rows.begin();
      }
      trace = "partial";
      to.rows.insert(at, rows.begin(), rows.end());
    }
  }
  if (!origin.empty())
    trace = "complete";
  to.facts.insert(
    to.facts.end(),
    {{"trace", trace}, {"origin", origin, kind::number}, {"silent", silent}});
}

encoded_part part_at(std::string_view whole, std::size_t offset,
                     std::size_t bytes_max) {
  const auto rest = whole.substr(offset);
  // The offset can be inside a character.
  const auto is_text = whole.find('\0') == std::string_view::npos
                       && utf8_prefix_size(whole) == whole.size()
                       && utf8_prefix_size(rest) == rest.size();
  auto part = rest.substr(0, bytes_max);
  if (is_text)
    part = part.substr(0, utf8_prefix_size(part));
  return {is_text ? "utf8" : "base64",
          is_text ? std::string{part} : wire::base64_encode(as_bytes(part)),
          part.size() < rest.size() ? offset + part.size() : 0};
}

void add_payload(table& to, const stored_message& x, std::size_t offset) {
  auto part = part_at(x.body.payload, offset, payload_part_bytes);
  to.facts.insert(to.facts.end(),
                  {{"version", std::to_string(x.version), kind::number},
                   {"size", payload_size_of(x), kind::bytes},
                   {"offset", std::to_string(offset), kind::number},
                   {"encoding", std::move(part.encoding)},
                   {"payload", std::move(part.text)},
                   {"next", unless_zero(part.next)}});
}

} // namespace jindou::actors::inspection
