#include "storage/state/reads/log_paging.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/observer_row.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/threads/thread_reads.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::storage {

namespace {

/// Limits the scan for one page of messages, because the applier cannot apply
/// entries during the scan. Counts position blocks, which are index rows that
/// locate 64 log entries each.
constexpr std::size_t page_blocks_max = 256;

/// A page takes edited messages of one group until they have this size.
constexpr std::size_t revised_bytes_enough = 512 << 10;

/// The index of the log stores a message's sequence number shortened to 16 bits
/// (see `log_hint`). The short values repeat after this many sequence numbers.
constexpr message_seq seqs_per_hint = 65'535;
static_assert(log_hint(1) == log_hint(1 + seqs_per_hint));

/// The index up to which a page has the announcements of a group, once it has
/// looked for them.
using announced_to = std::optional<record::log_index>;

/// Adds the next announcements after `at`, unless `last` is known.
result<void> add_announcements(state& of, const log_cursor& at,
                               log_page_request& x, announced_to& last) {
  // One entry has fewer rows, so the page always makes progress.
  constexpr auto most = keyed::observer_row::observers_max + 1;
  if (last || !x.with_announcements
      || of.mark().feature_level < eighth_feature_level)
    return {};
  x.drop_announcements_after(at); // A blocked step can have added them.
  TRY(rows, of.rows().list(rows_with<keyed::announcement_row>().from(
                             at.passed + 1, std::string_view{}),
                           most));
  last = rows.size() == most ? rows.back().position - 1 : at.applied;
  for (auto& one : rows)
    x.page.announcements.push_back(
      {at.group, one.position, std::move(one.what)});
  return {};
}

bool can_pass_more(const log_cursor& at, const log_page_request& x,
                   const announced_to& last) {
  return x.rows.size() < x.messages_max
         && at.passed < last.value_or(at.applied);
}

/// Collects the locations of the next messages in the log for the page request
/// `x`, and advances the cursor `at` past them. Stops when the page is full or
/// at the end of one position block (an index row that locates 64 log entries).
/// A message makes no announcement, so only other entries cost that scan.
result<void> pass_block(replica_store& of, log_cursor& at, log_page_request& x,
                        announced_to& last) {
  auto i = static_cast<unsigned>(at.passed % position_block::capacity);
  auto block = of.log_block_of(at.passed + 1);
  if (!block) {
    if (!is_damage(block.error()))
      return block.error();
    TRY(add_announcements(of, at, x, last));
    at.passed += position_block::capacity - i;
    ++x.page.damaged;
    return {};
  }
  for (; i < block->size() && can_pass_more(at, x, last); ++i) {
    if (block->hint(i) != 0)
      x.rows.push_back({at.group, at.passed + 1, block->at(i), block->hint(i)});
    else
      TRY(add_announcements(of, at, x, last));
    ++at.passed;
  }
  return {};
}

result<void> pass_group(replica_store& of, log_cursor& at, log_page_request& x,
                        std::size_t& blocks) {
  if (!x.value_name.empty()) {
    TRY(kept, control_value(of.rows(), x.value_name));
    at.value = kept.value_or("");
  }
  at.applied = of.mark().applied;
  at.rep = of.mark().rep;
  announced_to last;
  while (at.wanted && at.passed < at.applied) {
    if (!can_pass_more(at, x, last) || ++blocks > page_blocks_max) {
      x.page.more = true;
      break;
    }
    TRY(pass_block(of, at, x, last));
  }
  return {};
}

/// Returns the full sequence number of the message in the log row `x`. Only a
/// 16-bit short form of that number is known, so several messages of the
/// channel can match. The right one is the newest match that is not stored
/// after this row.
result<message_seq> seq_of_row(state& of, channel& in,
                               const log_page_request::row& x) {
  auto seq = in.head.last_seq - (in.head.last_seq - x.seq_hint) % seqs_per_hint;
  for (; seq >= in.head.first_seq + seqs_per_hint; seq -= seqs_per_hint) {
    TRY(pos, of.channels().locate(in, seq));
    if (pos <= x.pos)
      break;
  }
  return seq;
}

bool is_wanted(const command::append_message& x, const log_page_request& by) {
  return by.with_imported || (x.flags & command::append_flags::imported) == 0;
}

/// Adds a message of the channel `in`, unless the request leaves it out.
result<void> add_to_page(state& of, channel& in, logged_message x,
                         log_page_request& to) {
  if (x.stored.deleted && x.stored.seq <= in.row.hidden_to)
    return {};
  TRY(kept, to.only_kept && !x.stored.deleted
              ? readable_seqs{of, in, nullptr}.contains(x.stored.seq)
              : true);
  if (!kept)
    return {};
  TRY(verdict, verdict_on(of, in, x.stored.seq, x.stored.body));
  x.verdict = verdict;
  to.page.messages.push_back(std::move(x));
  return {};
}

result<void> name_row(state& of, const log_page_request::row& x,
                      log_page_request& request) {
  auto& to = request.page;
  auto body = command::decode_append(x.record.span());
  if (!body || record::peek(x.record.span()).index != x.index) {
    ++to.damaged;
    return {};
  }
  if (!is_wanted(*body, request))
    return {};
  TRY(in, body->chan_no != 0
            ? of.channels().find(body->chan_no)
            : of.channels().find(body->channel_type, body->channel_id));
  if (in == nullptr || in->head.last_seq < x.seq_hint) {
    ++to.damaged;
    return {};
  }
  TRY(seq, seq_of_row(of, *in, x));
  body->chan_no = in->row.chan_no;
  auto time = record::peek(x.record.span()).time;
  return add_to_page(
    of, *in, {x.group, x.index, in->row.key, {x.record, *body, seq, time}},
    request);
}

/// Adds the revision of a message in place of its log row, which can be erased
/// already. Returns the size of what it has added.
result<std::size_t> name_revised(state& of, const revision_key& key,
                                 group_id group, log_page_request& to) {
  if (key.deleted && !to.with_deleted)
    return std::size_t{0};
  TRY(row, of.rows().find<revision_row>(key.chan_no, key.seq));
  TRY(in, of.channels().find(key.chan_no));
  auto x = row && in != nullptr ? message_of(*std::move(row)) : std::nullopt;
  to.page.damaged += x ? 0U : 1U;
  if (!x || !is_wanted(x->body, to))
    return std::size_t{0};
  x->body.chan_no = key.chan_no;
  TRY(add_to_page(of, *in, {group, key.entry, in->row.key, *x}, to));
  return x->record.size();
}

/// Adds the messages of one group's rows, which begin at `next`. It stops early
/// if the page is full, because an edit can make a message much larger.
result<void> name_group(state& of, log_page_request& x, std::size_t& next) {
  auto group = x.rows[next].group;
  auto end = next;
  while (end < x.rows.size() && x.rows[end].group == group)
    ++end;
  TRY(revised, of.rows().revisions({.by = revision_range::order::entry,
                                    .first = x.rows[next].index,
                                    .last = x.rows[end - 1].index}));
  auto& at = *std::ranges::find(x.page.cursors, group, &log_cursor::group);
  for (std::size_t bytes = 0; next < end && bytes < revised_bytes_enough;
       ++next) {
    const auto& row = x.rows[next];
    auto key
      = std::ranges::lower_bound(revised, row.index, {}, &revision_key::entry);
    if (key != revised.end() && key->entry == row.index) {
      TRY(size, name_revised(of, *key, group, x));
      bytes += size;
    } else {
      TRY(name_row(of, row, x));
    }
    at.had_messages = true;
  }
  if (next < end) {
    x.page.more = true;
    x.keep_rows(next);
  }
  return {};
}

} // namespace

void locate_page(served_replicas& replicas, log_page_request& x,
                 paging_place& at) {
  for (; at.next < x.page.cursors.size(); ++at.next) {
    auto& cursor = x.page.cursors[at.next];
    replicas.try_read(data_owner::group(cursor.group), [&](replica_store& of) {
      return pass_group(of, cursor, x, at.blocks);
    });
    if (replicas.is_blocked())
      return;
    x.drop_announcements_after(cursor);
  }
  if (x.rows.size() < x.messages_min)
    x.keep_rows(0);
}

void name_page(served_replicas& replicas, log_page_request& x,
               paging_place& at) {
  const auto name = [&](state& of) { return name_group(of, x, at.next); };
  while (at.next < x.rows.size() && !replicas.is_blocked())
    if (!replicas.read(data_owner::group(x.rows[at.next].group), name)
        && !replicas.is_blocked())
      x.keep_rows(at.next);
}

} // namespace jindou::storage
