#include "storage/offline/store_export.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// The export progress of one channel. The log mixes the messages of all
/// channels, so the export keeps one cursor per channel in memory. Cursors are
/// small: a million of them fit in memory, but the full data of a million
/// channels would not.
struct channel_cursor {
  channel_cursor() = default;

  explicit channel_cursor(const channel& x)
      : id(x.row.key.id),
        given(x.row.hidden_to),
        last(static_cast<std::uint32_t>(x.head.last_seq)) {
    // nop
  }

  std::string id;
  /// The position of the channel's first visible message. Its rows before this
  /// position are hidden by retention. 0 if the position is unknown.
  position first_at = 1;
  std::uint32_t given = 0;
  std::uint32_t last = 0;
  /// The messages after `given` (the last exported sequence number) and up to
  /// this sequence number are known to be neither expired nor revised.
  std::uint32_t kept_to = 0;
};

/// Exports messages by scanning the log in file order. Messages that the scan
/// misses are looked up in the channel's index. So a corrupt page or index
/// block loses only the messages that it holds.
class message_exporter {
public:
  message_exporter(offline_store& store, const export_fun& to)
      : store_(store), to_(to) {
    // nop
  }

  result<void> run() {
    TRY(store_.each_channel(
      [this](replica_store& in, channel& x) { return add_cursor(in, x); }));
    TRY(follow_log());
    return read_rest();
  }

  /// Exports the channel's messages up to the sequence number `last` that have
  /// not been exported yet.
  result<void> read_up_to(replica_store& in, channel& x, channel_cursor& at,
                          message_seq last) const {
    expired_seqs expired{in.rows(), x.row};
    while (at.given < last) {
      auto gone = expired.contains(++at.given);
      if (!gone) {
        // Skip the rest of the channel, so that the error is reported only
        // once.
        at.given = at.last;
        return gone.error();
      }
      if (!*gone)
        TRY(read_one(in, x, at));
    }
    find_kept(in, x, at);
    return {};
  }

private:
  static constexpr position log_end = UINT64_MAX;

  /// Advances `kept_to`. After an error, it stays where it is, so the messages
  /// after it are read one by one, which reports the error.
  static void find_kept(replica_store& in, channel& x, channel_cursor& at) {
    at.kept_to = std::max(at.kept_to, at.given);
    auto revised = in.rows().revisions({.chan_no = x.row.chan_no,
                                        .first = at.kept_to + message_seq{1},
                                        .limit = 1});
    if (!revised)
      return;
    auto last = revised->empty()
                  ? at.last
                  : static_cast<std::uint32_t>(revised->front().seq - 1);
    if (x.row.expired == 0)
      at.kept_to = last;
    expired_seqs expired{in.rows(), x.row};
    for (; at.kept_to < last; ++at.kept_to)
      if (auto gone = expired.contains(at.kept_to + 1); !gone || *gone)
        break;
  }

  struct group {
    /// The export cursors, indexed by channel number.
    std::vector<channel_cursor> cursors;
    /// The number of the log index block that is cached in `block`. Such a
    /// block locates 64 consecutive Raft log entries.
    std::optional<std::uint64_t> block_no;
    position_block block;
  };

  result<void> add_cursor(replica_store& in, channel& x) {
    auto& all = groups_[in.group()].cursors;
    all.resize(in.mark().next_chan);
    auto& at = all[x.row.chan_no] = channel_cursor{x};
    if (x.row.expired == 0)
      find_kept(in, x, at);
    if (at.given == 0 || at.given >= at.last)
      return {};
    auto first = in.channels().locate(x, at.given + message_seq{1});
    at.first_at = first ? *first : 0;
    return {};
  }

  result<void> follow_log() {
    statement rows{store_.db(), "SELECT pos, rec FROM log"};
    auto done = rows.each([&] {
      return on_row(static_cast<position>(rows.integer(0)), rows.blob(1));
    });
    return done ? done : store_.bear("pages", done.error());
  }

  result<void> read_rest() {
    for (auto& [id, in] : store_.replicas()) {
      auto& all = groups_[id].cursors;
      for (chan_t no = 1; no < all.size(); ++no)
        TRY(catch_up(in, no, all[no], log_end));
    }
    return {};
  }

  /// Returns the sequence number of the channel's last message that is stored
  /// at or before the row `pos`, according to the channel's index. Messages in
  /// a corrupt part of that index count only if a later message counts.
  /// Otherwise they are left to the log scan, which can still identify them
  /// through the index of the Raft log.
  static message_seq last_up_to(replica_store& in, channel& x,
                                const channel_cursor& at, position pos) {
    message_seq res = at.given;
    for (auto seq = res + 1; seq <= at.last; ++seq) {
      auto place = in.channels().locate(x, seq);
      if (place && *place > pos)
        break;
      res = place && *place != 0 ? seq : res;
    }
    return res;
  }

