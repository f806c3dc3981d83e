#include "apps/move/v2/state_file.hpp"

#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>

#include <istream>
#include <ostream>

namespace jindou::moving {

namespace {

/// The checksum starts with this value. Raise it when the format changes.
constexpr std::uint64_t state_format = 1;

std::uint64_t checksum_with(std::uint64_t sum, const std::string& line) {
  return sum * 1'000'003 + crc32_of(line);
}

json line_of(const std::string& uid, const old_user& x) {
  auto devices = json::array();
  for (const auto& [flag, device] : x.devices)
    devices.push_back({flag, device.level, device.token});
  auto conversations = json::array();
  for (const auto& [key, c] : x.conversations)
    conversations.push_back(
      {key.type, key.id, c.read_to, c.deleted_at, c.stored, c.listed});
  auto deletions = json::array();
  for (const auto& [key, seq] : x.deletions)
    deletions.push_back({key.type, key.id, seq});
  return {"user",
          uid,
          x.stale,
          std::move(devices),
          std::move(conversations),
          std::move(deletions)};
}

/// Only a corrupt file has a float, and its conversion to an integer can be
/// undefined behaviour.
bool is_no_float(int, json::parse_event_t, const json& x) {
  return !x.is_number_float();
}

channel_key key_at(const json& x, std::size_t i) {
  return {x.at(i).get<std::uint8_t>(), x.at(i + 1).get<std::string>()};
}

void take_user_line(const json& x, old_user& to) {
  x.at(2).get_to(to.stale);
  for (const auto& one : x.at(3))
    to.devices[one.at(0)] = {one.at(2), one.at(1)};
  for (const auto& one : x.at(4))
    to.conversations[key_at(one, 0)]
      = {one.at(2), one.at(3), one.at(4), one.at(5)};
  for (const auto& one : x.at(5))
    one.at(2).get_to(to.deletions[key_at(one, 0)]);
}

void take_line(const json& x, old_state& to) {
  const auto kind = x.at(0).get<std::string>();
  if (kind == "slot")
    to.log.push_back({x.at(1), x.at(2)});
  else if (kind == "used")
    to.used[key_at(x, 1)]
      = {x.at(3), x.at(4), x.at(5), uids_in(x.at(6)), x.at(7)};
  else if (kind == "user")
    take_user_line(x, to.users[x.at(1)]);
  else
    to.channels[key_at(x, 1)]
      = {x.at(3),
         {uids_in(x.at(4)), uids_in(x.at(5)), uids_in(x.at(6))},
         uids_in(x.at(7)),
         x.at(8),
         x.at(9)};
}

} // namespace

void write_state(const old_state& x, std::ostream& out) {
  auto sum = state_format;
  const auto write = [&](const json& value) {
    const auto line = text_of(value);
    sum = checksum_with(sum, line);
    out << line << '\n';
  };
  for (const auto& slot : x.log)
    write({"slot", slot.index, slot.entry});
  for (const auto& [key, c] : x.used)
    write({"used", key.type, key.id, c.last_seq, c.leader, c.last_id,
           c.changed_streams, c.flags_guessed});
  for (const auto& [uid, user] : x.users)
    write(line_of(uid, user));
  for (const auto& [key, c] : x.channels)
    write({"channel", key.type, key.id, c.flags, c.lists[0], c.lists[1],
           c.lists[2], c.former, c.stale_flags, c.stale_lists});
  out << sum << '\n';
}

old_state read_state(std::istream& in) {
  old_state res;
  auto sum = state_format;
  try {
    for (std::string line; std::getline(in, line);) {
      if (line == std::to_string(sum))
        return res;
      sum = checksum_with(sum, line);
      take_line(json::parse(line, is_no_float), res);
    }
  } catch (const json::exception&) {
    return {};
  }
  return {};
}

} // namespace jindou::moving
