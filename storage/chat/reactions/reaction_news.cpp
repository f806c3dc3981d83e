#include "storage/chat/reactions/reaction_news.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/state/applier/queries/reader_ranges.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

using changed_reactions = std::vector<keyed::reaction_row>;

/// Has one bit for each of the changed reactions, and then for each poll.
using reaction_mask = std::uint32_t;
static_assert(fetch_reaction_news::rows_max <= 32);

/// What the channel's own replica says. `news` has no audiences yet.
struct unfiltered_news {
  reaction_news news = {};
  changed_reactions rows = {};
  std::vector<keyed::poll_row> polls = {};
  std::vector<std::string> readers = {};
};

result<void> add_group_readers(const fetch_reaction_news& what, state& of,
                               unfiltered_news& to) {
  constexpr auto list = command::list::subscriber;
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return {};
  const auto& row = found->row;
  const auto count = row.counts[static_cast<std::size_t>(list)];
  if (count > fetch_reaction_news::members_max)
    return {};
  if (what.after_member.empty()) {
    TRY(observers, observers_of(of, row));
    to.readers = std::move(observers);
  }
  TRY(members, members_after(of.rows(), row.chan_no, list, what.after_member,
                             fetch_reaction_news::page_size));
  if (members.size() == fetch_reaction_news::page_size)
    to.news.next = members.back().uid;
  for (auto& x : members)
    to.readers.push_back(std::move(x.uid));
  to.news.members = count;
  to.news.fits = true;
  return {};
}

result<unfiltered_news> unfiltered_news_of(const fetch_reaction_news& what,
                                           state& of,
                                           message_lifetimes* lifetimes) {
  const fetch_reaction_feed feed{
    what.channel, what.after, fetch_reaction_news::rows_max, 0, {}};
  TRY(page, view_of(feed, of, lifetimes));
  // The row of an erasure or of a tallied message says too little.
  const auto is_erasure = [](const auto& x) { return x.uid.empty(); };
  if (page.passed < page.latest || what.after > page.latest
      || std::ranges::any_of(page.rows, is_erasure))
    return unfiltered_news{};
  unfiltered_news res{
    {.latest = page.latest}, std::move(page.rows), std::move(page.polls)};
  if (what.channel.type == channel_type::group) {
    TRY(add_group_readers(what, of, res));
  } else if (const auto ends = split_channel_id(what.channel.id);
             ends && has_two_ends(what.channel)) {
    res.readers.emplace_back(ends->first);
    if (ends->second != ends->first)
      res.readers.emplace_back(ends->second);
    res.news.fits = true;
  }
  return res;
}

/// Returns the reactions of the users whom `uid` has blocked.
result<reaction_mask> blocked_reactions(state& of, const std::string& uid,
                                        const changed_reactions& all) {
  constexpr auto deny = command::list::deny;
  reaction_mask res = 0;
  TRY(found, of.channels().find(channel_type::person, uid));
  if (found == nullptr
      || found->row.counts[static_cast<std::size_t>(deny)] == 0)
    return res;
  for (std::size_t i = 0; i < all.size(); ++i) {
    TRY(blocked,
        of.rows().has<member_row>(found->row.chan_no, deny, all[i].uid));
    res |= blocked ? 1U << i : 0U;
  }
  return res;
}

/// Errors: `errc::not_subscribed` if the user may not read the channel.
jindou::result<reaction_mask> hidden_reactions(const fetch_reaction_news& what,
                                               const std::string& uid,
                                               const unfiltered_news& all,
                                               served_replicas& replicas) {
  const fetch_reader_ranges query{uid, {what.channel}, what.since_join, {}};
  TRY(ranges, reader_ranges_of(query, replicas));
  const auto& range = ranges.front();
  if (range.access != errc::none)
    return range.access;
  reaction_mask res = 0;
  reaction_mask bit = 1;
  const auto hide_old = [&](const auto& changes) {
    for (const auto& x : changes) {
      res |= x.seq <= std::max(range.deleted_at, range.joined_after) ? bit : 0;
      bit <<= 1U;
    }
  };
  hide_old(all.rows);
  hide_old(all.polls);
  if (!what.with_blocks)
    return res;
  TRY(blocked, replicas.read(data_owner::channel(channel_type::person, uid),
                             [&](state& of) {
                               return blocked_reactions(of, uid, all.rows);
                             }));
  return res | blocked;
}

template <class Row>
std::vector<Row> not_hidden(const std::vector<Row>& all, reaction_mask hidden) {
  std::vector<Row> res;
  for (std::size_t i = 0; i < all.size(); ++i)
    if ((hidden & (1U << i)) == 0)
      res.push_back(all[i]);
  return res;
}

} // namespace

/// The read rule is checked last, so a reader gets nothing from after a
/// removal.
jindou::result<reaction_news> reaction_news_of(const fetch_reaction_news& what,
                                               served_replicas& replicas,
                                               message_lifetimes* lifetimes) {
  const auto held = replicas.hold();
  TRY(found, replicas.read_once(owner_of(what), [&](state& of) {
    return unfiltered_news_of(what, of, lifetimes);
  }));
  std::map<reaction_mask, std::vector<std::string>> by_hidden;
  auto masks = replicas.each(
    found.readers, [&](const auto& uid) -> jindou::result<reaction_mask> {
      if (!what.is_online(uid))
        return errc::not_subscribed;
      return hidden_reactions(what, uid, found, replicas);
    });
  for (std::size_t i = 0; i < masks.size(); ++i)
    if (masks[i])
      by_hidden[*masks[i]].push_back(std::move(found.readers[i]));
    else if (masks[i].error() != errc::not_subscribed)
      return masks[i].error();
  for (auto& [hidden, uids] : by_hidden) {
    auto& to = found.news.audiences.emplace_back();
    to.uids = std::move(uids);
    to.rows = not_hidden(found.rows, hidden);
    to.polls = not_hidden(found.polls, hidden >> found.rows.size());
  }
  return std::move(found.news);
}

} // namespace jindou::storage
