#include "storage/chat/reactions/reaction_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/reactions/reaction_tally.hpp"

#include <algorithm>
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
  TRY(of.rows().scan(range, add));
  return next;
}

/// Adds the rows or the totals of the message `seq`. Returns the next sequence
/// number that can have any. `tallied` remembers the next tallied message.
result<message_seq> add_rows_or_totals(const fetch_reactions& what, state& of,
                                       message_seq seq, message_seq& tallied,
                                       message_reactions& to) {
  const reaction_tally tally{of, what.channel, seq};
  TRY(next, tallied < seq ? tally.next_tallied() : tallied);
  tallied = next;
  if (tallied != seq)
    return add_reactions_of(of, what.channel, seq, to.rows);
  TRY(totals, tally.totals(what.reader));
  to.totals.push_back(std::move(totals));
  return seq + 1;
}

/// Fills one page from the rows of the feed.
class feed_reader {
public:
  feed_reader(state& of, const channel_key& channel, std::string reader)
      : state_(of), channel_(channel), reader_(std::move(reader)) {
    // nop
  }

  /// Calls `add` for the readable ones of the next `most` rows, until `is_full`
  /// is true.
  result<reaction_page> read(std::uint32_t after, std::size_t most,
                             message_lifetimes* lifetimes, auto is_full,
                             auto add) {
    const auto numbers = reaction_state_of(state_, channel_);
    const auto found = state_.channels().find(channel_.type, channel_.id);
    TRY(numbers); // after both reads, to find all missing pages
    TRY(found);
    page.passed = page.latest = numbers->number;
    if (*found == nullptr || after == page.latest)
      return page;
    TRY(all,
        state_.rows().list(rows_with<keyed::reaction_feed_row>(channel_).after(
                             after > page.latest ? 0 : after),
                           most + 1));
    readable_seqs readable{state_, **found, lifetimes};
    for (std::size_t i = 0; i < all.size(); ++i) {
      const auto& x = all[i];
      if (i == most || is_full()) {
        page.passed = x.number - 1;
        break;
      }
      TRY(shown, readable.contains(x.seq));
      if (shown)
        TRY(add(x));
    }
    return std::move(page);
  }

  /// Adds the reaction or the poll to which a row points.
  result<void> add_change(const keyed::reaction_feed_row& x) {
    if (is_poll(x))
      return add_found(page.polls, x.seq);
    TRY(add_found(page.rows, x.seq, x.removed, x.uid));
    if (x.uid.empty())
      TRY(add_stored_totals(x.seq));
    return {};
  }

  /// The same, but with the totals of its message instead of a reaction.
  result<void> add_totals(const keyed::reaction_feed_row& x) {
    if (is_poll(x))
      return add_found(page.polls, x.seq);
    if (std::ranges::count(page.totals, x.seq, &reaction_totals::seq) != 0)
      return {};
    TRY(tallied, add_stored_totals(x.seq));
    if (tallied)
      return {};
    std::vector<keyed::reaction_row> rows;
    TRY(add_reactions_of(state_, channel_, x.seq, rows));
    counted_rows += rows.size();
    std::ranges::sort(rows, {}, &keyed::reaction_row::number);
    auto& totals = page.totals.emplace_back(totals_of(rows, reader_));
    totals.seq = x.seq;
    totals.number = page.latest;
    return {};
  }

  reaction_page page;
  /// The reactions that `add_totals` had to read.
  std::size_t counted_rows = 0;

private:
  static bool is_poll(const keyed::reaction_feed_row& x) {
    return x.uid.empty() && !x.removed;
  }

  template <class Row>
  result<void> add_found(std::vector<Row>& to, const auto&... key) {
    TRY(found, state_.rows().find<Row>(channel_, key...));
    if (found)
      to.push_back(*std::move(found));
    return {};
  }

  /// Returns false if the message is not tallied.
  result<bool> add_stored_totals(message_seq seq) {
    const reaction_tally tally{state_, channel_, seq};
    TRY(tallied, tally.is_tallied());
    if (!tallied)
      return false;
    TRY(totals, tally.totals(reader_));
    page.totals.push_back(std::move(totals));
    return true;
  }

  state& state_;
  const channel_key& channel_;
  std::string reader_;
};

} // namespace

result<keyed::reaction_state_row>
reaction_state_of(state& in, const channel_key& channel) {
  TRY(row, in.rows().find<keyed::reaction_state_row>(channel));
  return std::move(row).value_or(keyed::reaction_state_row{channel});
}

/// One scan also finds the next message with reactions, so the messages without
/// any cost nothing.
result<message_reactions> view_of(const fetch_reactions& what, state& of) {
  // A scan takes about as long as reading this many further rows.
  constexpr std::size_t rows_per_scan = 4;
  message_reactions res;
  message_seq tallied = 0;
  auto wanted = what.seqs.begin();
  for (std::size_t scans = 0;
       wanted != what.seqs.end()
       && res.rows.size() + (scans * rows_per_scan)
              + (res.totals.size() * reaction_totals::top_max)
            < reaction_rows_enough;
       ++scans) {
    TRY(next, add_rows_or_totals(what, of, *wanted, tallied, res));
    wanted = std::lower_bound(wanted + 1, what.seqs.end(), next);
  }
  res.covered = static_cast<std::size_t>(wanted - what.seqs.begin());
  return res;
}

result<reaction_page> view_of(const fetch_reaction_feed& what, state& of,
                              message_lifetimes* lifetimes) {
  feed_reader feed{of, what.channel, what.reader};
  const auto is_full = [&] {
    return feed.page.rows.size() + feed.page.polls.size() == what.limit;
  };
  return feed.read(what.after, what.limit + passed_rows_max, lifetimes, is_full,
                   [&](const keyed::reaction_feed_row& x) {
                     return x.seq > what.hidden_to ? feed.add_change(x)
                                                   : result<void>{};
                   });
}

result<reaction_page> view_of(const fetch_changed_totals& what, state& of,
                              message_lifetimes* lifetimes) {
  // These limit the size of an event, and the work to a few milliseconds.
  constexpr std::size_t messages_max = 50;
  constexpr auto rows_max = 3 * reaction_rows_enough;
  feed_reader feed{of, what.channel, {}};
  const auto is_full = [&] {
    return feed.page.totals.size() + feed.page.polls.size() == messages_max
           || feed.counted_rows >= rows_max;
  };
  return feed.read(
    what.after, rows_max, lifetimes, is_full,
    [&](const keyed::reaction_feed_row& x) { return feed.add_totals(x); });
}

} // namespace jindou::storage
