#include "apps/move/copy.hpp"
#include "apps/move/rules.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <span>
#include <vector>

namespace jindou::moving {

namespace {

/// A request is sent when its rows reach one of these limits. jindou accepts
/// 10,000 rows and 16 MiB, and JSON needs up to 6 bytes for one byte of text.
constexpr std::size_t rows_per_call = 2'000;
constexpr std::size_t text_bytes_per_call = 2 << 20;

/// How often differences are written. The second round revokes the tokens that
/// only jindou has, because they show only when all others are equal.
constexpr unsigned write_rounds = 2;

using user_row = std::pair<const std::string, old_user>;

/// Collects the rows of many users for one import route.
struct row_batch {
  worker& by;
  const char* path;
  const char* name;
  subject counted;
  json rows = json::array();
  std::size_t bytes = 0;

  void add(const std::string& uid, json row) {
    bytes += uid.size() + text_in(row, "channel_id").size()
             + text_in(row, "token").size();
    row["uid"] = uid;
    rows.push_back(std::move(row));
    if (rows.size() == rows_per_call || bytes >= text_bytes_per_call)
      send();
  }

  void send() {
    if (rows.empty())
      return;
    json body{{"from_v2", 1}};
    const auto& sent = body[name] = std::exchange(rows, json::array());
    bytes = 0;
    if (by.got(by.node.post(path, body), name))
      by.log.count(counted, {0, 0, sent.size()});
  }
};

json json_of_device(std::uint64_t flag, const old_device& x) {
  return {{"device_flag", flag}, {"device_level", x.level}, {"token", x.token}};
}

/// What differs between one user of v2 and what jindou has returned for it.
struct user_difference {
  user_difference(const user_row& x, const json& there)
      : uid(x.first), user(x.second), devices(devices_to_put(user, there)) {
    // Conversations that could not be read from v2 stay as they are.
    if (!user.stale)
      conversations = changes_for(user.conversations, there);
  }

  bool any() const {
    return !devices.empty() || !conversations.put.empty()
           || !conversations.remove.empty();
  }

  const std::string& uid;
  const old_user& user;
  std::map<std::uint64_t, old_device> devices;
  conversation_changes conversations;
};

struct user_writer {
  row_batch devices;
  row_batch put;
  row_batch removed;

  void add(const user_difference& x) {
    for (const auto& [flag, device] : x.devices)
      devices.add(x.uid, json_of_device(flag, device));
    for (const auto& key : x.conversations.remove)
      removed.add(x.uid, json_of(key));
    for (const auto& key : x.conversations.put) {
      auto row = json_of(key);
      row["type"] = is_command_channel(key.id) ? 1 : 0;
      row["readed_to_msg_seq"] = x.user.conversations.at(key).read_to;
      row["deleted_at_msg_seq"] = x.user.conversations.at(key).deleted_at;
      put.add(x.uid, std::move(row));
    }
  }
};

/// Names the chats that jindou can show although v2 does not.
void note_unlisted(report& log, const std::string& uid, const old_user& user) {
  const auto never_shown = person_channel_id(uid, well_known::system_uid);
  std::size_t listed = 0;
  std::size_t hidden = 0;
  for (const auto& [key, x] : user.conversations) {
    if (is_command_channel(key.id))
      continue;
    if (x.stored)
      ++(x.listed ? listed : hidden);
    else if (!x.listed && key.id != never_shown)
      log.note_about("v2 has lost the conversation of {}; jindou shows it",
                     shortened(uid) + " with " + name_of(key));
  }
  if (hidden > 0)
    log.note_about("v2 shows only {} (conversation.userMaxCount); jindou has "
                   "all, and shows up to conversation.user-max-count",
                   fmt::format("{} of the {} conversations of {}", listed,
                               listed + hidden, shortened(uid)));
}

/// Adds the totals to the report, and a fault for each difference.
void conclude(report& log, const user_difference& x, const json& there) {
  const auto devices = x.user.devices.size();
  log.count(subject::tokens,
            {devices, devices - field(there, "different_devices").size(), 0});
  log.count(subject::conversations,
            {x.user.conversations.size(),
             field(there, "chats").size() + field(there, "commands").size(),
             0});
  if (!x.devices.empty())
    log.fault("token of " + shortened(x.uid) + ": jindou has others than v2");
  for (const auto* keys : {&x.conversations.put, &x.conversations.remove})
    for (const auto& key : *keys)
      log.fault("conversation of " + shortened(x.uid) + " with " + name_of(key)
                + ": jindou shows another state than v2");
  if (x.uid.find("\ufffd") != std::string::npos)
    log.note_about("v2 has replaced bytes that are not UTF-8 in the uid {}; "
                   "that user cannot log in to jindou",
                   shortened(x.uid));
  if (!x.user.stale)
    note_unlisted(log, x.uid, x.user);
}

/// With `may_write`, it writes the differences and returns the users who must
/// be compared again.
std::vector<const user_row*>
compare_users(worker& by, const std::vector<const user_row*>& all,
              bool may_write) {
  auto rows = json::array();
  for (const auto* x : all) {
    auto& row = rows.emplace_back();
    row["uid"] = x->first;
    for (const auto& [flag, device] : x->second.devices)
      row["devices"].push_back(json_of_device(flag, device));
  }
  const auto there = read_back(by, "users", std::move(rows));
  user_writer out{
    {by, "/import/devices", "devices", subject::tokens},
    {by, "/import/conversations", "conversations", subject::conversations},
    {by, "/import/conversations_remove", "conversations",
     subject::conversations}};
  std::vector<const user_row*> written;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (there[i].is_null())
      continue;
    if (const user_difference x{*all[i], there[i]}; may_write && x.any()) {
      out.add(x);
      written.push_back(all[i]);
    } else {
      conclude(by.log, x, there[i]);
    }
  }
  for (auto* batch : {&out.devices, &out.put, &out.removed})
    batch->send();
  return written;
}

void note_deleted_unread(report& log, const old_state& state) {
  std::size_t n = 0;
  for (const auto& user : state.users)
    for (const auto& [key, x] : user.second.conversations)
      n += x.deleted_at > x.read_to ? 1 : 0;
  if (n > 0)
    log.note(fmt::format("{} conversations were deleted with unread messages; "
                         "v2 counts these messages as unread, and jindou does "
                         "not",
                         n));
}

/// Both servers then show no unread message at the time of the move.
void limit_read_positions(report& log, old_state& state) {
  for (auto& [uid, user] : state.users)
    for (auto& [key, x] : user.conversations) {
      if (x.read_to != read_for_ever)
        continue;
      const auto used = state.used.find(key);
      x.read_to = used == state.used.end() ? 0 : used->second.last_seq;
      log.note_about("v2 never counts unread messages in the conversation of "
                     "{}; jindou counts those that arrive after the move",
                     shortened(uid) + " with " + name_of(key));
    }
}

} // namespace

void copy_users(worker& by, old_state& state) {
  limit_read_positions(by.log, state);
  note_deleted_unread(by.log, state);
  std::vector<const user_row*> all;
  all.reserve(state.users.size());
  for (const auto& x : state.users)
    all.push_back(&x);
  by.in_batches("tokens", all.size(),
                [&](worker& one, std::size_t first, std::size_t n) {
                  const auto part = std::span{all}.subspan(first, n);
                  std::vector<const user_row*> left{part.begin(), part.end()};
                  for (unsigned round = 0; !left.empty(); ++round)
                    left = compare_users(one, left, round < write_rounds);
                });
}

} // namespace jindou::moving
