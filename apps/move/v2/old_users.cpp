#include "apps/move/rules.hpp"
#include "apps/move/v2/old_details.hpp"
#include "apps/move/v2/old_tables.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/text/percent_encoding.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <unordered_map>

namespace jindou::moving {

namespace {

using user_entry = std::pair<const std::string, old_user>;

/// Reads the conversations of one user from the leader of the user's slot.
struct user_reader {
  worker& by;
  const old_cluster& from;
  const std::string& uid;
  old_user& to;

  answer post(const char* path, json body) const {
    body["uid"] = uid;
    return as_list(by.old.post(path, body, from.url_of(from.leader_of(uid))));
  }

  bool read_stored() const {
    const auto node = from.leader_of(uid);
    const auto page
      = by.old.get(fmt::format("/cluster/conversations?uid={}&node_id={}",
                               percent_encoded(uid), node),
                   from.url_of(node));
    if (!by.got(page, "conversations of " + shortened(uid)))
      return false;
    for (const auto& row : field(*page, "data"))
      take_conversation(row, to);
    return true;
  }

  /// v2 keeps new chats in memory and stores only 100 per minute. This request
  /// also returns those that are not stored yet.
  bool read_chats(const used_channels& used) const {
    const auto listed = post("/conversation/channels", {});
    if (!by.got(listed, "chats of " + shortened(uid)))
      return false;
    for (const auto& x : *listed)
      to.conversations[channel_in(x)].listed = true;
    if (listed->empty())
      return true;
    const auto shown
      = post("/conversation/sync", {{"msg_count", by.options.recents}});
    if (shown)
      find_deleted(uid, to, {*shown, by.options.recents}, used);
    return by.got(shown, "deleted chats of " + shortened(uid));
  }

  /// v2 shortens the result without a sign, so the limit must exceed it.
  answer read_commands() const {
    for (std::size_t limit = 200;; limit *= 8) {
      auto all = post("/message/sync", {{"limit", limit}});
      if (!all || all->size() < limit)
        return all;
    }
  }
};

} // namespace

bool read_stale_users(worker& by, const old_cluster& from, old_state& to,
                      uid_set& tried) {
  std::vector<user_entry*> all;
  // v2 trims the uid in a query, so these users need the whole table. Without
  // the log, the caller has read that table for all users.
  uid_set padded;
  for (auto& x : to.users) {
    if (!x.second.stale || !tried.insert(x.first).second)
      continue;
    all.push_back(&x);
    if (to.log.empty())
      continue;
    x.second.conversations.clear();
    if (has_outer_space(x.first))
      padded.insert(x.first);
  }
  if (!padded.empty())
    read_conversation_table(by, from, to, [&](const std::string& uid) {
      return padded.contains(uid);
    });
  by.in_parallel("conversations", all.size(), [&](worker& one, std::size_t i) {
    const user_reader x{one, from, all[i]->first, all[i]->second};
    const auto has_stored
      = to.log.empty() || padded.contains(x.uid) || x.read_stored();
    x.to.stale = !has_stored || !x.read_chats(to.used);
  });
  return !all.empty();
}

void read_pending_commands(worker& by, const old_cluster& from, old_state& to) {
  // A message does not name a one-to-one channel, so its id must identify it.
  std::unordered_map<message_id, const channel_key*> ends;
  for (const auto& [key, x] : to.used)
    if (is_command_channel(key.id) && x.last_id != 0)
      ends[x.last_id] = &key;
  std::vector<user_entry*> all;
  for (const auto& uid : users_with_unstored_commands(to))
    all.push_back(&*to.users.find(uid));
  by.in_parallel("commands", all.size(), [&](worker& one, std::size_t i) {
    const user_reader x{one, from, all[i]->first, all[i]->second};
    const auto pending = x.read_commands();
    if (!pending && pending.error().no_such_route)
      return one.log.note("v2 has no /message/sync; commands whose "
                          "conversations it has not stored stay behind");
    if (!one.got(pending, "commands of " + shortened(x.uid)))
      return;
    for (const auto& message : *pending)
      if (const auto end = ends.find(number_in(message, "message_id"));
          end != ends.end())
        x.to.conversations[*end->second].listed = true;
  });
}

} // namespace jindou::moving
