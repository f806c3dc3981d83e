#include "apps/move/copy.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <vector>

namespace jindou::moving {

namespace {

/// The number of uids per request. This many fit into one request even if all
/// have the maximum length.
constexpr std::size_t uids_per_call = 10'000;

/// Describes the HTTP requests that read and change one kind of uid list.
struct list_calls {
  subject counted;
  const char* name;
  const char* uids;
  /// The start of the route. The caller appends `_add`, `_remove` or `_set`.
  std::string_view path;
  /// True if the list is replaced as a whole with `_set`. Adding or removing
  /// single uids would create conversations.
  bool whole;
};

constexpr list_calls subscriber_calls{subject::subscribers, "subscribers",
                                      "subscribers", "/channel/subscriber",
                                      false};
constexpr list_calls deny_calls{subject::denied, "denylist", "uids",
                                "/channel/blacklist", true};
constexpr list_calls allow_calls{subject::allowed, "allowlist", "uids",
                                 "/channel/whitelist", true};
constexpr list_calls account_calls{subject::accounts, "system accounts", "uids",
                                   "/user/systemuids", false};

uid_set without(const uid_set& all, const uid_set& some) {
  uid_set res;
  std::ranges::set_difference(all, some, std::inserter(res, res.end()));
  return res;
}

/// Copies one uid list from v2 to jindou. Both servers return the list at the
/// same path.
struct list_copy {
  worker& by;
  const list_calls& calls;
  channel_key key;

  std::string path() const {
    return key.id.empty()
             ? std::string{calls.path}
             : fmt::format("/cluster/channels/{}/{}/{}",
                           percent_encoded(key.id), key.type, calls.name);
  }

  std::string name() const {
    return calls.name + (key.id.empty() ? "" : " of " + name_of(key));
  }

  /// Sends `uids` to jindou in batches, and returns false if a request fails.
  /// `verb` is the route suffix of the first request, and `further` is the
  /// suffix of all later requests.
  bool change(const uid_set& uids, const char* verb,
              const char* further) const {
    if (uids.empty() && !calls.whole)
      return true;
    for (auto i = uids.begin();; verb = further) {
      auto body = json_of(key);
      auto& part = body[calls.uids] = json::array();
      for (; i != uids.end() && part.size() < uids_per_call; ++i)
        part.push_back(*i);
      auto done
        = by.got(by.node.post(std::string{calls.path} + verb, body), name());
      if (!done || i == uids.end())
        return done;
    }
  }

  uid_set at_node() const {
    auto x = as_list(by.node.get(path()));
    return by.got(x, name()) ? uids_in(*x) : uid_set{};
  }

  void make(const uid_set& wanted) const {
    auto there = at_node();
    auto more = without(wanted, there);
    auto fewer = without(there, wanted);
    auto changed = there != wanted
                   && (calls.whole ? change(wanted, "_set", "_add")
                                   : change(fewer, "_remove", "_remove")
                                       && change(more, "_add", "_add"));
    if (changed)
      there = at_node();
    if (changed && there != wanted)
      by.log.fault(name() + ": jindou shows others than it was given");
    by.log.count(calls.counted, {wanted.size(), there.size(),
                                 changed ? more.size() + fewer.size() : 0});
  }

  /// Reads the list from v2 and writes it to jindou. If `old_path` is not
  /// empty, the list is read from that path instead of `path()`.
  void copy(const std::string& old_path = {}) const {
    auto x = as_list(by.old.get(old_path.empty() ? path() : old_path));
    if (by.got(x, name()))
      make(uids_in(*x));
  }
};

/// Guesses the subscribers of a channel whose list cannot be read from v2
/// directly. Returns the recipients of the channel's last message. If v2 does
/// not know them, returns the users who have a conversation with the channel.
uid_set infer_subscribers(worker& by, const channel_key& key,
                          const old_tables& from) {
  uid_set res;
  if (auto tag = by.old.get("/tag" + query_of(key)))
    for (auto& node : field(*tag, "nodes"))
      res.merge(uids_in(field(node, "uids")));
  if (!res.empty())
    return res;
  by.log.note("subscribers of " + name_of(key)
              + " are taken from their conversations; set them again");
  for (auto& [uid, conversations] : from.users)
    if (conversations.contains(key))
      res.insert(uid);
  return res;
}

/// Copies the subscriber, deny and allow lists of one channel. The usual list
/// routes of v2 do not work for a channel id that contains a slash, so such a
/// channel needs workarounds.
void copy_lists_of(worker& by, const channel_key& key, const old_tables& from) {
  auto slash = key.id.find('/') != std::string::npos;
  list_copy members{by, subscriber_calls, key};
  if (key.type != channel_type::person && slash)
    members.make(infer_subscribers(by, key, from));
  else if (key.type != channel_type::person)
    members.copy();
  if (slash)
    by.log.note("v2 does not tell the deny list of " + name_of(key));
  else
    list_copy{by, deny_calls, key}.copy();
  list_copy{by, allow_calls, key}.copy(
    slash ? "/channel/whitelist" + query_of(key) : "");
}

} // namespace

void copy_lists(worker& by, const old_tables& from, const used_channels& used) {
  std::set<channel_key> keys;
  for (auto& x : from.records)
    keys.insert(x.first);
  for (auto& [key, channel] : used)
    if (key.type != channel_type::person && !is_command_channel(key.id))
      keys.insert(key);
  // A user can have deny and allow lists without having a channel record.
  for (auto& x : from.users)
    keys.insert({channel_type::person, x.first});
  // Skip the system user. Its allow list has no meaning in v2, but jindou
  // stores the system accounts in it.
  keys.erase({channel_type::person, std::string{well_known::system_uid}});
  std::vector<channel_key> all{keys.begin(), keys.end()};
  by.in_parallel("lists", all.size(), [&](worker& one, std::size_t i) {
    copy_lists_of(one, all[i], from);
  });
  list_copy{by, account_calls, {}}.copy();
}

} // namespace jindou::moving
