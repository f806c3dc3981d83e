#pragma once

#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/own_messages.hpp"

#include <cstdint>

namespace jindou::storage {

/// The sequence numbers of one channel that reads may return. A message is
/// readable unless retention has hidden it, it is marked as expired, or its
/// lifetime has ended.
/// Shape: use an object for one step of one request. Sequence numbers must not
/// be above the channel's last one.
/// Errors: those of the tables and of `message_lifetimes`.
class readable_seqs {
public:
  /// If `lifetimes` is null, only the marks say which messages have expired.
  readable_seqs(state& in, channel& of, message_lifetimes* lifetimes)
      : in_(in), of_(of), lifetimes_(lifetimes), expired_(in.rows(), of.row) {
    if (lifetimes != nullptr && !lifetimes->apply_to(of.row))
      lifetimes_ = nullptr;
  }

  /// True if a message can have expired without a mark.
  bool has_lifetimes() const {
    return lifetimes_ != nullptr;
  }

  result<bool> contains(message_seq seq);

  /// Returns the newest readable message up to `seq`. If there is none above
  /// `after`, returns a number that is at most `after`.
  /// Shape: `after >= hidden_to`.
  result<message_seq> newest(message_seq after, message_seq seq);

  /// Returns the oldest readable message from `seq` on. If there is none up to
  /// `last`, returns a number above `last`.
  /// Shape: `seq > hidden_to`.
  result<message_seq> oldest(message_seq seq, message_seq last);

  /// Counts the readable messages above `after` up to `last`. Beyond the newest
  /// `limits::history_rows_max` of them, it considers only the marks.
  /// Shape: `hidden_to <= after <= last`.
  result<message_seq> count(message_seq after, message_seq last);

  /// Counts those among them that are not unread for a reader: those of
  /// `line_runs`, and the reader's `own` messages.
  result<message_seq> count_quiet(message_seq after, message_seq last,
                                  const own_messages& own);

  /// Returns `count` minus `count_quiet`.
  result<message_seq> count_unread(message_seq after, message_seq last,
                                   const own_messages& own = {});

  /// Returns the read position that leaves `n` messages up to `last` unread,
  /// or 0. It is as exact as `count_unread`. `reader` is a `sender_digest`.
  result<message_seq> before_unread(message_seq last, message_seq n,
                                    std::uint64_t reader = 0);

private:
  /// Returns the newest message up to `last` that has not expired, after
  /// skipping `n` of them, or 0.
  result<message_seq> before_newest(message_seq last, message_seq n);

  struct counted {
    message_seq count = 0;
    /// The messages up to this sequence number have not been counted.
    message_seq rest = 0;
  };

  result<message_seq> skip_expired(message_seq seq, bool upwards);
  result<counted> count_by_lifetime(message_seq after, message_seq last,
                                    message_seq most);

  state& in_;
  channel& of_;
  message_lifetimes* lifetimes_;
  expired_seqs expired_;
};

} // namespace jindou::storage
