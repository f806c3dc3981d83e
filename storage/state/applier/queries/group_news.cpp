#include "storage/state/applier/queries/group_news.hpp"

#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/state/reads/entry_lookup.hpp"
#include "storage/state/reads/repair_reads.hpp"

#include <numeric>
#include <utility>

namespace jindou::storage {

namespace {

/// Returns what the group of a chat knows, together with the news of the user's
/// and the peer's group in `others`.
result<chat_news> with_news_of_channel(state& of, const std::string& uid,
                                       const channel_key& chat,
                                       std::uint64_t after, chat_news others) {
  auto res = channel_news_of(of, chat, after);
  TRY(res);
  TRY(receipts, has_new_receipts(of, chat, after));
  res->receipts = receipts;
  // A former member can have kept the conversation.
  TRY(conversation,
      others.conversation ? true : is_new_observer(of, chat, uid, after));
  res->conversation = conversation;
  if (profile_channel_of(chat, uid) != chat)
    res->profile = others.profile;
  if (!res->any())
    return res;
  TRY(version, extra_version_of(of, chat));
  TRY(generation, generation_of(of, chat));
  res->extra_version = version;
  res->generation = generation;
  return res;
}

/// It takes the lock of each group once, because another applier can take that
/// lock in between, and all reads of the chat would then be repeated.
jindou::result<chat_news> news_of_chat(const fetch_chat_news& what,
                                       const channel_key& chat,
                                       served_replicas& all) {
  const auto read = [&](data_owner owner, auto from_replica) {
    return all.read(owner, [&](replica_store& of) {
      return from_replica(of, position_in(what.after, of.group()));
    });
  };
  const auto peer = profile_channel_of(chat, what.uid);
  jindou::result<bool> conversation = true;
  jindou::result<bool> profile = true;
  if (!what.after.empty())
    conversation = read(data_owner::user(what.uid), [&](state& of, auto after) {
      return has_changed_conversation(of, what.uid, chat, after);
    });
  if (conversation && !what.after.empty() && peer != chat)
    profile = read(data_owner::channel(peer), [&](state& of, auto after) {
      return has_new_profile(of, peer, what.uid, after);
    });
  TRY(conversation);
  TRY(profile);
  return read(data_owner::channel(chat), [&](state& of, auto after) {
    return with_news_of_channel(
      of, what.uid, chat, after,
      {.profile = *profile, .conversation = *conversation});
  });
}

/// Returns the ids of the data groups from 1 to `count`.
std::vector<group_id> first_groups(std::size_t count) {
  std::vector<group_id> res(count);
  std::iota(res.begin(), res.end(), 1);
  return res;
}

} // namespace

group_positions news_of(const fetch_positions& what, served_replicas& all) {
  return all.each(first_groups(what.groups), [&](group_id group) {
    const auto res = all.read(
      data_owner::group(group), [](state& of) -> result<std::uint64_t> {
        const auto& mark = of.mark();
        return mark.feature_level >= third_feature_level ? mark.applied : 0;
      });
    return res ? *res : 0;
  });
}

group_terms news_of(const fetch_terms& what, served_replicas& all) {
  using term = group_terms::value_type;
  return all.each(first_groups(what.positions.size()), [&](group_id group) {
    const auto at = what.positions[group - 1];
    const auto res
      = all.read(data_owner::group(group), [at](state& of) -> result<term> {
          return at <= of.mark().applied ? known_term(of.mark(), at) : term{};
        });
    return res ? *res : term{};
  });
}

jindou::result<std::vector<chat_news>> news_of(const fetch_chat_news& what,
                                               served_replicas& all) {
  const auto held = all.hold();
  return values_of(all.each(what.channels, [&](const auto& chat) {
    return news_of_chat(what, chat, all);
  }));
}

jindou::result<std::vector<std::string>> news_of(const fetch_labels& what,
                                                 served_replicas& all) {
  const auto held = all.hold();
  auto res = all.each(what.channels, [&](const channel_key& chat) {
    auto found = all.read(data_owner::channel(chat), [&](state& of) {
      return labels_of(of.rows(), chat);
    });
    return found ? *std::move(found) : std::string{};
  });
  if (all.dead())
    return errc::disk_failed;
  return res;
}

/// A repair compares the rows of several groups. But most groups have nothing
/// to check, and then need no other lock.
jindou::result<repair_page> news_of(const fetch_repairs& what,
                                    served_replicas& all) {
  auto alone = all.read(data_owner::group(what.group), [&](state& of) {
    return find_repairs(what, of, [](data_owner) { return nullptr; });
  });
  if (!alone || alone->rows == 0)
    return alone;
  const auto locks = all.lock_all();
  const auto held = all.hold();
  const auto replica_of = [&all](data_owner x) {
    return all.read(
      x, [](replica_store& of) -> result<replica_store*> { return &of; });
  };
  TRY(own, replica_of(data_owner::group(what.group)));
  auto* last_read = own;
  const auto find = [&](data_owner x) -> state* {
    const auto found = replica_of(x);
    if (!found)
      return nullptr;
    const auto group = (*found)->group();
    // A group below this level would reject a part of the repair.
    if (group >= what.current.size() || !what.current[group]
        || (*found)->mark().feature_level < fourth_feature_level)
      return nullptr;
    return last_read = *found;
  };
  auto res = find_repairs(what, *own, find);
  if (!res)
    return all.failed(*last_read, res.error());
  return *std::move(res);
}

} // namespace jindou::storage
