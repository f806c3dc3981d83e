#include "storage/chat/threads/thread_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/threads/card_tables.hpp"
#include "messages/chat/threads/thread_tables.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/state/formats/feature_mark.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// The applier reads this many rows in about a millisecond.
constexpr std::size_t thread_rows_enough = 1'000;

/// Reads the threads of one channel, for one step of one query.
class thread_reader {
public:
  thread_reader(state& in, channel& of, message_lifetimes* lifetimes,
                message_seq hidden_to)
      : in_(in),
        key_(of.row.key),
        readable_(in, of, lifetimes),
        hidden_to_(std::max<message_seq>(hidden_to, of.row.hidden_to)) {
    // nop
  }

  bool has_read_enough() const {
    return rows_read_ >= thread_rows_enough;
  }

  result<thread_role> role_of(message_seq seq) {
    TRY(advance(next_reply_, seq));
    if (next_reply_.seq == seq)
      return thread_role{seq, next_reply_.root};
    TRY(advance(next_root_, seq));
    if (next_root_.seq != seq)
      return thread_role{seq};
    TRY(replies, count(next_root_));
    return thread_role{seq, 0, replies, next_root_.last_reply};
  }

  result<thread_page> page_of(const fetch_thread& what) {
    TRY(root, what.seq > hidden_to_ ? thread_root_of(in_, key_, what.seq)
                                    : result<message_seq>{what.seq});
    TRY(role, role_of(root));
    TRY(rows, replies_of(root, what.after, what.limit + 1));
    thread_page res{root, role.replies, {}, rows.size() > what.limit};
    for (std::size_t i = 0; i < std::min(rows.size(), what.limit); ++i)
      res.seqs.push_back(rows[i].seq);
    return res;
  }

private:
  /// Makes `row` the first of its table from the message `seq` on. So the
  /// messages between two rows cost nothing.
  template <class Row>
  result<void> advance(Row& row, message_seq seq) {
    // A scan takes about as long as reading this many further rows.
    constexpr std::size_t rows_per_scan = 4;
    if (row.seq >= seq)
      return {};
    rows_read_ += rows_per_scan;
    TRY(next, in_.rows().list(rows_with<Row>(key_).from(seq), 1));
    row = next.empty() ? Row{{}, ~message_seq{0}} : std::move(next.front());
    return {};
  }

  result<std::vector<keyed::thread_reply_row>>
  replies_of(message_seq root, message_seq after, std::size_t limit) {
    return in_.rows().list(rows_with<keyed::thread_reply_row>(key_, root)
                             .after(std::max(after, hidden_to_)),
                           limit);
  }

  /// If the stored number can include unreadable replies, it counts those among
  /// the first `thread_rows_enough` that are readable.
  result<std::size_t> count(const keyed::thread_row& x) {
    if (x.seq > hidden_to_ && !(x.can_expire && readable_.has_lifetimes()))
      return std::size_t{x.replies};
    TRY(all, replies_of(x.seq, 0, thread_rows_enough));
    rows_read_ += all.size();
    if (!x.can_expire)
      return all.size();
    std::size_t res = 0;
    for (const auto& one : all) {
      TRY(shown, readable_.contains(one.seq));
      res += shown ? 1U : 0U;
    }
    return res;
  }

  state& in_;
  const channel_key& key_;
  readable_seqs readable_;
  message_seq hidden_to_;
  std::size_t rows_read_ = 0;
  keyed::reply_root_row next_reply_;
  keyed::thread_row next_root_;
};

} // namespace

result<bool> has_replies(state& in, const channel_key& channel) {
  if (in.mark().feature_level < seventh_feature_level)
    return false;
  TRY(marked, has_feature_mark(in, channel));
  if (!marked)
    return false;
  return in.rows().has<keyed::reply_root_row>(channel);
}

result<message_seq> thread_root_of(state& in, const channel_key& channel,
                                   message_seq seq) {
  TRY(row, in.rows().find<keyed::reply_root_row>(channel, seq));
  return row ? row->root : seq;
}

result<thread_roles> view_of(const fetch_thread_roles& what, state& of,
                             message_lifetimes* lifetimes) {
  TRY(in, of.channels().find(what.channel.type, what.channel.id));
  if (in == nullptr || of.mark().feature_level < seventh_feature_level)
    return thread_roles{{}, what.seqs.size()};
  thread_reader reader{of, *in, lifetimes, 0};
  thread_roles res;
  while (res.covered < what.seqs.size() && !reader.has_read_enough()) {
    TRY(role, reader.role_of(what.seqs[res.covered++]));
    if (role.root != 0 || role.replies != 0)
      res.all.push_back(role);
  }
  return res;
}

result<thread_page> view_of(const fetch_thread& what, state& of,
                            message_lifetimes* lifetimes) {
  TRY(in, of.channels().find(what.channel.type, what.channel.id));
  if (in == nullptr)
    return thread_page{what.seq};
  return thread_reader{of, *in, lifetimes, what.hidden_to}.page_of(what);
}

result<press_verdict> verdict_on(state& in, const channel& of, message_seq seq,
                                 const command::append_message& x) {
  if (x.reply.choice == 0 || in.mark().feature_level < eighth_feature_level)
    return press_verdict::no_card;
  TRY(row, in.rows().find<keyed::press_row>(
             of.row.key, message_seq{x.reply.parent_seq}, seq));
  return row ? row->verdict : press_verdict::no_card;
}

} // namespace jindou::storage
