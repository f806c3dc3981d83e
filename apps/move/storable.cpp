#include "apps/move/storable.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/chat/imports/imported.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace jindou::moving {

namespace {

/// Follows the checks of the routes under /channel.
std::string why_no_record(const channel_key& key, const old_channel& x) {
  if (is_command_channel(key.id) && (x.flags != 0 || !x.lists[0].empty()))
    return "the id ends in ____cmd";
  if (!x.lists[0].empty() && (has_special_characters(key.id) || key.type == 0))
    return "a channel with subscribers needs a type, and an id without @, # "
           "and &";
  return why_no_name(key.id);
}

json json_of_conversation(const channel_key& key, const old_conversation& x) {
  auto res = json_of(key);
  res["readed_to_msg_seq"] = x.read_to;
  res["deleted_at_msg_seq"] = x.deleted_at;
  return res;
}

/// Returns true if the whole user must be removed.
bool strip_user(const std::string& uid, old_user& x,
                const unstorable_fun& take) {
  const auto why = why_no_name(uid);
  if (!x.devices.empty() && (!why.empty() || !is_speakable(uid))) {
    take("token of " + shortened(uid),
         why.empty() ? "a uid with a control character or the suffix ____cmd "
                       "cannot log in"
                     : why,
         {{"uid", uid}});
    x.devices.clear();
  }
  std::erase_if(x.conversations, [&](const auto& one) {
    const auto reason = why.empty() ? why_unusable(one.first) : why;
    if (reason.empty())
      return false;
    auto row = json_of_conversation(one.first, one.second);
    row["uid"] = uid;
    take("conversation of " + shortened(uid) + " with " + name_of(one.first),
         reason, row);
    return true;
  });
  return !why.empty();
}

/// Returns true if the whole channel must be removed.
bool strip_channel(const channel_key& key, old_channel& x,
                   const unstorable_fun& take) {
  if (const auto why = why_no_record(key, x); !why.empty()) {
    auto row = json_of_flags(x.flags);
    for (std::size_t i = 0; i < x.lists.size(); ++i)
      if (!x.lists.at(i).empty())
        row[list_names.at(i)] = x.lists.at(i);
    if (!row.empty()) {
      row.update(json_of(key));
      take("record and lists of " + name_of(key), why, row);
    }
    return true;
  }
  for (std::size_t i = 0; i < x.lists.size(); ++i)
    std::erase_if(x.lists.at(i), [&](const std::string& uid) {
      const auto why = why_no_name(uid);
      if (why.empty())
        return false;
      auto row = json_of(key);
      row[list_names.at(i)].push_back(uid);
      take(fmt::format("{} in the {} of {}", shortened(uid), list_names.at(i),
                       name_of(key)),
           why, row);
      return true;
    });
  return false;
}

} // namespace

std::string why_no_name(std::string_view name) {
  if (name.size() > limits::name_bytes_max)
    return fmt::format("a name has {} bytes, and the limit is {}", name.size(),
                       limits::name_bytes_max);
  if (name.find('\0') != std::string_view::npos)
    return "a name contains a NUL";
  return {};
}

std::string why_unusable(const channel_key& stored) {
  const auto id = without_command_suffix(stored.id);
  if (is_blank_name(stored.id))
    return "the channel id is blank";
  const auto ends = split_channel_id(id);
  if (!ends
      || (stored.type != channel_type::person
          && stored.type != channel_type::agent))
    return why_no_name(id);
  const auto why = why_no_name(ends->first);
  return why.empty() ? why_no_name(ends->second) : why;
}

std::string why_unstorable(const channel_key& channel, const json& message) {
  const auto coded = text_in(message, "payload");
  const auto digits = coded.find_last_not_of('=') + 1;
  auto bytes = channel.id.size() + digits * 3 / 4;
  for (const auto* name : {"from_uid", "client_msg_no", "topic"}) {
    const auto size = text_in(message, name).size();
    if (size > imported_text_bytes_max)
      return fmt::format("{} has {} bytes, and the limit is {}", name, size,
                         imported_text_bytes_max);
    bytes += size;
  }
  if (text_in(message, "from_uid").empty())
    bytes += well_known::system_uid.size();
  if (bytes > imported_message_bytes_max)
    return fmt::format("it has {} bytes, and the limit is {}", bytes,
                       imported_message_bytes_max);
  return {};
}

void make_placeholder(json& message) {
  message.erase("payload");
  for (const auto* name : {"from_uid", "client_msg_no", "topic"})
    if (text_in(message, name).size() > imported_text_bytes_max)
      message.erase(name);
}

void remove_unstorable(old_state& from, const unstorable_fun& take) {
  for (auto i = from.users.begin(); i != from.users.end();)
    i = strip_user(i->first, i->second, take) ? from.users.erase(i)
                                              : std::next(i);
  for (auto i = from.channels.begin(); i != from.channels.end();)
    i = strip_channel(i->first, i->second, take) ? from.channels.erase(i)
                                                 : std::next(i);
}

} // namespace jindou::moving
