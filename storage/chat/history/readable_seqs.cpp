#include "storage/chat/history/readable_seqs.hpp"

#include "messages/basics/try.hpp"
#include "messages/limits.hpp"
#include "storage/state/formats/line_runs.hpp"

#include <algorithm>

namespace jindou::storage {

/// Returns `seq` if that message has not expired. Otherwise returns the number
/// after a run of expired messages, which may have expired too.
result<message_seq> readable_seqs::skip_expired(message_seq seq, bool upwards) {
  TRY(marked, expired_.contains(seq));
  if (marked) {
    TRY(kept, expired_.kept_to(seq));
    return expired_.nth_kept(kept + (upwards ? 1 : 0));
  }
  if (lifetimes_ == nullptr)
    return seq;
  TRY(ended, lifetimes_->has_ended(in_, of_, seq));
  return ended ? lifetimes_->skip_ended(in_, of_, seq, upwards) : seq;
}

result<bool> readable_seqs::contains(message_seq seq) {
  if (seq <= of_.row.hidden_to)
    return false;
  TRY(next, skip_expired(seq, false));
  return next == seq;
}

result<message_seq> readable_seqs::newest(message_seq after, message_seq seq) {
  while (seq > after) {
    TRY(next, skip_expired(seq, false));
    if (next == seq)
      return seq;
    seq = next;
  }
  return seq;
}

result<message_seq> readable_seqs::oldest(message_seq seq, message_seq last) {
  while (seq <= last) {
    TRY(next, skip_expired(seq, true));
    if (next == seq)
      return seq;
    seq = next;
  }
  return seq;
}

/// Counts at most `most` readable messages from `last` downwards. It counts
/// nothing if the marks alone are enough.
result<readable_seqs::counted>
readable_seqs::count_by_lifetime(message_seq after, message_seq last,
                                 message_seq most) {
  counted res{0, last};
  most = std::min<message_seq>(most, limits::history_rows_max);
  while (lifetimes_ != nullptr && res.count < most && res.rest > after) {
    TRY(seq, newest(after, res.rest));
    res = seq > after ? counted{res.count + 1, seq - 1}
                      : counted{res.count, after};
  }
  return res;
}

result<message_seq> readable_seqs::count(message_seq after, message_seq last) {
  TRY(part, count_by_lifetime(after, last, last - after));
  TRY(all, expired_.kept_to(part.rest));
  TRY(before, expired_.kept_to(after));
  return part.count + all - before;
}

result<message_seq> readable_seqs::before_newest(message_seq last,
                                                 message_seq n) {
  TRY(part, count_by_lifetime(of_.row.hidden_to, last, n));
  TRY(seq, expired_.last_kept(part.rest, n - part.count));
  return newest(of_.row.hidden_to, seq);
}

result<message_seq> readable_seqs::count_quiet(message_seq after,
                                               message_seq last,
                                               const own_messages& own) {
  line_runs lines{in_, of_.row, own.sender};
  auto res = lines.count(after, last);
  for (auto x = own.kept.begin(); res && x != own.kept.end(); ++x) {
    const auto from = std::max(x->first - 1, after);
    const auto to = std::min(x->last, last);
    const auto more = from < to ? count(from, to) : message_seq{0};
    // A status line in the reader's name is of both kinds.
    const auto both = more ? lines.count(from, to) : more;
    res = both ? *res + *more - std::min(*more, *both) : both;
  }
  return res;
}

result<message_seq> readable_seqs::count_unread(message_seq after,
                                                message_seq last,
                                                const own_messages& own) {
  TRY(all, count(after, last));
  TRY(quiet, count_quiet(after, last, own));
  return all - std::min(all, quiet);
}

result<message_seq> readable_seqs::before_unread(message_seq last,
                                                 message_seq n,
                                                 std::uint64_t reader) {
  // Each round goes back by as many messages as the last one has met lines.
  constexpr int rounds_max = 16;
  line_runs lines{in_, of_.row, reader};
  auto res = before_newest(last, n);
  for (int i = 0; res && *res > of_.row.hidden_to && i < rounds_max; ++i) {
    TRY(missing, lines.count(*res, last));
    if (missing == 0)
      return res;
    TRY(next, lines.skip_back(*res));
    last = next;
    res = before_newest(last, missing);
  }
  return res;
}

} // namespace jindou::storage
