#include "messages/chat/users/erasure_job.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace jindou {

namespace {

constexpr std::size_t erasure_key_digits = 32;

/// Appends the counts to the other fields of a value, and returns the value.
std::string with_counts(byte_vector fields, const erasure_counts& x) {
  for (auto n : {x.messages, x.chats, x.memberships})
    append_le(fields, n);
  return std::string{as_text(fields)};
}

erasure_counts read_counts(le_reader& from) {
  erasure_counts res;
  for (auto* n : {&res.messages, &res.chats, &res.memberships})
    *n = from.number<std::uint64_t>();
  return res;
}

template <class T>
T decimal_in_name(std::string_view text) {
  return leading_number<T>(text).value_or(0);
}

std::string uid_field_for(erasure_exceptions x) {
  const auto bits = (x.keeps_reports ? 1 : 0) + (x.keeps_removals ? 2 : 0);
  return bits == 0 ? "uid" : "uid" + std::to_string(bits);
}

void raise_round(std::vector<std::uint8_t>& all, std::size_t group,
                 std::uint32_t rounds) {
  all.resize(std::max(all.size(), group));
  all[group - 1] = std::max(all[group - 1], static_cast<std::uint8_t>(rounds));
}

/// `field` is the last segment of the value's name.
void add_job_value(std::string_view field, const named_value& x,
                   erasure_job& to) {
  le_reader value{as_bytes(x.value)};
  to.values.push_back(x.name);
  if (field.starts_with("uid")) {
    const auto bits = decimal_in_name<unsigned>(field.substr(3));
    to.uid = x.value;
    to.kept = {(bits & 1U) != 0, (bits & 2U) != 0};
  } else if (field == "all") {
    to.totals = read_counts(value);
  } else if (field == "files") {
    to.files_prefix = x.value;
  } else if (field.starts_with('n')) {
    to.confirmed.insert(decimal_in_name<node_id>(field.substr(1)));
  } else if (field.starts_with('q')) {
    for (auto group = x.value.size(); group > 0; --group)
      raise_round(to.known_rounds, group,
                  static_cast<std::uint8_t>(x.value[group - 1]));
  } else if (field.starts_with('g')) {
    auto& part = to.parts[decimal_in_name<group_id>(field.substr(1))];
    part.rounds = value.number<std::uint32_t>();
    part.changed_in = value.number<std::uint32_t>();
    part.counts = read_counts(value);
  }
}

} // namespace

std::string erasure_key(std::string_view uid) {
  const auto sum = wire::sha256(as_bytes(uid));
  return hex_of(byte_span{sum}.first(erasure_key_digits / 2));
}

std::vector<command::any> start_of_erasure(const std::string& uid,
                                           std::uint64_t now,
                                           erasure_exceptions kept) {
  auto name = std::string{running_erasure_prefix} + erasure_key(uid) + '/'
              + std::to_string(now) + '/' + uid_field_for(kept);
  return {command::control_put{std::move(name), uid}, command::user_drop{uid}};
}

std::string group_erasure_name(std::string_view id, std::uint64_t generation) {
  return std::string{group_erasure_prefix} + erasure_key(id) + '/'
         + std::to_string(generation) + '/';
}

command::control_put start_of_group_erasure(const std::string& id,
                                            std::uint64_t generation) {
  return {group_erasure_name(id, generation) + uid_field_for({}), id};
}

void erasure_part::count(const command::any& x,
                         const command::applied& outcome) {
  if (outcome.changed == 0)
    return;
  changed_in = rounds + 1;
  if (std::holds_alternative<command::messages_delete>(x))
    counts.messages += static_cast<unsigned>(std::popcount(outcome.changed));
  else if (std::holds_alternative<command::members_remove>(x)
           || std::holds_alternative<command::observers_remove>(x)
           || std::holds_alternative<command::allowed_drop>(x))
    counts.memberships += outcome.changed;
  else if (const auto* purge = std::get_if<command::messages_hide>(&x))
    counts.chats += is_command_channel(purge->channel.id) ? 0U : 1U;
}

finished_erasure finished_erasure_in(std::string_view value) {
  le_reader from{as_bytes(value)};
  finished_erasure res;
  res.started = from.number<std::uint64_t>();
  res.finished = from.number<std::uint64_t>();
  res.counts = read_counts(from);
  return res;
}

