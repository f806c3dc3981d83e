#include "apps/move/copy.hpp"
#include "apps/move/storable.hpp"
#include "messages/chat/groups/send_ban.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <iterator>
#include <span>
#include <vector>

namespace jindou::moving {

namespace {

/// The number of uids per request. This many fit into one request even if all
/// have the maximum length.
constexpr std::size_t uids_per_call = 10'000;

/// Describes the HTTP requests that change one kind of uid list.
struct list_calls {
  subject counted;
  const char* uids;
  /// The start of the route. The caller appends `_add`, `_remove` or `_set`.
  std::string_view path;
  /// True if the list is replaced as a whole with `_set`. Adding or removing
  /// single uids would create conversations.
  bool whole;
};

/// In the order of `list_names`.
constexpr std::array channel_lists{
  list_calls{subject::subscribers, "subscribers", "/channel/subscriber", false},
  list_calls{subject::denied, "uids", "/channel/blacklist", true},
  list_calls{subject::allowed, "uids", "/channel/whitelist", true}};
constexpr list_calls account_calls{subject::accounts, "uids",
                                   "/user/systemuids", false};

uid_set without(const uid_set& all, const uid_set& some) {
  uid_set res;
  std::ranges::set_difference(all, some, std::inserter(res, res.end()));
  return res;
}

/// Changes one uid list in jindou.
struct list_writer {
  worker& by;
  const list_calls& calls;
  const channel_key& key;
  std::string name;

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
        = by.got(by.node.post(std::string{calls.path} + verb, body), name);
      if (!done || i == uids.end())
        return done;
    }
  }

  void write(const uid_set& wanted, const uid_set& there) const {
    const auto more = without(wanted, there);
    const auto fewer = without(there, wanted);
    if (calls.whole
          ? change(wanted, "_set", "_add")
          : change(fewer, "_remove", "_remove") && change(more, "_add", "_add"))
      by.log.count(calls.counted, {0, 0, more.size() + fewer.size()});
  }

  void check(const uid_set& wanted, const uid_set& there) const {
    if (there != wanted)
      by.log.fault(name + ": jindou shows others than it was given");
  }
};

using channel_entry = std::pair<const channel_key, old_channel>;

/// Compares one channel of v2 with what jindou has returned for it.
class channel_comparison {
public:
  /// Without `has_log`, v2 shows only some flags. The others stay as they are.
  channel_comparison(worker& by, const channel_entry& x, const json& there,
                     bool has_log)
      : by_(by), key_(x.first), old_(x.second), flags_(flags_in(there)) {
    // jindou also creates a record when it gets subscribers.
    const auto kept
      = command::channel_flags::exists | (has_log ? 0 : ~flags_in_tables);
    wanted_flags_ = old_.stale_flags ? flags_ : old_.flags | (flags_ & kept);
    // In v2, the flag has no effect on a chat. In jindou, it would close it.
    if (!is_own_channel_of_user(key_))
      wanted_flags_ &= ~command::channel_flags::send_ban;
    for (std::size_t i = 0; i < lists_.size(); ++i)
      lists_.at(i) = uids_in(field(there, list_names.at(i)));
  }

  /// Returns false if there is no difference.
  bool write() const {
    auto res = flags_ != wanted_flags_;
    if (res) {
      auto record = json_of(key_);
      record["ban"] = record["send_ban"] = 0; // An omitted ban would stay.
      record.update(json_of_flags(wanted_flags_));
      if (by_.got(by_.node.post("/channel/info", record), record_name()))
        by_.log.count(subject::records, {0, 0, 1});
    }
    for (std::size_t i = 0; i < lists_.size(); ++i)
      if (list_differs(i)) {
        writer_of(i).write(old_.lists.at(i), lists_.at(i));
        res = true;
      }
    return res;
  }

  /// Adds the totals to the report, and a fault for each difference.
  void conclude() const {
    if (flags_ != wanted_flags_)
      by_.log.fault(record_name() + ": jindou shows other flags than v2");
    if (old_.flags != 0)
      by_.log.count(subject::records, {1, flags_ == wanted_flags_ ? 1U : 0, 0});
    for (std::size_t i = 0; i < lists_.size(); ++i) {
      if (list_differs(i))
        writer_of(i).check(old_.lists.at(i), lists_.at(i));
      if (!old_.lists.at(i).empty() || !lists_.at(i).empty())
        by_.log.count(channel_lists.at(i).counted,
                      {old_.lists.at(i).size(), lists_.at(i).size(), 0});
    }
  }

private:
  /// A list that could not be read from v2 stays as it is.
  bool list_differs(std::size_t i) const {
    return !old_.stale_lists && old_.lists.at(i) != lists_.at(i);
  }

  list_writer writer_of(std::size_t i) const {
    return {by_, channel_lists.at(i), key_,
            list_names.at(i) + (" of " + name_of(key_))};
  }

  std::string record_name() const {
    return "record of " + name_of(key_);
  }

  worker& by_;
  const channel_key& key_;
  const old_channel& old_;
  std::uint32_t flags_;
  std::uint32_t wanted_flags_ = 0;
  std::array<uid_set, list_names.size()> lists_;
};

/// With `may_write`, it writes the differences and returns the channels that
/// must be compared again.
std::vector<const channel_entry*>
compare_channels(worker& by, std::span<const channel_entry* const> all,
                 bool has_log, bool may_write) {
  auto rows = json::array();
  for (const auto* x : all)
    rows.push_back(json_of(x->first));
  const auto there = read_back(by, "channels", std::move(rows));
  std::vector<const channel_entry*> written;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (there[i].is_null())
      continue;
    const channel_comparison x{by, *all[i], there[i], has_log};
    if (may_write && x.write())
      written.push_back(all[i]);
    else
      x.conclude();
  }
  return written;
}

void copy_accounts(worker& by) {
  const channel_key none;
  const list_writer to{by, account_calls, none, "system accounts"};
  const std::string path{account_calls.path};
  const auto in_v2 = as_list(by.old.get(path));
  auto there = as_list(by.node.get(path));
  if (!by.got(in_v2, to.name) || !by.got(there, to.name))
    return;
  auto wanted = uids_in(*in_v2);
  std::erase_if(wanted, [&by](const std::string& uid) {
    const auto why = why_no_name(uid);
    if (!why.empty())
      by.files.skip("system account " + shortened(uid), why, {{"uid", uid}});
    return !why.empty();
  });
  to.write(wanted, uids_in(*there));
  there = as_list(by.node.get(path));
  if (!by.got(there, to.name))
    return;
  to.check(wanted, uids_in(*there));
  by.log.count(subject::accounts, {wanted.size(), there->size(), 0});
}

} // namespace

void copy_channels(worker& by, const old_state& state) {
  std::vector<const channel_entry*> all;
  all.reserve(state.channels.size());
  for (const auto& x : state.channels)
    all.push_back(&x);
  const auto has_log = !state.log.empty();
  by.in_batches("channel records", all.size(),
                [&](worker& one, std::size_t first, std::size_t n) {
                  const auto written = compare_channels(
                    one, std::span{all}.subspan(first, n), has_log, true);
                  compare_channels(one, written, has_log, false);
                });
  copy_accounts(by);
}

} // namespace jindou::moving
