#include "storage/offline/store_export.hpp"

#include "storage/start/damage_list.hpp"

#include <algorithm>
#include <map>
#include <vector>

namespace jindou::storage {

namespace {

/// Follows the log, and reads by position whatever that has passed over: so a
/// damaged page or block costs no message but its own.
class message_exporter {
public:
  message_exporter(offline_store& store, const export_fun& to)
      : store_(store), to_(to) {
    // nop
  }

  result<void> follow_log() {
    statement rows{store_.db(), "SELECT pos, rec FROM log"};
    auto done = rows.each([&] {
      return on_row(static_cast<position>(rows.integer(0)), rows.blob(1));
    });
    return done ? done : store_.bear("pages", done.error());
  }

  /// Gives the messages up to `last` that were not given yet.
  result<void> read_up_to(replica_store& in, channel& x, message_seq last) {
    for (auto& seq = given(in, x); seq < last;) {
      auto pos = in.channels().locate(x, ++seq);
      auto rec = pos ? in.channels().record_at(*pos) : pos.error();
      if (!rec && rec.error().what != fault::corrupt)
        return rec.error();
      auto head = rec ? record::read(*rec) : errc::corrupt;
      auto body = head ? command::decode_append(*rec) : errc::corrupt;
      if (!body)
        store_.found(words_of(x.row.key, seq));
      else if (auto done = give({x.row.key, seq, head->time, *body}); !done)
        return done;
    }
    return {};
  }

private:
  std::uint32_t& given(replica_store& in, const channel& x) {
    auto& all = given_[in.group()];
    all.resize(std::max<std::size_t>(all.size(), x.row.chan_no + 1));
    return all[x.row.chan_no] = std::max(all[x.row.chan_no], x.row.hidden_to);
  }

  result<void> give(const exported_message& x) const {
    auto gone = (x.body.flags & command::append_flags::expired) != 0;
    return gone ? result<void>{} : to_(x);
  }

  /// Says whether the log's own block names `seq` for an entry. That one is at
  /// hand, while the block of the channel would have to be read.
  static bool hints_at(replica_store& in, raft::log_index index,
                       message_seq seq) {
    auto block = in.log_block_of(index);
    auto i = static_cast<unsigned>((index - 1) % position_block::capacity);
    return block && i < block->size() && block->hint(i) == log_hint(seq);
  }

  /// Returns the seq of the message at `pos`; 0 for a repeat or a hidden one.
  message_seq seq_of(replica_store& in, channel& x, raft::log_index index,
                     position pos) {
    auto seq = given(in, x) + message_seq{1};
    // Hints repeat, so a hidden message may have that of the first one shown.
    if (seq > x.row.hidden_to + message_seq{1} && hints_at(in, index, seq))
      return seq;
    for (; seq <= x.head.last_seq; ++seq)
      if (auto at = in.channels().locate(x, seq); at && *at >= pos)
        return *at == pos ? seq : 0;
    return 0;
  }

  result<void> on_row(position pos, byte_span rec) {
    auto head = record::read(rec);
    auto in = head ? store_.replica_of(*head) : nullptr;
    auto body = command::decode_append(rec);
    if (in == nullptr || !body)
      return {};
    auto x = body->chan_no != 0
               ? in->channels().find(body->chan_no)
               : in->channels().find(body->channel_type, body->channel_id);
    auto seq = x && *x != nullptr ? seq_of(*in, **x, head->index, pos) : 0;
    if (seq == 0)
      return {};
    if (auto done = read_up_to(*in, **x, seq - 1); !done)
      return done;
    ++given(*in, **x);
    return give({(*x)->row.key, seq, head->time, *body});
  }

  offline_store& store_;
  const export_fun& to_;
  std::map<group_id, std::vector<std::uint32_t>> given_; // seqs, by channel
};

} // namespace

result<void> export_all(offline_store& store, const export_fun& to) {
  message_exporter all{store, to};
  if (auto done = all.follow_log(); !done)
    return done;
  return store.each_channel([&](replica_store& in, channel& x) {
    return all.read_up_to(in, x, x.head.last_seq);
  });
}

result<void> export_channel(offline_store& store, const channel_key& key,
                            const export_fun& to) {
  for (auto& [group, in] : store.replicas()) {
    auto x = in.channels().find(key.type, key.id);
    if (!x)
      return x.error();
    if (*x != nullptr)
      return message_exporter{store, to}.read_up_to(in, **x,
                                                    (*x)->head.last_seq);
  }
  return error{fault::not_found, 0, 0,
               "no channel " + std::to_string(key.type) + '/' + key.id};
}

} // namespace jindou::storage
