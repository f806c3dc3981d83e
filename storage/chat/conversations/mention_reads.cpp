#include "storage/chat/conversations/mention_reads.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/history/revision_reads.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

/// A query passes at most so many mentions in messages that are no longer
/// readable. Retention deletes such rows soon.
constexpr std::size_t passed_mentions_max = 200;

/// Adds the newest `limit` mentions of `uid` within the range of the query.
result<void> add_mentions_of(state& of, const fetch_mentions& what,
                             const std::string& uid, std::size_t limit,
                             std::vector<keyed::mention_row>& to) {
  using keyed::mention_row;
  const auto range = rows_with<mention_row>(what.channel, uid)
                       .from(mention_row::rank_of(what.last));
  return of.rows().scan(range, [&](row_values& values) {
    auto x = keyed::take_row<mention_row>(values);
    if (x.seq <= what.after)
      return false;
    to.push_back(std::move(x));
    return --limit > 0;
  });
}

/// True if the user of the query has blocked the sender of a message.
result<bool> is_from_blocked(const fetch_mentions& what, state& of,
                             message_seq seq) {
  if (!what.blocked)
    return false;
  TRY(in, of.channels().find(what.channel.type, what.channel.id));
  TRY(rec, facts_record(of, *in, seq));
  const auto message = command::decode_append(rec);
  return message
         && std::binary_search(what.blocked->begin(), what.blocked->end(),
                               message->from_uid);
}

result<bool> omits_mention(const fetch_mentions& what, state& of,
                           readable_seqs& readable, message_seq seq) {
  TRY(shown, readable.contains(seq));
  return shown ? is_from_blocked(what, of, seq) : true;
}

/// Considers `limit` mentions of the user, and as many of all members.
result<std::vector<keyed::mention_row>>
newest_mentions(const fetch_mentions& what, state& of, readable_seqs& readable,
                std::size_t limit) {
  using keyed::mention_row;
  std::vector<mention_row> all;
  for (const auto& uid : {what.uid, std::string{}})
    TRY(add_mentions_of(of, what, uid, limit, all));
  std::ranges::sort(all, std::greater{}, &mention_row::seq);
  all.erase(std::ranges::unique(all, {}, &mention_row::seq).begin(), all.end());
  // Beyond that, one of the two lists can lack rows.
  all.resize(std::min(all.size(), limit));
  std::vector<mention_row> res;
  for (auto& x : all) {
    TRY(omitted, omits_mention(what, of, readable, x.seq));
    if (!omitted)
      res.push_back(std::move(x));
    if (res.size() == fetch_mentions::messages_max)
      return res;
  }
  if (all.size() < limit || limit == passed_mentions_max)
    return res;
  return newest_mentions(what, of, readable, passed_mentions_max);
}

} // namespace

result<std::vector<keyed::mention_row>>
view_of(const fetch_mentions& what, state& of, message_lifetimes* lifetimes) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return std::vector<keyed::mention_row>{};
  readable_seqs readable{of, *found, lifetimes};
  return newest_mentions(what, of, readable, fetch_mentions::messages_max);
}

} // namespace jindou::storage
