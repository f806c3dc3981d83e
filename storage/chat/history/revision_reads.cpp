#include "storage/chat/history/revision_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/history/change_author_row.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// The applier applies nothing while it reads revisions. These limits keep one
/// page of changes at about 2 ms.
constexpr std::size_t revision_page_rows_max = 256;
constexpr std::size_t revision_page_bytes_enough = 1 << 20;

/// Adds the revision of the `i`th message of a page of history.
result<void> add_revision(state& in, const channel& of, std::size_t i,
                          read_rows& to) {
  TRY(row, in.rows().find<revision_row>(of.row.chan_no, to.seqs[i]));
  to.positions[i] = 0;
  auto x = row ? message_of(*std::move(row)) : std::nullopt;
  if (x) {
    to.revised_bytes += x->record.size();
    to.revised.push_back(*std::move(x));
  }
  return {};
}

/// True for the tombstone of a message that had expired before its deletion.
result<bool> is_of_expired(state& in, const revision_key& key) {
  if (key.change != 0)
    return false;
  TRY(row, in.rows().find<revision_row>(key.chan_no, key.seq));
  const auto x = row ? message_of(*std::move(row)) : std::nullopt;
  return x && (x->body.flags & command::append_flags::expired) != 0;
}

/// Adds at least `range.limit` tombstones, if the range has so many. Those of
/// expired messages are not shown, so they must not use up that limit.
result<void> add_shown_tombstones(state& in, revision_range range,
                                  std::vector<message_seq>& to) {
  const auto wanted = to.size() + range.limit;
  while (to.size() < wanted && range.first <= range.last) {
    TRY(all, in.rows().revisions(range));
    for (const auto& key : all) {
      TRY(has_expired, is_of_expired(in, key));
      if (!has_expired)
        to.push_back(key.seq);
    }
    if (all.size() < range.limit)
      break;
    if (range.descending)
      range.last = all.back().seq - 1;
    else
      range.first = all.back().seq + 1;
    range.limit = revision_page_rows_max;
  }
  return {};
}

/// Returns the size of the message, or 0 if it is left out.
result<std::size_t> add_change(state& in, const revision_key& key,
                               revision_page& to) {
  TRY(of, in.channels().find(key.chan_no));
  if (of == nullptr)
    return damaged("revision of an unknown channel");
  if (key.seq <= of->row.hidden_to && !key.deleted)
    return std::size_t{0};
  TRY(row, in.rows().find<revision_row>(key.chan_no, key.seq));
  auto x = row ? message_of(*std::move(row)) : std::nullopt;
  if (!x)
    return std::size_t{0};
  x->body.chan_no = key.chan_no;
  to.changes.push_back({key.change, of->row.key, *std::move(x)});
  return to.changes.back().message.record.size();
}

result<void> add_authors(state& in, revision_page& to) {
  using keyed::change_author_row;
  if (in.mark().feature_level < ninth_feature_level)
    return {};
  for (auto& x : to.changes) {
    TRY(all,
        in.rows().list(rows_with<change_author_row>(x.channel, x.message.seq)));
    x.by = keyed::author_of_change(x.message, all);
  }
  return {};
}

result<void> add_changes(state& of, revision_range range, revision_page& res) {
  auto wanted = range.limit++; // one more shows whether the page is the last
  TRY(all, of.rows().revisions(range));
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i == wanted || bytes >= revision_page_bytes_enough) {
      res.passed = all[i - 1].change;
      break;
    }
    TRY(size, add_change(of, all[i], res));
    bytes += size;
  }
  return {};
}

} // namespace

result<byte_vector> facts_record(state& in, channel& of, message_seq seq) {
  TRY(at, in.channels().locate(of, seq));
  auto rec = in.channels().record_at(at);
  if (!rec || !rec->empty())
    return rec;
  TRY(row, in.rows().find<revision_row>(of.row.chan_no, seq));
  return row ? std::move(row->record) : byte_vector{};
}

