#include "storage/offline/store_check.hpp"

#include "messages/basics/try.hpp"
#include "storage/snapshots/unused_reps.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <array>
#include <bitset>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

class store_checker {
public:
  explicit store_checker(offline_store& store) : store_(store) {
    // nop
  }

  result<store_census> run() {
    using self = store_checker;
    for (auto step :
         {&self::scan_log, &self::check_blocks, &self::check_channels}) {
      if (const auto done = (this->*step)(); !done)
        TRY(store_.bear("pages", done.error()));
    }
    for (auto pos : unnamed_)
      store_.found("the entry at position " + std::to_string(pos));
    if (auto format = store_.db().number("PRAGMA user_version"))
      census_.format = *format;
    return census_;
  }

private:
  static constexpr position chunk = 4'096;

  result<void> scan_log() {
    TRY(unused, read_unused_reps(store_.db()));
    statement rows{store_.db(), "SELECT pos, rec FROM log"};
    return rows.each([&] {
      auto pos = static_cast<position>(rows.integer(0));
      auto head = record::read(rows.blob(1));
      if (head && store_.replica_of(*head) != nullptr)
        whole_[pos / chunk].set(pos % chunk);
      else if (!head && unnamed_.size() < damaged_rows_max
               && !is_unused_row(unused, pos, rows.blob(1)))
        unnamed_.insert(pos);
    });
  }

  /// Checks the index that maps Raft log indexes to table rows (the position
  /// blocks). A node needs this index to send old entries to a member that is
  /// catching up.
  result<void> check_blocks() {
    for (auto& [group, x] : store_.replicas()) {
      for (auto i = x.mark().keep_from + 1; x.loaded() && i <= x.mark().applied;
           i += position_block::capacity) {
        auto block = x.log_block_of(i);
        if (block)
          continue;
        auto what = "the log of group " + std::to_string(group);
        TRY(store_.bear(what, block.error()));
      }
    }
    return {};
  }

  /// True if the row at `pos` is a valid record of the replica `in`. `scan_log`
  /// stops at a corrupt page, so a row that it has not seen is read directly.
  bool is_whole(replica_store& in, position pos) {
    if (auto i = whole_.find(pos / chunk);
        i != whole_.end() && i->second.test(pos % chunk))
      return true;
    auto rec = in.channels().record_at(pos);
    auto head = rec ? record::read(*rec) : errc::corrupt;
    return head && store_.replica_of(*head) == &in;
  }

  result<void> check_channels() {
    return store_.each_channel([this](replica_store& in, channel& x) {
      ++census_.channels;
      return check_messages(in, x);
    });
  }

  using block_places = std::array<position, position_block::capacity>;

  /// Reads the positions in the block of `seq`. They are 0 if it is corrupt.
  static result<void> read_places(replica_store& in, channel& of,
                                  message_seq seq, block_places& to) {
    auto block = in.channels().block_of(of, seq);
    if (!block && !is_damage(block.error()))
      return block.error();
    to = block ? (*block)->positions() : block_places{};
    return {};
  }

  result<void> check_messages(replica_store& in, channel& x) {
    block_places places{};
    expired_seqs expired{in.rows(), x.row};
    auto first = x.row.hidden_to + message_seq{1};
    TRY(revised, check_revisions(in, x));
    for (auto seq = first; seq <= x.head.last_seq; ++seq) {
      auto i = (seq - 1) % places.size();
      if (i == 0 || seq == first)
        TRY(read_places(in, x, seq, places));
      TRY(gone, expired.contains(seq));
      census_.messages += static_cast<unsigned>(!gone);
      if (!gone && !std::ranges::binary_search(revised, seq))
        check_message(in, x, seq, places[i]);
    }
    return {};
  }

  /// Checks the visible revisions of a channel, and returns their sequence
  /// numbers. The log rows of these messages can be erased.
  result<std::vector<message_seq>> check_revisions(replica_store& in,
                                                   const channel& of) {
    TRY(all, in.rows().revisions({.chan_no = of.row.chan_no,
                                  .first = of.row.hidden_to + message_seq{1}}));
    std::vector<message_seq> res;
    for (const auto& key : all) {
      TRY(row, in.rows().find<revision_row>(key.chan_no, key.seq));
      if (!row || !message_of(*std::move(row)))
        store_.found(words_of(of.row.key, key.seq));
      res.push_back(key.seq);
    }
    return res;
  }

  void check_message(replica_store& in, const channel& of, message_seq seq,
                     position pos) {
    if (is_whole(in, pos))
      return;
    unnamed_.erase(pos);
    store_.found(words_of(of.row.key, seq));
  }

  offline_store& store_;
  std::unordered_map<position, std::bitset<chunk>> whole_;
  // The positions of corrupt rows that have not been matched to a message so
  // far.
  std::set<position> unnamed_;
  store_census census_;
};

} // namespace

result<store_census> check_store(offline_store& store) {
  return store_checker{store}.run();
}

} // namespace jindou::storage