  /// Exports the channel's remaining messages that are stored at or before
  /// `pos`.
  result<void> catch_up(replica_store& of, chan_t no, channel_cursor& at,
                        position pos) const {
    if (at.given >= at.last)
      return {};
    return store_.visit(of, no, [&](replica_store& in, channel& x) {
      return read_up_to(in, x, at,
                        pos == log_end ? at.last : last_up_to(in, x, at, pos));
    });
  }

  result<void> read_one(replica_store& in, channel& x,
                        const channel_cursor& at) const {
    TRY(revised, in.rows().find<revision_row>(x.row.chan_no, at.given));
    if (revised)
      return give_revised(x, at, *std::move(revised));
    auto pos = in.channels().locate(x, at.given);
    auto rec = pos ? in.channels().record_at(*pos) : pos.error();
    if (!rec && rec.error().what != fault::corrupt)
      return rec.error();
    auto head = rec ? record::read(*rec) : errc::corrupt;
    auto body = head ? command::decode_append(*rec) : errc::corrupt;
    if (body)
      return give(at, *rec, *body);
    store_.found(words_of(x.row.key, at.given));
    return {};
  }

  result<void> give_revised(const channel& of, const channel_cursor& at,
                            revision_row row) const {
    const auto x = message_of(std::move(row));
    if (x && (x->body.flags & command::append_flags::expired) != 0)
      return {};
    if (x)
      return to_({at.id, at.given, x->record.span(), x->version, x->updated});
    store_.found(words_of(of.row.key, at.given));
    return {};
  }

  result<void> give(const channel_cursor& at, byte_span rec,
                    const command::append_message& body) const {
    auto gone = (body.flags & command::append_flags::expired) != 0;
    return gone ? result<void>{} : to_({at.id, at.given, rec});
  }

  /// True if the log entry `index` appears to hold the message with the
  /// sequence number `seq`. The check uses the shortened sequence number (hint)
  /// that the index of the Raft log stores for each entry. That index block is
  /// usually cached, whereas the channel's own index would have to be read from
  /// disk.
  static bool hints_at(replica_store& in, group& of, raft::log_index index,
                       message_seq seq) {
    auto no = (index - 1) / position_block::capacity;
    if (std::exchange(of.block_no, no) != no) {
      auto block = in.log_block_of(index);
      of.block = block ? *std::move(block) : position_block{};
    }
    auto i = static_cast<unsigned>((index - 1) % position_block::capacity);
    return i < of.block.size() && of.block.hint(i) == log_hint(seq);
  }

  static chan_t chan_no_of(replica_store& in,
                           const command::append_message& x) {
    if (x.chan_no != 0)
      return x.chan_no;
    auto found = in.channels().find(x.channel_type, x.channel_id);
    return found && *found != nullptr ? (*found)->row.chan_no : 0;
  }

  result<void> on_row(position pos, byte_span rec) {
    auto head = record::read(rec);
    auto in = head ? store_.replica_of(*head) : nullptr;
    auto body = command::decode_append(rec);
    if (in == nullptr || !body)
      return {};
    auto& of = groups_[in->group()];
    auto no = chan_no_of(*in, *body);
    if (no >= of.cursors.size())
      return {};
    auto& at = of.cursors[no];
    if (pos < at.first_at || at.given >= at.last)
      return {};
    // The log's index stores sequence numbers only modulo 65,535, so they are
    // ambiguous after a gap of unknown length. Then use the channel's index.
    if (at.first_at == 0 || at.given >= at.kept_to
        || !hints_at(*in, of, head->index, at.given + 1))
      return catch_up(*in, no, at, pos);
    ++at.given;
    return give(at, rec, *body);
  }

  offline_store& store_;
  const export_fun& to_;
  std::unordered_map<group_id, group> groups_;
};

} // namespace

result<void> export_all(offline_store& store, const export_fun& to) {
  return message_exporter{store, to}.run();
}

result<void> export_channel(offline_store& store, const channel_key& key,
                            const export_fun& to) {
  for (auto& [group, in] : store.replicas()) {
    TRY(x, in.channels().find(key.type, key.id));
    if (x == nullptr)
      continue;
    channel_cursor at{*x};
    return message_exporter{store, to}.read_up_to(in, *x, at, at.last);
  }
  return error{fault::not_found, 0, 0,
               "no channel " + std::to_string(key.type) + '/' + key.id};
}

} // namespace jindou::storage
