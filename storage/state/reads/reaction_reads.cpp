#include "storage/state/reads/reaction_reads.hpp"

#include "storage/state/reads/readable_seqs.hpp"
#include "storage/state/reads/revision_reads.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

/// The applier reads this many rows in about a millisecond.
constexpr std::size_t reaction_rows_enough = 1'000;

/// A query passes at most so many rows of messages that are no longer readable.
/// Retention deletes such rows soon.
constexpr std::size_t passed_rows_max = 200;

/// Adds the reactions to the message `seq`. Returns the next sequence number
/// that can have any.
result<message_seq> add_reactions_of(state& of, const channel_key& channel,
                                     message_seq seq,
                                     std::vector<keyed::reaction_row>& to) {
  using keyed::reaction_row;
  auto next = ~message_seq{0};
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<reaction_row>(values);
    if (x.seq != seq || x.removed) {
      next = std::max(x.seq, seq + 1);
      return false;
    }
    to.push_back(std::move(x));
    return true;
  };
  const auto range
    = rows_with<reaction_row>(channel).from(seq, false, std::string{});
  if (auto done = of.rows().scan(range, add); !done)
    return done.error();
  return next;
}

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
  const auto in = of.channels().find(what.channel.type, what.channel.id);
  if (!in)
    return in.error();
  const auto rec = facts_record(of, **in, seq);
  if (!rec)
    return rec.error();
  const auto message = command::decode_append(*rec);
  return message
         && std::binary_search(what.blocked->begin(), what.blocked->end(),
                               message->from_uid);
}

result<bool> omits_mention(const fetch_mentions& what, state& of,
                           readable_seqs& readable, message_seq seq) {
  const auto shown = readable.contains(seq);
  if (!shown)
    return shown.error();
  return *shown ? is_from_blocked(what, of, seq) : true;
}

/// Considers `limit` mentions of the user, and as many of all members.
result<std::vector<keyed::mention_row>>
newest_mentions(const fetch_mentions& what, state& of, readable_seqs& readable,
                std::size_t limit) {
  using keyed::mention_row;
  std::vector<mention_row> all;
  for (const auto& uid : {what.uid, std::string{}})
    if (auto done = add_mentions_of(of, what, uid, limit, all); !done)
      return done.error();
  std::ranges::sort(all, std::greater{}, &mention_row::seq);
  all.erase(std::ranges::unique(all, {}, &mention_row::seq).begin(), all.end());
  // Beyond that, one of the two lists can lack rows.
  all.resize(std::min(all.size(), limit));
  std::vector<mention_row> res;
  for (auto& x : all) {
    const auto omitted = omits_mention(what, of, readable, x.seq);
    if (!omitted)
      return omitted.error();
    if (!*omitted)
      res.push_back(std::move(x));
    if (res.size() == fetch_mentions::messages_max)
      return res;
  }
  if (all.size() < limit || limit == passed_rows_max)
    return res;
  return newest_mentions(what, of, readable, passed_rows_max);
}

/// Adds the reaction to which a row of the feed points, if it may be shown.
result<void> add_to_page(state& of, const keyed::reaction_feed_row& x,
                         readable_seqs& readable, reaction_page& to) {
  const auto shown = readable.contains(x.seq);
  if (!shown || !*shown)
    return shown ? result<void>{} : shown.error();
  auto found
    = of.rows().find<keyed::reaction_row>(x.channel, x.seq, x.removed, x.uid);
  if (!found)
    return found.error();
  if (auto& row = *found)
    to.rows.push_back(*std::move(row));
  return {};
}

} // namespace

result<keyed::reaction_state_row>
reaction_state_of(state& in, const channel_key& channel) {
  auto row = in.rows().find<keyed::reaction_state_row>(channel);
  if (!row)
    return row.error();
  return std::move(*row).value_or(keyed::reaction_state_row{channel});
}

/// One scan also finds the next message with reactions, so the messages without
/// any cost nothing.
result<message_reactions> view_of(const fetch_reactions& what, state& of) {
  // A scan takes about as long as reading this many further rows.
  constexpr std::size_t rows_per_scan = 4;
  message_reactions res;
  auto wanted = what.seqs.begin();
  for (std::size_t scans = 0;
       wanted != what.seqs.end()
       && res.rows.size() + (scans * rows_per_scan) < reaction_rows_enough;
       ++scans) {
    const auto next = add_reactions_of(of, what.channel, *wanted, res.rows);
    if (!next)
      return next.error();
    wanted = std::lower_bound(wanted + 1, what.seqs.end(), *next);
  }
  res.covered = static_cast<std::size_t>(wanted - what.seqs.begin());
  return res;
}

result<reaction_page> view_of(const fetch_reaction_feed& what, state& of,
                              message_lifetimes* lifetimes) {
  const auto numbers = reaction_state_of(of, what.channel);
  if (!numbers)
    return numbers.error();
  reaction_page res{{}, numbers->number, numbers->number};
  auto found = of.channels().find(what.channel.type, what.channel.id);
  if (!found)
    return found.error();
  if (*found == nullptr || what.after == res.latest)
    return res;
  const auto most = what.limit + passed_rows_max;
  const auto all
    = of.rows().list(rows_with<keyed::reaction_feed_row>(what.channel)
                       .after(what.after > res.latest ? 0 : what.after),
                     most + 1);
  if (!all)
    return all.error();
  readable_seqs readable{of, **found, lifetimes};
  for (std::size_t i = 0; i < all->size(); ++i) {
    const auto& x = (*all)[i];
    if (i == most || res.rows.size() == what.limit) {
      res.passed = x.number - 1;
      break;
    }
    if (x.seq <= what.hidden_to)
      continue;
    if (auto done = add_to_page(of, x, readable, res); !done)
      return done.error();
  }
  return res;
}

result<std::vector<keyed::mention_row>>
view_of(const fetch_mentions& what, state& of, message_lifetimes* lifetimes) {
  auto found = of.channels().find(what.channel.type, what.channel.id);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return std::vector<keyed::mention_row>{};
  readable_seqs readable{of, **found, lifetimes};
  return newest_mentions(what, of, readable, fetch_mentions::messages_max);
}

} // namespace jindou::storage
