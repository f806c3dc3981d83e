#include "apps/move/copy.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <vector>

// Imports tokens, channel records and conversations. No route of jindou returns
// them exactly as they are stored. Each run therefore writes all of them, and
// counts those that jindou acknowledged.

namespace jindou::moving {

namespace {

/// The maximum number of conversations that /conversation/sync of v2 returns.
constexpr std::size_t synced_chats_max = 1'000;

constexpr std::size_t conversations_per_call = 2'000;

/// Calls `job(worker, key, value)` for each entry of `rows`, in parallel.
template <class Map, class Job>
void for_each_row(worker& by, const char* title, Map& rows, const Job& job) {
  std::vector<decltype(&*rows.begin())> all;
  all.reserve(rows.size());
  for (auto& x : rows)
    all.push_back(&x);
  by.in_parallel(title, all.size(), [&](worker& one, std::size_t i) {
    job(one, all[i]->first, all[i]->second);
  });
}

tally tally_of(bool written, std::uint64_t n = 1) {
  return {n, written ? n : 0, written ? n : 0};
}

answer put_token(worker& by, const std::string& uid, const json& device) {
  auto done = by.node.post("/user/token", device);
  if (!done || number_in(*done, "status") == 200)
    return done;
  // jindou rejected the token, because an earlier run banned this user. Lift
  // the ban and retry. The channel records are imported next and restore the
  // ban.
  done = by.node.post("/channel/info", json_of({channel_type::person, uid}));
  return done ? by.node.post("/user/token", device) : done;
}

void copy_token(worker& by, const std::pair<std::string, std::uint64_t>& of,
                const old_device& x) {
  json device{{"uid", of.first},
              {"device_flag", of.second},
              {"token", x.token},
              {"device_level", x.level}};
  auto done = x.token.empty() ? by.node.post("/user/device_quit", device)
                              : put_token(by, of.first, device);
  by.log.count(subject::tokens,
               tally_of(by.got(done, "token of " + of.first.substr(0, 200))));
}

void copy_record(worker& by, const channel_key& key, const old_record& x) {
  auto record = json_of(key);
  record["ban"] = x.ban;
  record["disband"] = x.disband;
  auto done = by.node.post("/channel/info", record);
  by.log.count(subject::records,
               tally_of(by.got(done, "record of " + name_of(key))));
}

/// Finds out how far the user has deleted each conversation in `shown`, and
/// returns that sequence number. v2 does not report this number, but it hides
/// the deleted messages. So if v2 returned fewer messages than the `asked`
/// number, the deleted part ends just before the oldest returned message.
std::map<channel_key, message_seq>
deleted_of_shown(const std::string& uid, const json& shown, std::size_t asked) {
  std::map<channel_key, message_seq> res;
  for (auto& chat : shown) {
    auto key = channel_in(chat);
    if (key.type == channel_type::person)
      key.id = person_channel_id(uid, key.id);
    // `recents` lists the newest message first.
    auto& recents = field(chat, "recents");
    auto oldest = recents.empty() || recents.size() >= asked
                    ? 0
                    : number_in(recents.back(), "message_seq");
    res[key] = std::max<message_seq>(oldest, 1) - 1;
  }
  return res;
}

void find_deleted(worker& by, const std::string& uid, old_conversations& all,
                  const used_channels& used) {
  auto shown = as_list(by.old.post(
    "/conversation/sync", {{"uid", uid}, {"msg_count", by.options.recents}}));
  if (!by.got(shown, "deleted chats of " + uid.substr(0, 200)))
    return;
  auto deleted = deleted_of_shown(uid, *shown, by.options.recents);
  auto never_shown = person_channel_id(uid, well_known::system_uid);
  for (auto& [key, x] : all)
    if (deleted.contains(key))
      x.deleted_at = deleted[key];
    else if (x.listed && used.contains(key) && !is_command_channel(key.id)
             && key.id != never_shown && all.size() <= synced_chats_max)
      x.deleted_at = used.at(key).last_seq;
}

void put_conversations(worker& by, const std::string& uid,
                       const old_conversations& all) {
  for (auto i = all.begin(); i != all.end();) {
    json body;
    auto& rows = body["conversations"];
    for (; i != all.end() && rows.size() < conversations_per_call; ++i) {
      auto& row = rows.emplace_back(json_of(i->first));
      row["uid"] = uid;
      row["type"] = is_command_channel(i->first.id) ? 1 : 0;
      row["readed_to_msg_seq"] = i->second.read_to;
      row["deleted_at_msg_seq"] = i->second.deleted_at;
    }
    auto done = by.got(by.node.post("/import/conversations", body),
                       "conversations of " + uid.substr(0, 200));
    by.log.count(subject::conversations, tally_of(done, rows.size()));
  }
}

} // namespace

void copy_tokens_and_records(worker& by, const old_tables& from) {
  for_each_row(by, "tokens", from.devices, copy_token);
  for_each_row(by, "channel records", from.records, copy_record);
}

void copy_conversations(worker& by, old_tables& from,
                        const used_channels& used) {
  auto copy = [&](worker& one, const std::string& uid, old_conversations& all) {
    // v2 keeps new conversations in memory and stores only 100 per minute. This
    // request also returns those that are not stored yet.
    auto known
      = as_list(one.old.post("/conversation/channels", {{"uid", uid}}));
    if (one.got(known, "chats of " + uid.substr(0, 200)))
      for (auto& x : *known)
        all[channel_in(x)].listed = true;
    if (all.empty())
      return;
    find_deleted(one, uid, all, used);
    put_conversations(one, uid, all);
  };
  for_each_row(by, "conversations", from.users, copy);
}

} // namespace jindou::moving
