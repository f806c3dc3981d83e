#include "actors/inspection/history/action_list.hpp"

#include "actors/chat/reports/inspection/report_tables.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "actors/inspection/actor_name.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Returns the uids that the id of a channel consists of.
std::vector<std::string_view> uids_in_id(const channel_key& x) {
  const auto id = without_command_suffix(x.id);
  if (const auto ends = split_channel_id(id))
    return {ends->first, ends->second};
  if (x.type == channel_type::customer_service)
    return {visitor_of(id)};
  if (x.type == channel_type::person || x.type == channel_type::visitors
      || x.type == channel_type::agent)
    return {id};
  return {};
}

/// Removes the text up to the next `separator` from `rest`, and returns it.
std::string_view take_action_part(std::string_view& rest, char separator) {
  const auto res = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), res.size() + 1));
  return res;
}

void append_action_field(std::string& to, std::string_view text) {
  to += '\t';
  for (const auto c : text)
    if (const auto byte = static_cast<std::uint8_t>(c); c == '%' || byte < 0x20)
      to += fmt::format("%{:02x}", byte);
    else
      to += c;
}

std::string take_action_field(std::string_view& line) {
  auto text = take_action_part(line, '\t');
  std::string res{take_action_part(text, '%')};
  while (text.size() >= 2) {
    res += static_cast<char>(
      parse_number<std::uint8_t>(text.substr(0, 2), 16).value_or(0));
    text.remove_prefix(2);
    res += take_action_part(text, '%');
  }
  return res;
}

std::optional<listed_action> decode_action(std::string_view line) {
  const auto field = [&line] { return take_action_field(line); };
  if (const auto crc = parse_number<std::uint64_t>(field());
      crc != crc32_of(line))
    return std::nullopt;
  const auto at_ms = parse_number<std::uint64_t>(field());
  const auto no = parse_number<std::uint64_t>(field());
  if (!at_ms || !no)
    return std::nullopt;
  listed_action res{*at_ms, *no, field(), field(), field(), field()};
  if (res.summary == "resolve") // Release 0.5.0 has stored the notes.
    res.text = without_moderator_note(res.text);
  while (!line.empty())
    res.user_keys.push_back(field());
  return res;
}

/// A report is `ID` or `ID:FILING`.
bool is_word_of_resolve(const std::string& word) {
  const auto colon = word.find(':');
  if (colon != std::string::npos)
    return group_in_report_id(word.substr(0, colon))
           && parse_number<std::uint32_t>(word.substr(colon + 1));
  return report_actions_in(word) || group_in_report_id(word)
         || word == "--only=open";
}

} // namespace

std::vector<channel_key> named_in(const request& x) {
  // Other commands have arguments such as `4` or `all`, which a uid can equal.
  const auto takes_uid = x.command == "ban" || x.command == "unban"
                         || x.command == "kick" || x.command == "unmute"
                         || x.command == "dismiss" || x.command == "login-link";
  std::vector<channel_key> res;
  for (const auto& word : x.arguments)
    if (const auto uid = read_uid(word); takes_uid || uid != word)
      res.push_back({channel_type::person, std::string{uid}});
    else if (auto channel = read_channel_name(word))
      res.push_back(*std::move(channel));
  return res;
}

std::string without_moderator_note(std::string_view line) {
  auto words = words_of(line);
  // A stored line can be truncated inside the quotes of its note.
  const auto is_whole = static_cast<bool>(words);
  if (!is_whole)
    words = words_of(line.substr(0, line.find_first_of("\"'")));
  std::string res = "resolve";
  std::size_t kept = 1;
  for (std::size_t i = 1; words && i < words->size(); ++i) {
    const auto& word = (*words)[i];
    if (word == "--note") {
      ++i;
    } else if (is_word_of_resolve(word)) {
      // Other words can be the rest of a note that lacks its quotes.
      res.append(" ").append(word);
      ++kept;
    }
  }
  return is_whole && kept == words->size() ? std::string{line}
                                           : res + " (the rest is not logged)";
}

void action_list::add(const admin_action& x, std::uint64_t at_ms) {
  listed_action res{at_ms, all_.empty() ? 1 : all_.back().no + 1, x.event,
                    x.who, x.text.substr(0, text_bytes_max),      x.summary};
  for (const auto& channel : x.named)
    for (const auto uid : uids_in_id(channel))
      res.user_keys.push_back(erasure_key(uid));
  keep(std::move(res));
}

void action_list::keep(listed_action x) {
  const auto alike = std::ranges::count(all_, x.event, &listed_action::event);
  if (std::cmp_greater_equal(alike, actions_max))
    all_.erase(std::ranges::find(all_, x.event, &listed_action::event));
  all_.push_back(std::move(x));
}

bool action_list::erase_user(const std::string& key) {
  auto found = false;
  for (auto& x : all_) {
    if (std::ranges::count(x.user_keys, key) == 0)
      continue;
    x.text = fmt::format("{} (erased user with the hash {})", x.summary, key);
    x.user_keys.clear();
    found = true;
  }
  return found;
}

std::string action_list::encode() const {
  std::string res;
  for (const auto& x : all_) {
    auto line = fmt::format("{}\t{}", x.at_ms, x.no);
    for (const auto* text : {&x.event, &x.who, &x.text, &x.summary})
      append_action_field(line, *text);
    for (const auto& key : x.user_keys)
      append_action_field(line, key);
    res += fmt::format("{}\t{}\n", crc32_of(line), line);
  }
  return res;
}

std::size_t action_list::decode(std::string_view text) {
  std::size_t corrupt = 0;
  while (!text.empty())
    if (auto x = decode_action(take_action_part(text, '\n')))
      keep(*std::move(x));
    else
      ++corrupt;
  return corrupt;
}

} // namespace jindou::actors::inspection
