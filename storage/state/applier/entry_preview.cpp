#include "storage/state/applier/entry_preview.hpp"

#include "messages/catalog/command_traits.hpp"
#include "storage/chat/groups/group_reads.hpp"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

namespace jindou::storage {

namespace {

constexpr auto subscriber_list = command::list::subscriber;

/// Returns null if the channel does not exist.
const channel* previewed_channel(state& of, const channel_key& key) {
  auto found = of.channels().find(key.type, key.id);
  return found ? *found : nullptr;
}

/// Returns those of `uids` that are subscribers, or those that are not.
std::vector<std::string> select_subscribers(state& of, const channel_key& key,
                                            std::vector<std::string> uids,
                                            bool subscribed) {
  const auto* in = previewed_channel(of, key);
  const auto chan_no = in != nullptr ? in->row.chan_no : 0;
  std::erase_if(uids, [&](const std::string& uid) {
    if (chan_no == 0)
      return subscribed;
    auto has = of.rows().has<member_row>(chan_no, subscriber_list, uid);
    return !has || *has != subscribed;
  });
  return uids;
}

subscriber_change replacement_by(state& of, const channel_key& key,
                                 std::vector<std::string> uids,
                                 std::uint64_t old_max) {
  std::vector<std::string> old;
  if (const auto* in = previewed_channel(of, key)) {
    if (in->row.counts[static_cast<std::size_t>(subscriber_list)] > old_max)
      return {.channel = key, .too_many = true};
    if (auto list = uids_on_list(of.rows(), in->row.chan_no, subscriber_list))
      old = *std::move(list);
  }
  std::ranges::sort(uids);
  uids.erase(std::ranges::unique(uids).begin(), uids.end());
  subscriber_change res{key};
  std::ranges::set_difference(uids, old, std::back_inserter(res.joining));
  std::ranges::set_difference(old, uids, std::back_inserter(res.leaving));
  return res;
}

subscriber_change subscriber_change_of(state& of, const command::any& x,
                                       std::uint64_t old_max) {
  if (auto* add = std::get_if<command::members_add>(&x);
      add != nullptr && add->list == subscriber_list) {
    if (add->reset)
      return replacement_by(of, add->channel, add->uids, old_max);
    return {add->channel,
            select_subscribers(of, add->channel, add->uids, false)};
  }
  if (auto* remove = std::get_if<command::members_remove>(&x);
      remove != nullptr && remove->list == subscriber_list)
    return {remove->channel,
            {},
            select_subscribers(of, remove->channel, remove->uids, true)};
  if (const auto* moved = std::get_if<command::observers_add>(&x))
    return {moved->channel,
            {},
            select_subscribers(of, moved->channel, moved->uids, true)};
  if (auto* clear = std::get_if<command::members_clear>(&x);
      clear != nullptr && clear->list == subscriber_list)
    return replacement_by(of, clear->channel, {}, old_max);
  return {};
}

/// No user is in two steps of a `group_put`, so each one can read the state
/// from before the entry.
subscriber_change subscriber_change_of(state& of,
                                       std::span<const command::any> steps,
                                       std::uint64_t old_max) {
  subscriber_change res;
  for (const auto& x : steps) {
    auto one = subscriber_change_of(of, x, old_max);
    if (one.channel.id.empty())
      continue;
    res.channel = std::move(one.channel);
    res.too_many = res.too_many || one.too_many;
    std::ranges::move(one.joining, std::back_inserter(res.joining));
    std::ranges::move(one.leaving, std::back_inserter(res.leaving));
  }
  return res;
}

/// Simultaneous calls cause such entries, which must not look like changes.
bool is_outdated_put(state& of, const command::any& x) {
  const auto* put = std::get_if<command::group_put>(&x);
  if (put == nullptr || put->read_version == command::group_put::any_version
      || of.mark().feature_level < ninth_feature_level)
    return false;
  const auto version = stored_version_of(of, put->channel);
  return version && *version != put->read_version;
}

} // namespace

void preview_entry(state& of, group_id group, byte_span entry,
                   apply_observer& to) {
  auto head = record::peek(entry);
  if (head.kind != record::kind::command)
    return;
  auto code = static_cast<command::op>(head.op);
  if (code == command::append_message::declared.code)
    return to.before_message(group, head.index);
  if (command::traits_of(code).notifies != command::notifies::channel)
    return;
  auto decoded = command::decode(entry);
  if (!decoded || is_outdated_put(of, *decoded))
    return;
  std::vector<command::any> copy;
  const auto plain = command::as_list_commands({&*decoded, 1}, copy);
  auto change = subscriber_change_of(of, plain, to.replaced_list_max());
  if (change.joining.empty() && change.leaving.empty() && !change.too_many)
    return;
  if (const auto* in = previewed_channel(of, change.channel))
    change.last_seq = in->head.last_seq;
  change.index = head.index;
  change.time = head.time;
  to.before_change(std::move(change));
}

} // namespace jindou::storage