std::vector<command::any> room_for_results(std::span<const named_value> results,
                                           std::size_t count) {
  std::vector<std::pair<std::uint64_t, std::string>> by_age;
  for (const auto& x : results)
    by_age.emplace_back(finished_erasure_in(x.value).finished, x.name);
  std::ranges::sort(by_age);
  std::vector<command::any> res;
  for (auto& [finished, name] : by_age)
    if (by_age.size() - res.size() + count > finished_erasures_max)
      res.emplace_back(command::control_drop{std::move(name)});
  return res;
}

erasure_part erasure_job::part_of(group_id group) const {
  auto i = parts.find(group);
  auto res = i == parts.end() ? erasure_part{} : i->second;
  if (group > 0 && group <= known_rounds.size())
    res.rounds = std::max<std::uint32_t>(res.rounds, known_rounds[group - 1]);
  return res;
}

erasure_counts erasure_job::counts() const {
  erasure_counts res;
  for (const auto& [group, x] : parts) {
    res.messages += x.counts.messages;
    res.chats += x.counts.chats;
    res.memberships += x.counts.memberships;
  }
  return totals.value_or(res);
}

std::uint32_t erasure_job::round(group_id groups) const {
  auto finished = erasure_rounds_max;
  std::uint32_t changed_in = 0;
  for (group_id group = 1; group <= groups; ++group) {
    const auto x = part_of(group);
    finished = std::min(finished, x.rounds);
    changed_in = std::max(changed_in, x.changed_in);
  }
  const auto clean = finished >= erasure_rounds_min && changed_in < finished;
  return clean || finished == erasure_rounds_max ? 0 : finished + 1;
}

std::vector<node_id> erasure_job::pending(std::vector<node_id> members) const {
  std::erase_if(members, [this](node_id x) { return confirmed.contains(x); });
  std::ranges::sort(members);
  return members;
}

command::any erasure_job::progress(group_id group,
                                   const erasure_part& x) const {
  byte_vector fields;
  append_le(fields, x.rounds);
  append_le(fields, x.changed_in);
  return command::control_put{name + 'g' + std::to_string(group),
                              with_counts(std::move(fields), x.counts)};
}

command::any erasure_job::quiet_progress(
  node_id node, const std::map<group_id, erasure_part>& quiet) const {
  auto all = known_rounds;
  for (const auto& [group, x] : quiet)
    raise_round(all, group, x.rounds);
  return command::control_put{name + 'q' + std::to_string(node),
                              {all.begin(), all.end()}};
}

command::any erasure_job::confirmation(node_id node) const {
  return command::control_put{name + 'n' + std::to_string(node), "1"};
}

std::vector<command::any> erasure_job::end_of_hiding(bool has_files) const {
  std::vector<command::any> res;
  if (has_files)
    res.emplace_back(
      command::control_put{name + "files", files_prefix_of(uid)});
  res.emplace_back(
    command::control_put{name + "all", with_counts({}, counts())});
  res.emplace_back(command::control_drop{name + uid_field_for(kept)});
  return res;
}

std::vector<command::any> erasure_job::end_of_file_scans() const {
  return {command::control_drop{name + "files"}};
}

std::vector<command::any> erasure_job::removal() const {
  std::vector<command::any> res;
  res.reserve(values.size());
  for (const auto& x : values)
    res.emplace_back(command::control_drop{x});
  return res;
}

std::vector<command::any> erasure_job::end(std::uint64_t now) const {
  byte_vector times;
  append_le(times, started);
  append_le(times, now);
  auto res = removal();
  res.insert(res.begin(),
             command::control_put{std::string{finished_erasure_prefix} + key,
                                  with_counts(std::move(times), counts())});
  return res;
}

std::vector<erasure_job> erasure_jobs_in(std::span<const named_value> all,
                                         std::string_view prefix) {
  const auto key_at = prefix.size();
  const auto start_at = key_at + erasure_key_digits + 1;
  std::vector<erasure_job> res;
  for (const auto& x : all) {
    const auto field_at = x.name.rfind('/') + 1;
    if (field_at <= start_at)
      continue;
    auto name = x.name.substr(0, field_at);
    if (res.empty() || res.back().name != name)
      res.push_back({x.group, name, name.substr(key_at, erasure_key_digits),
                     decimal_in_name<std::uint64_t>(name.substr(start_at))});
    add_job_value(std::string_view{x.name}.substr(field_at), x, res.back());
  }
  return res;
}

} // namespace jindou
