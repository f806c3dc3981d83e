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

/// Who sent which last message to one channel, as far as the table does not say
/// it yet. A cut takes what is new into the journal; a fold moves what the last
/// cut had into the table, never anything newer.
class sender_notes {
public:
  /// Returns what is known of `uid`, nullptr = the table says it.
  const last_sent* find(std::string_view uid) const {
    auto i = notes_.find(uid);
    return i == notes_.end() ? nullptr : &i->second.last;
  }

  /// The newest message is of `uid`. Returns whether that makes a note more.
  bool sent(std::string_view uid, message_seq seq);

  /// Notes what journal or log say of `uid`, unless more is known. Returns
  /// whether that makes a note more.
  bool found(std::string_view uid, last_sent found);

  /// Calls `f(uid, seq)` for whoever sent since the last cut.
  template <class F>
  void seal(F f) {
    for (auto i : fresh_) {
      auto& x = i->second;
      f(std::string_view{i->first}, x.last.seq);
      x.fresh = false;
      await_fold(x);
    }
    fresh_.clear();
  }

  /// Calls `f(uid, last_sent)` for at most `limit` rows of the next fold step.
  /// Returns false if there are more.
  template <class F>
  bool fold(std::size_t limit, F f) {
    auto i = notes_.upper_bound(folded_to_);
    for (; i != notes_.end(); ++i) {
      auto& x = i->second;
      if (!x.open || x.written)
        continue;
      if (written_.size() == limit)
        return false;
      f(i->first, x.cut);
      x.written = true;
      written_.push_back(i);
      folded_to_ = i->first;
    }
    folded_to_.clear();
    return true;
  }

  /// The step is on disk.
  void folded();

  std::size_t size() const {
    return notes_.size();
  }

  /// Notes that wait for a fold.
  std::size_t open() const {
    return open_;
  }

private:
  struct note {
    last_sent last;
    /// As of the last cut; the table lacks it while the note is `open`.
    last_sent cut = {};
    bool fresh = false;
    bool open = false;
    bool written = false; // by the step on its way
  };

  using map_type = std::map<std::string, note, std::less<>>;

  void await_fold(note& x) {
    x.cut = x.last;
    x.written = false;
    if (!std::exchange(x.open, true))
      ++open_;
  }

  map_type notes_;
  std::vector<map_type::iterator> fresh_;
  std::vector<map_type::iterator> written_;
  std::string folded_to_; // uids are never empty
  std::size_t open_ = 0;
};

} // namespace jindou::storage
