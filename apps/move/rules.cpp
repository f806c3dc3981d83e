#include "apps/move/rules.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/system/numbers.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace jindou::moving {

namespace {

/// Returns the channel as /conversation/sync names it to the user `uid`.
channel_key shown_name(const std::string& uid, const channel_key& key) {
  const auto ends = split_channel_id(key.id);
  if (key.type != channel_type::person || !ends)
    return key;
  return {key.type,
          std::string{ends->first == uid ? ends->second : ends->first}};
}

/// If v2 returned fewer messages than `asked`, the deleted part ends just
/// before the oldest of them. `recents` lists the newest message first.
message_seq deleted_before(const json& recents, std::size_t asked,
                           message_seq logged) {
  if (recents.empty())
    return 0;
  const auto oldest = number_in(recents.back(), "message_seq");
  if (recents.size() < asked)
    return std::max<message_seq>(oldest, 1) - 1;
  // v2 logs, but ignores, the deletion of a chat that it has not stored.
  return logged < oldest ? logged : 0;
}

/// v2 creates no conversations in these channels, so a user who is offline
/// never gets their commands.
bool has_no_conversations(std::uint8_t type) {
  return type == channel_type::data || type == channel_type::temp
         || type == channel_type::live;
}

} // namespace

void find_deleted(const std::string& uid, old_user& user, shown_chats shown,
                  const used_channels& used) {
  std::map<channel_key, const json*> recents;
  for (const auto& chat : shown.chats)
    recents[channel_in(chat)] = &field(chat, "recents");
  const channel_key never_shown{channel_type::person,
                                std::string{well_known::system_uid}};
  for (auto& [key, x] : user.conversations) {
    const auto name = shown_name(uid, key);
    const auto deletion = user.deletions.find(key);
    const auto logged = deletion == user.deletions.end() ? 0 : deletion->second;
    if (is_command_channel(key.id) || !x.stored)
      x.deleted_at = 0;
    else if (const auto i = recents.find(name); i != recents.end())
      x.deleted_at = deleted_before(*i->second, shown.asked, logged);
    // A chat that is not listed is absent because of `userMaxCount`.
    else if (!x.listed || name == never_shown || !used.contains(key))
      x.deleted_at = logged;
    else
      x.deleted_at = used.at(key).last_seq;
  }
}

void remove_omitted_chats(old_state& from, const uid_set& accounts,
                          bool allow_lists_on) {
  const auto is_omitted = [&](const old_conversations::value_type& chat) {
    const auto& [key, x] = chat;
    const auto ends = split_channel_id(key.id);
    if (x.stored || x.listed || key.type != channel_type::person || !ends)
      return false;
    return allow_lists_on || accounts.contains(std::string{ends->first})
           || accounts.contains(std::string{ends->second});
  };
  for (auto& user : from.users)
    std::erase_if(user.second.conversations, is_omitted);
}

version_support support_of(std::string_view version) {
  using numbers = std::array<unsigned, 3>;
  constexpr numbers oldest{2, 2, 1}, newest{2, 2, 5};
  numbers found{};
  auto separator = 'v';
  for (auto& x : found) {
    if (version.starts_with(separator))
      version.remove_prefix(1);
    separator = '.';
    const auto got = take_leading_number<unsigned>(version);
    if (!got)
      return version_support::unknown;
    x = *got;
  }
  if (found < oldest || found > newest)
    return version_support::none;
  return found == newest ? version_support::full : version_support::earlier;
}

bool has_outer_space(std::string_view text) {
  constexpr std::string_view spaces[]{
    " ",      "\t",     "\n",     "\v",     "\f",     "\r",     "\u0085",
    "\u00a0", "\u1680", "\u2000", "\u2001", "\u2002", "\u2003", "\u2004",
    "\u2005", "\u2006", "\u2007", "\u2008", "\u2009", "\u200a", "\u2028",
    "\u2029", "\u202f", "\u205f", "\u3000"};
  return std::ranges::any_of(spaces, [text](std::string_view x) {
    return text.starts_with(x) || text.ends_with(x);
  });
}

uid_set users_with_unstored_commands(const old_state& state) {
  uid_set res;
  for (const auto& [key, x] : state.used) {
    if (x.last_seq == 0 || !is_command_channel(key.id)
        || has_no_conversations(key.type))
      continue;
    // Without the log, the former subscribers are unknown.
    if (state.log.empty()) {
      for (const auto& user : state.users)
        res.insert(res.end(), user.first);
      break;
    }
    for (const auto& uid : state.receivers_of(key))
      if (const auto user = state.users.find(uid);
          user != state.users.end()
          && !user->second.conversations.contains(key))
        res.insert(uid);
  }
  return res;
}

conversation_changes changes_for(const old_conversations& wanted,
                                 const json& there) {
  conversation_changes res;
  std::set<channel_key> equal;
  for (const auto is_command : {false, true})
    for (const auto& row : field(there, is_command ? "commands" : "chats")) {
      auto key = channel_in(row);
      const auto i = wanted.find(key);
      if (i == wanted.end())
        res.remove.push_back(std::move(key));
      else if (is_command == is_command_channel(key.id)
               && i->second.read_to == number_in(row, "readed_to_msg_seq")
               && i->second.deleted_at == number_in(row, "deleted_at_msg_seq"))
        equal.insert(std::move(key));
    }
  for (const auto& x : wanted)
    if (!equal.contains(x.first))
      res.put.push_back(x.first);
  return res;
}

std::map<std::uint64_t, old_device> devices_to_put(const old_user& wanted,
                                                   const json& there) {
  std::map<std::uint64_t, old_device> res;
  const auto& different = field(there, "different_devices");
  std::uint64_t tokens = 0;
  for (const auto& [flag, x] : wanted.devices) {
    tokens += x.token.empty() ? 0 : 1;
    if (std::find(different.begin(), different.end(), flag) != different.end())
      res[flag] = x;
  }
  // jindou does not say which other devices it has. Clients use these three.
  if (res.empty() && number_in(there, "tokens") != tokens)
    for (const std::uint64_t flag : {0U, 1U, 2U})
      res[flag] = wanted.devices.contains(flag) ? wanted.devices.at(flag)
                                                : old_device{{}, 1};
  return res;
}

} // namespace jindou::moving
