#pragma once

#include "messages/basics/ids.hpp"
#include "storage/state/formats/rows.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::storage {

/// The note of a sender whose row is deleted. No search has this result. In the
/// journal, it is a sender with the sequence number 0.
constexpr last_sent dropped_sender{0, false};

/// Remembers the sequence number of each sender's last message in one channel,
/// until it is written to the table `sender`. Such an item in memory is called
/// a note. A state checkpoint appends new notes to the journal, a compact list
/// of recent changes. Journal compaction later writes them to the table, with
/// the values of the last state checkpoint and never with newer ones.
class sender_notes {
public:
  /// Returns the last message of `uid`, or null if the caller must read it from
  /// the table.
  const last_sent* find(std::string_view uid) const {
    auto i = notes_.find(uid);
    return i == notes_.end() ? nullptr : &i->second.last;
  }

  /// Records that `uid` sent the channel's newest message, or with a `seq` of
  /// 0 that its row is deleted. Returns true if this object had no item for
  /// `uid` before.
  bool sent(std::string_view uid, message_seq seq);

  /// Records the last message of `uid` as found in the journal or the log,
  /// unless a newer or more precise value is already known. Returns true if
  /// this object had no item for `uid` before.
  bool found(std::string_view uid, last_sent found);

  /// Calls `f(uid, seq)` for each user who has sent a message since the last
  /// state checkpoint.
  template <class F>
  void seal(F f) {
    for (auto i : fresh_) {
      auto& x = i->second;
      f(std::string_view{i->first}, x.last.seq);
      x.fresh = false;
      await_compaction(x);
    }
    fresh_.clear();
  }

  /// Selects the senders that the next step of journal compaction writes to the
  /// table `sender`. Calls `f(uid, last_sent)` for at most `limit` of them.
  /// Returns false if more remain.
  template <class F>
  bool compact(std::size_t limit, F f) {
    auto i = notes_.upper_bound(compacted_to_);
    for (; i != notes_.end(); ++i) {
      auto& x = i->second;
      if (!x.open || x.written)
        continue;
      if (written_.size() == limit)
        return false;
      f(i->first, x.checkpointed);
      x.written = true;
      written_.push_back(i);
      compacted_to_ = i->first;
    }
    compacted_to_.clear();
    return true;
  }

  /// Must be called when a step of journal compaction is durable. Frees the
  /// memory for the senders whose last message is now in the table `sender`.
  void compacted();

  std::size_t size() const {
    return notes_.size();
  }

  /// Returns the number of senders whose last message journal compaction still
  /// has to write to the table `sender`.
  std::size_t open() const {
    return open_;
  }

private:
  struct note {
    last_sent last;
    /// The sender's last message as of the last state checkpoint. While `open`
    /// is true, the table `sender` does not have this value yet.
    last_sent checkpointed = {};
    bool fresh = false;
    bool open = false;
    // True while a step of journal compaction is writing this sender's row.
    bool written = false;
  };

  using map_type = std::map<std::string, note, std::less<>>;

  void await_compaction(note& x) {
    x.checkpointed = x.last;
    x.written = false;
    if (!std::exchange(x.open, true))
      ++open_;
  }

  map_type notes_;
  std::vector<map_type::iterator> fresh_;
  std::vector<map_type::iterator> written_;
  // The last uid that the running compaction has written. An empty string means
  // the start, because uids are never empty.
  std::string compacted_to_;
  std::size_t open_ = 0;
};

} // namespace jindou::storage
