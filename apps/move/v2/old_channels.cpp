#include "apps/move/v2/old_details.hpp"
#include "apps/move/v2/old_tables.hpp"
#include "messages/text/percent_encoding.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace jindou::moving {

namespace {

/// Reads one channel from the leader of its slot. Another node would forward
/// the request with a decoded path, which breaks ids with `%` or `?`.
struct channel_reader {
  worker& by;
  const old_cluster& from;
  const old_state& state;
  const channel_key& key;
  old_channel& to;

  void read_flags() const {
    const auto node = from.leader_of(key.id);
    const auto page
      = by.old.get(fmt::format("/cluster/channels{}&node_id={}&limit=1"
                               "&offset_created_at=0",
                               query_of(key), node),
                   from.url_of(node));
    if (!by.got(page, "record of " + name_of(key)))
      return;
    // For a channel without a record, v2 returns a row with an empty id.
    for (const auto& row : field(*page, "data"))
      if (channel_in(row) == key)
        take_record(row, to);
    to.stale_flags = false;
  }

  bool read_list(std::size_t list, const std::string& path) const {
    const auto uids
      = as_list(by.old.get(path, from.url_of(from.leader_of(key.id))));
    if (uids)
      to.lists.at(list) = uids_in(*uids);
    return by.got(uids, list_names.at(list) + (" of " + name_of(key)));
  }

  /// Takes the receivers of the last message, which v2 caches for 20 minutes.
  /// Most nodes know only their own users. If no node knows any, it takes the
  /// users who have a conversation with the channel.
  void guess_subscribers() const {
    auto& uids = to.lists.front();
    for (const auto& node : from.nodes)
      if (const auto tag = by.old.get("/tag" + query_of(key), node.second))
        for (const auto& part : field(*tag, "nodes"))
          uids.merge(uids_in(field(part, "uids")));
    by.log.note_about(
      std::string{"subscribers of {} are taken from "}
        + (uids.empty() ? "their conversations" : "its last message")
        + "; set them again",
      name_of(key));
    if (!uids.empty())
      return;
    for (const auto& [uid, user] : state.users)
      if (user.conversations.contains(key))
        uids.insert(uid);
  }

  /// No path of v2 matches an id with a slash. Its subscribers and its deny
  /// list are then those of the log.
  bool read_lists_with_slash() const {
    if (state.log.empty()) {
      by.log.note_about("v2 does not tell the deny list of {}", name_of(key));
      if (key.type != channel_type::person)
        guess_subscribers();
    }
    return read_list(2, "/channel/whitelist" + query_of(key));
  }

  bool read_lists() const {
    if (key.id.find('/') != std::string::npos)
      return read_lists_with_slash();
    for (std::size_t i = key.type == channel_type::person ? 1 : 0;
         i < list_names.size(); ++i)
      if (!read_list(i, fmt::format("/cluster/channels/{}/{}/{}",
                                    percent_encoded(key.id), key.type,
                                    list_names.at(i))))
        return false;
    return true;
  }

  void read() const {
    if (to.stale_flags)
      read_flags();
    if (to.stale_lists)
      to.stale_lists = !read_lists();
  }
};

} // namespace

bool read_stale_channels(worker& by, const old_cluster& from, old_state& to,
                         std::set<channel_key>& tried) {
  std::vector<std::pair<const channel_key, old_channel>*> all;
  for (auto& x : to.channels)
    if ((x.second.stale_flags || x.second.stale_lists)
        && tried.insert(x.first).second)
      all.push_back(&x);
  by.in_parallel("lists", all.size(), [&](worker& one, std::size_t i) {
    channel_reader{one, from, to, all[i]->first, all[i]->second}.read();
  });
  return !all.empty();
}

} // namespace jindou::moving