result<std::optional<byte_vector>> current_record(state& in, channel& of,
                                                  message_seq seq) {
  using maybe_record = std::optional<byte_vector>;
  if (seq <= of.row.hidden_to || seq < of.head.first_seq)
    return maybe_record{};
  TRY(revised, in.rows().find<revision_row>(of.row.chan_no, seq));
  if (revised)
    return maybe_record{std::move(revised->record)};
  TRY(expired, expired_seqs{in.rows(), of.row}.contains(seq));
  if (expired)
    return maybe_record{};
  TRY(rec, facts_record(in, of, seq));
  return maybe_record{std::move(rec)};
}

result<void> add_tombstones(state& in, const channel& of,
                            const history_range& x,
                            std::vector<message_seq>& seqs) {
  // The page has the same limits as without tombstones, so it has no gap.
  auto begin = std::max(of.head.first_seq, message_seq{of.row.hidden_to} + 1);
  auto first = std::max(x.first, begin);
  auto last
    = x.last == 0 ? of.head.last_seq : std::min(x.last, of.head.last_seq);
  if (last < first)
    return {};
  auto size = std::min<std::size_t>(
    {x.limit, limits::history_rows_max, last - first + 1});
  auto newest = x.which == history_range::order::newest;
  revision_range range{.chan_no = of.row.chan_no,
                       .first = std::clamp(oldest_of(x), begin, first),
                       .last = last,
                       .limit = size,
                       .descending = newest,
                       .only_deleted = true};
  // Tombstones beyond a full page cannot be part of it.
  if (!seqs.empty() && seqs.size() == size && newest)
    range.first = std::max(range.first, seqs.front());
  else if (!seqs.empty() && seqs.size() == size)
    range.last = seqs.back();
  TRY(add_shown_tombstones(in, range, seqs));
  std::ranges::sort(seqs);
  if (auto extra = std::ssize(seqs) - static_cast<std::ptrdiff_t>(size);
      extra > 0 && newest)
    seqs.erase(seqs.begin(), seqs.begin() + extra);
  seqs.resize(std::min(seqs.size(), size));
  return {};
}

/// Asks for each run of consecutive sequence numbers separately, because any
/// number of tombstones can lie between two runs.
result<void> add_revisions(state& in, const channel& of, read_rows& to) {
  const auto& seqs = to.seqs;
  for (std::size_t begin = 0, end = 0; begin < seqs.size(); begin = end) {
    for (++end; end < seqs.size() && seqs[end] == seqs[end - 1] + 1;)
      ++end;
    TRY(all, in.rows().revisions({.chan_no = of.row.chan_no,
                                  .first = seqs[begin],
                                  .last = seqs[end - 1]}));
    for (const auto& key : all) {
      // The reader rejects such a page, so the rest need not be loaded.
      if (to.revised_bytes > limits::history_bytes_max)
        return {};
      TRY(add_revision(in, of, begin + key.seq - seqs[begin], to));
    }
  }
  return {};
}

result<message_seq> last_own_message(state& in, const channel& of,
                                     const search_own& x) {
  TRY(all, in.rows().revisions({.chan_no = of.row.chan_no,
                                .first = std::max(x.first, x.found + 1),
                                .last = x.first + x.positions.size() - 1,
                                .descending = true}));
  for (const auto& key : all) {
    TRY(row, in.rows().find<revision_row>(key.chan_no, key.seq));
    auto found = row ? message_of(*std::move(row)) : std::nullopt;
    if (found && found->body.from_uid == x.request->range.own_of)
      return key.seq;
  }
  return x.found;
}

result<revision_page> view_of(const fetch_revisions& what, state& of) {
  revision_page res;
  res.latest = res.passed = last_change_of(of.mark().applied);
  revision_range range{.by = revision_range::order::change,
                       .first = what.after + 1,
                       .limit = std::min(what.limit, revision_page_rows_max)};
  if (!what.channel.id.empty()) {
    TRY(found, of.channels().find(what.channel.type, what.channel.id));
    if (found == nullptr)
      return res;
    range.by = revision_range::order::change_in_channel;
    range.chan_no = found->row.chan_no;
    res.hidden_to = found->row.hidden_to;
  }
  if (what.after >= res.latest || range.limit == 0)
    return res;
  TRY(add_changes(of, range, res));
  if (what.channel.id.empty())
    TRY(add_authors(of, res));
  return res;
}

} // namespace jindou::storage
