#include "apps/move/v2/old_cluster.hpp"

#include "apps/exit_code.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <mutex>

namespace jindou::moving {

namespace {

constexpr std::uint64_t entries_per_call = 2'000;

void check_health(worker& by, std::uint64_t id, const std::string& url) {
  auto health = by.old.get("/health", url);
  if (!health || text_in(*health, "status") != "ok")
    by.log.stop(exit_code::unhealthy,
                fmt::format("/health of node {} of v2 is not ok", id));
}

/// Returns an empty vector unless every slot has a known leader.
std::vector<std::uint64_t> read_leaders(worker& by, const old_cluster& of) {
  const auto page = by.old.get("/cluster/allslot");
  if (!page)
    return {};
  const auto& rows = field(*page, "data");
  std::vector<std::uint64_t> res(rows.size());
  for (const auto& x : rows)
    if (number_in(x, "id") < res.size())
      res[number_in(x, "id")] = number_in(x, "leader_id");
  if (!std::ranges::all_of(res, [&](auto x) { return of.nodes.contains(x); }))
    return {};
  return res;
}

/// Reads the log of one slot from its leader.
struct slot_reader {
  worker& by;
  const old_cluster& from;
  std::size_t slot;
  log_position& at;
  const entry_fun& take;
  /// The index at which reading ends, so that it also ends on a busy server.
  std::uint64_t end = UINT64_MAX;

  /// Takes a page, which has the newest entry first. It includes the entry
  /// `at`, which shows whether this is still the same log.
  bool take_page(const json& page) {
    const auto before = at.index;
    end = std::min(end, number_in(page, "applied"));
    const auto& entries = field(page, "logs");
    for (auto i = entries.rbegin(); i != entries.rend(); ++i) {
      log_position next{
        number_in(*i, "index"),
        fmt::format("{}/{}", text_in(*i, "id"), number_in(*i, "term"))};
      if (next.index < at.index || next.index > end || next == at)
        continue;
      if (next.index != at.index + 1)
        return false;
      take(text_in(*i, "cmd"),
           json::parse(text_in(*i, "data"), nullptr, false));
      at = std::move(next);
    }
    return page.contains("applied") && (at.index > before || at.index == end);
  }

  result<void, refusal> read() {
    const auto node = from.leaders[slot];
    for (auto limit = entries_per_call; at.index < end;) {
      const auto page = by.old.get(
        fmt::format("/cluster/logs?log_type=2&node_id={}&slot={}&limit={}"
                    "&next={}",
                    node, slot, limit, at.index + limit),
        from.url_of(node));
      if (!page && page.error().too_large && limit > 2)
        limit = std::max<std::uint64_t>(2, limit / 8);
      else if (!page)
        return page.error();
      else if (!take_page(*page))
        return refusal{fmt::format("the log of slot {} does not continue after "
                                   "entry {}",
                                   slot, at.index)};
    }
    return {};
  }
};

} // namespace

std::uint64_t old_cluster::leader_of(std::string_view id) const {
  if (!leaders.empty())
    return leaders[crc32_of(id) % leaders.size()];
  return nodes.empty() ? 0 : nodes.begin()->first;
}

std::string old_cluster::url_of(std::uint64_t node) const {
  const auto i = nodes.find(node);
  return i == nodes.end() ? std::string{} : i->second;
}

json page_of(worker& by, const std::string& path, const std::string& node) {
  auto page = by.old.get(path, node);
  if (page && page->contains("data"))
    return *std::move(page);
  by.log.stop(exit_code::failed,
              (page ? path + " has no data" : page.error().text)
                + "; is --from the API port of WuKongIM v2.2?");
  return {};
}

old_cluster read_cluster(worker& by) {
  old_cluster res;
  const auto page = page_of(by, "/cluster/nodes");
  const auto& all = field(page, "data");
  for (const auto& x : all) {
    const auto id = number_in(x, "id");
    auto& url = res.nodes[id];
    // Use the `--from` address for a single node. The address that a node in a
    // container reports is rarely reachable from outside.
    url = all.size() == 1 ? by.options.from.url : text_in(x, "api_server_addr");
    if (by.options.from_nodes.contains(id))
      url = by.options.from_nodes.at(id);
    if (const auto version = text_in(x, "app_version"); !version.empty())
      res.versions[id] = version;
    if (number_in(x, "online") != 1)
      by.log.stop(exit_code::unhealthy,
                  fmt::format("node {} of v2 is off line", id));
    check_health(by, id, url);
  }
  if (res.nodes.empty())
    by.log.stop(exit_code::unhealthy, "v2 names no node");
  if (by.options.messages_only)
    return res;
  res.leaders = read_leaders(by, res);
  if (res.leaders.empty() && res.nodes.size() > 1)
    by.log.stop(exit_code::unhealthy,
                "/cluster/allslot of v2 does not name a leader for every slot");
  return res;
}

result<void, refusal> follow_logs(worker& by, const old_cluster& from,
                                  std::vector<log_position>& positions,
                                  const entry_fun& take) {
  if (positions.empty())
    positions.resize(from.leaders.size());
  if (from.leaders.empty() || positions.size() != from.leaders.size())
    return refusal{"/cluster/allslot does not name the expected slots"};
  std::mutex mx;
  const entry_fun take_alone = [&](const std::string& name, const json& x) {
    const std::lock_guard guard{mx};
    take(name, x);
  };
  std::vector<result<void, refusal>> outcomes(positions.size());
  by.in_parallel("log", positions.size(), [&](worker& one, std::size_t i) {
    outcomes[i] = slot_reader{one, from, i, positions[i], take_alone}.read();
  });
  for (const auto& x : outcomes)
    if (!x)
      return x;
  return {};
}

} // namespace jindou::moving
