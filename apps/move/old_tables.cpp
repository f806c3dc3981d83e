#include "apps/move/old_tables.hpp"

#include "apps/exit_code.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>

namespace jindou::moving {

namespace {

using row_fun = std::function<void(const json&)>;

/// Reads one page of a list from v2. If that fails, it stops the run and
/// returns null.
json page_of(worker& by, const std::string& path) {
  auto page = by.old.get(path);
  if (page && page->contains("data"))
    return *std::move(page);
  by.log.stop(exit_code::failed,
              (page ? path + " has no data" : page.error().text)
                + "; is --from the API port of WuKongIM v2.2?");
  return {};
}

/// Calls `take` for each row of a list that v2 pages by creation time. Each
/// page starts at the last timestamp of the previous page, because several rows
/// can have that timestamp. `take` can therefore see a row twice.
void walk_by_time(worker& by, const std::string& path, bool upwards,
                  const row_fun& take) {
  for (std::uint64_t at = 0;;) {
    auto page = page_of(by, fmt::format("{}?limit=1000{}&offset_created_at={}",
                                        path, upwards ? "&pre=1" : "", at));
    std::uint64_t oldest = UINT64_MAX;
    std::uint64_t newest = 0;
    for (auto& row : field(page, "data")) {
      oldest = std::min(oldest, number_in(row, "created_at"));
      newest = std::max(newest, number_in(row, "created_at"));
      take(row);
    }
    if (number_in(page, "more") == 0 || oldest > newest)
      return;
    auto overlap = oldest == newest ? 0U : 1U;
    auto next = upwards ? newest - overlap : oldest + overlap;
    if (std::exchange(at, next) == next)
      return by.log.stop(exit_code::failed, path + " repeats a page");
  }
}

/// Reads all stored conversations from v2. v2 pages them by offset, so rows can
/// shift between pages while v2 is in use. Large pages reduce the number of
/// rows that are missed.
void read_conversations(worker& by, old_tables& to) {
  json before;
  for (unsigned n = 1;; ++n) {
    auto page = page_of(
      by, fmt::format("/cluster/conversations?limit=20000&current_page={}", n));
    if (field(page, "data").empty() || page == before)
      return;
    for (auto& row : field(page, "data")) {
      auto& x = to.users[text_in(row, "uid")][channel_in(row)];
      // Ignore impossible values. v2 stores 2^64 - 1 after setUnread on an
      // empty channel.
      if (auto seq = number_in(row, "readed_to_msg_seq"); seq <= UINT32_MAX)
        x.read_to = std::max(x.read_to, seq);
      x.listed = true;
    }
    before = std::move(page);
  }
}

/// Adds a conversation for both users of every one-to-one chat that has
/// messages. Both servers create these conversations only for the first
/// message, and v2 loses some of them.
void add_one_to_one_chats(const used_channels& used, old_tables& to) {
  for (auto& [key, channel] : used) {
    auto ends = split_channel_id(without_command_suffix(key.id));
    if (key.type == channel_type::person && ends)
      for (auto uid : {ends->first, ends->second})
        to.users[std::string{uid}].try_emplace(key);
  }
}

void check_health(worker& by, std::uint64_t id, const std::string& url) {
  auto health = by.old.get("/health", url);
  if (!health || text_in(*health, "status") != "ok")
    by.log.stop(exit_code::unhealthy,
                fmt::format("/health of node {} of v2 is not ok", id));
}

} // namespace

old_nodes read_nodes(worker& by) {
  old_nodes res;
  auto page = page_of(by, "/cluster/nodes");
  auto& all = field(page, "data");
  for (auto& x : all) {
    auto id = number_in(x, "id");
    // Use the `--from` address for a single node. The address that a node in a
    // container reports is rarely reachable from outside.
    res[id]
      = all.size() == 1 ? by.options.from.url : text_in(x, "api_server_addr");
    if (by.options.from_nodes.contains(id))
      res[id] = by.options.from_nodes.at(id);
    if (number_in(x, "online") != 1)
      by.log.stop(exit_code::unhealthy,
                  fmt::format("node {} of v2 is off line", id));
    check_health(by, id, res[id]);
  }
  if (res.empty())
    by.log.stop(exit_code::unhealthy, "v2 names no node");
  return res;
}

used_channels read_used_channels(worker& by, const old_nodes& nodes) {
  used_channels res;
  auto take = [&res](const json& row) {
    auto last = number_in(row, "last_message_seq");
    if (last > 0 && last > res[channel_in(row)].last_seq)
      res[channel_in(row)] = {last, number_in(row, "leader_id")};
  };
  // Read from newest to oldest. In the other direction, v2 drops two rows of
  // each page.
  for (auto& node : nodes)
    walk_by_time(by, fmt::format("/cluster/nodes/{}/channels", node.first),
                 false, take);
  return res;
}

old_tables read_tables(worker& by, const used_channels& used) {
  old_tables res;
  walk_by_time(by, "/cluster/users", true, [&](const json& x) {
    res.users.try_emplace(text_in(x, "uid"));
  });
  walk_by_time(by, "/cluster/devices", true, [&](const json& x) {
    res.devices[{text_in(x, "uid"), number_in(x, "device_flag")}]
      = {text_in(x, "token"), number_in(x, "device_level")};
  });
  walk_by_time(by, "/cluster/channels", true, [&](const json& x) {
    if (auto key = channel_in(x); !key.id.empty())
      res.records[key] = {number_in(x, "ban"), number_in(x, "disband")};
  });
  read_conversations(by, res);
  add_one_to_one_chats(used, res);
  res.users.erase("");
  res.users.erase(std::string{well_known::system_uid});
  return res;
}

} // namespace jindou::moving
