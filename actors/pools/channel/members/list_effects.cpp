#include "actors/pools/channel/members/list_effects.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace jindou::actors {

namespace {

using uid_list = std::vector<std::string>;

/// The users that a list change affects, grouped by what happens to their
/// conversations.
struct people {
  uid_list joined;
  uid_list gone;
  uid_list forgiven;
  /// The users that were added to the allow list of a person.
  uid_list befriended;
};

void append(uid_list& to, const uid_list& uids) {
  to.insert(to.end(), uids.begin(), uids.end());
}

void note_removed(const command::members_remove& x, bool person, people& to) {
  if (x.list == command::list::subscriber)
    append(to.gone, x.uids);
  else if (x.list == command::list::deny && !person)
    append(to.forgiven, x.uids);
}

/// A member who becomes an observer keeps the conversation.
void note_observers(const command::any& x, people& to) {
  if (const auto* add = std::get_if<command::observers_add>(&x))
    append(to.joined, add->uids);
  else if (const auto* remove = std::get_if<command::observers_remove>(&x))
    append(to.gone, remove->uids);
}

/// True if the commands only set the receivers for the next messages of a
/// temporary channel. Such a request starts by replacing the subscriber list. A
/// request that adds real subscribers starts by writing the channel's settings.
bool names_receivers(const channel_key& channel,
                     std::span<const command::any> commands) {
  if (channel.type != channel_type::temp || commands.empty())
    return false;
  auto* add = std::get_if<command::members_add>(&commands.front());
  return add && add->reset && add->list == command::list::subscriber;
}

/// Returns the users whose conversations the commands change. Live channels
/// have no conversations. A change of a user's own deny list affects no
/// conversation, because that list does not belong to the channel of a
/// one-to-one chat.
people people_of(const channel_key& channel,
                 std::span<const command::any> commands) {
  people res;
  auto person = channel.type == channel_type::person;
  if (channel.type == channel_type::live || names_receivers(channel, commands))
    return res;
  auto set = false; // Replacing a whole allow list creates no conversations.
  for (const auto& x : commands) {
    if (auto* add = std::get_if<command::members_add>(&x)) {
      set = set || add->reset;
      if (add->list == command::list::subscriber)
        append(res.joined, add->uids);
      else if (add->list == command::list::deny && !person)
        append(res.gone, add->uids);
      else if (add->list == command::list::allow && person && !set)
        append(res.befriended, add->uids);
    } else if (auto* remove = std::get_if<command::members_remove>(&x)) {
      note_removed(*remove, person, res);
    } else {
      note_observers(x, res);
    }
  }
  return res;
}

/// Adds the users of the old deny list who are not on the new one.
void add_unmuted(std::span<const std::string> muted, people& to) {
  if (muted.empty())
    return;
  const std::set<std::string_view> still{to.gone.begin(), to.gone.end()};
  for (const auto& uid : muted)
    if (!still.contains(uid))
      to.forgiven.push_back(uid);
}

template <class Command>
void add_for(std::vector<group_commands>& to, const Command& what,
             const uid_list& uids, const group_of_user& group_of) {
  for (auto& [group, one] : by_group(what, uids, group_of)) {
    to.push_back({group, {}});
    to.back().commands.emplace_back(std::move(one));
  }
}

/// Adds commands that create, for each of `uids`, the conversation of the
/// one-to-one chat with `owner`.
void befriend(std::vector<group_commands>& to, const std::string& owner,
              const uid_list& uids, const group_of_user& group_of) {
  // For each Raft group, the index in `to` of the proposal that is being
  // filled.
  std::map<group_id, std::size_t> open;
  for (const auto& uid : uids) {
    if (uid == owner)
      continue;
    auto group = group_of(uid);
    auto [i, fresh] = open.try_emplace(group, to.size());
    if (!fresh
        && to[i->second].commands.size() == limits::uids_per_command_max) {
      i->second = to.size();
      fresh = true;
    }
    if (fresh)
      to.push_back({group, {}});
    command::conversation_put put;
    put.uid = uid;
    put.channel = {channel_type::person, person_channel_id(uid, owner)};
    to[i->second].commands.emplace_back(std::move(put));
  }
}

} // namespace

bool has_new_members(const channel_key& channel,
                     std::span<const command::any> commands) {
  std::vector<command::any> copy;
  commands = command::as_list_commands(commands, copy);
  return channel.type != channel_type::live
         && std::ranges::any_of(commands, [](const command::any& x) {
              auto* add = std::get_if<command::members_add>(&x);
              return (add && add->list == command::list::subscriber)
                     || std::holds_alternative<command::observers_add>(x);
            });
}

bool replaces_deny_list(const channel_key& channel,
                        std::span<const command::any> commands) {
  if (channel.type == channel_type::live
      || channel.type == channel_type::person)
    return false;
  return std::ranges::any_of(commands, [](const command::any& x) {
    const auto* add = std::get_if<command::members_add>(&x);
    const auto* clear = std::get_if<command::members_clear>(&x);
    return (add && add->reset && add->list == command::list::deny)
           || (clear && clear->list == command::list::deny);
  });
}

std::vector<group_commands> effects_of(const channel_key& channel,
                                       std::span<const command::any> commands,
                                       message_seq last_seq,
                                       const group_of_user& group_of,
                                       std::span<const std::string> muted) {
  std::vector<group_commands> res;
  // A member whom the owner silences still reads the chat.
  if (commands.size() == 1
      && std::holds_alternative<command::group_silence>(commands.front()))
    return res;
  std::vector<command::any> copy;
  auto who = people_of(channel, command::as_list_commands(commands, copy));
  add_unmuted(muted, who);
  command::conversations_open open;
  open.channel = channel;
  add_for(res, open, who.forgiven, group_of);
  open.read_to = last_seq;
  add_for(res, open, who.joined, group_of);
  add_for(res, command::conversations_drop{channel, {}}, who.gone, group_of);
  befriend(res, channel.id, who.befriended, group_of);
  return res;
}

} // namespace jindou::actors
