#include "messages/basics/try.hpp"
#include "messages/chat/threads/thread_tables.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/threads/card_rules.hpp"
#include "storage/chat/threads/thread_reads.hpp"
#include "storage/state/formats/line_runs.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

// Finds the users whom a reply in a thread reaches.

namespace jindou::storage {

namespace {

/// The writers are those of this many replies, whose records take about 0.4 ms.
/// A run of quiet presses counts as one reply.
constexpr std::size_t writer_records_max = 100;

/// The applier reads this many rows in about a millisecond.
constexpr std::size_t writer_rows_max = 1'000;

struct written_reply {
  /// It is empty if the message is gone.
  std::string from_uid = {};
  bool is_press = false;
};

result<written_reply> written_reply_at(state& in, channel& of,
                                       message_seq seq) {
  TRY(rec, current_record(in, of, seq));
  if (!rec)
    return written_reply{};
  const auto x = command::decode_append(*rec);
  return x ? written_reply{std::string{x->from_uid}, x->reply.choice != 0}
           : written_reply{};
}

/// Finds the last writers of one thread, with limited work. The tables have
/// only ascending scans, so it goes back in ranges that grow.
class last_writers {
public:
  last_writers(state& in, channel& of, message_seq root)
      : in_(in), of_(of), root_(root) {
    // nop
  }

  /// Returns the senders of the replies before `seq`, except for `sender`.
  result<std::vector<std::string>> before(message_seq seq,
                                          const std::string& sender) {
    end_ = seq;
    for (message_seq span = 32; end_ > root_ + 1 && !is_done(); span *= 2) {
      const auto first = end_ - std::min(span, end_ - root_ - 1);
      TRY(seqs, replies_from(first));
      for (const auto one : std::views::reverse(seqs))
        TRY(add(one, sender));
      end_ = std::min(end_, first);
    }
    return std::move(uids_);
  }

private:
  bool is_done() const {
    return uids_.size() == reply_receivers::writers_max
           || records_ == writer_records_max || rows_ > writer_rows_max;
  }

  result<std::vector<message_seq>> replies_from(message_seq first) {
    using keyed::thread_reply_row;
    std::vector<message_seq> res;
    TRY(in_.rows().scan(
      rows_with<thread_reply_row>(of_.row.key, root_).from(first),
      [&](row_values& x) {
        const auto seq = keyed::take_row<thread_reply_row>(x).seq;
        if (seq < end_)
          res.push_back(seq);
        return seq < end_ && ++rows_ <= writer_rows_max;
      }));
    return res;
  }

  result<void> add(message_seq seq, const std::string& sender) {
    if (seq >= end_ || is_done())
      return {};
    ++records_;
    TRY(x, written_reply_at(in_, of_, seq));
    if (x.is_press)
      return skip_run_of(seq);
    if (!x.from_uid.empty() && x.from_uid != sender
        && std::ranges::count(uids_, x.from_uid) == 0)
      uids_.push_back(std::move(x.from_uid));
    return {};
  }

  /// Otherwise the presses of a poll would hide all writers before them.
  result<void> skip_run_of(message_seq press) {
    TRY(run, line_runs{in_, of_.row}.press_run_of(press));
    if (run.card_sender != 0)
      end_ = run.first;
    return {};
  }

  state& in_;
  channel& of_;
  message_seq root_;
  /// The replies from this one on need no further look.
  message_seq end_ = 0;
  std::size_t records_ = 0;
  std::size_t rows_ = 0;
  std::vector<std::string> uids_;
};

result<reply_receivers> receivers_in_thread(state& in, channel& of,
                                            message_seq seq,
                                            const written_reply& reply) {
  TRY(root, thread_root_of(in, of.row.key, seq));
  if (root == seq)
    return reply_receivers{};
  TRY(author, written_reply_at(in, of, root));
  TRY(res, reply.is_press
             ? std::vector<std::string>{}
             : last_writers{in, of, root}.before(seq, reply.from_uid));
  if (!author.from_uid.empty() && std::ranges::count(res, author.from_uid) == 0)
    res.push_back(std::move(author.from_uid));
  return reply_receivers{std::move(res)};
}

} // namespace

result<reply_receivers> view_of(const fetch_reply_receivers& what, state& of) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr || of.mark().feature_level < seventh_feature_level)
    return reply_receivers{};
  auto& in = *found;
  TRY(reply, written_reply_at(of, in, what.seq));
  TRY(card_sender, reply.is_press ? sender_of_pressed_card(of, in, what.seq)
                                  : std::optional<std::string>{});
  if (!card_sender)
    return receivers_in_thread(of, in, what.seq, reply);
  reply_receivers res{.is_quiet = true};
  if (!card_sender->empty())
    res.uids.push_back(*std::move(card_sender));
  return res;
}

} // namespace jindou::storage
