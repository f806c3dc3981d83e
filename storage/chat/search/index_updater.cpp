#include "storage/chat/search/index_updater.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "storage/log.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// A sweep is cheaper than reading more log entries than this.
constexpr std::uint64_t followed_entries_max = 200'000;

constexpr std::size_t purge_steps_at_once = 64;

} // namespace

// -- the identity of the log --------------------------------------------------

/// Returns 0 if the entry cannot be read.
index_task<std::uint32_t> index_updater::crc_of(group_id group,
                                                std::uint64_t index) {
  const auto found = co_await source_.entries(group, index, index);
  if (!found || found->empty())
    co_return 0;
  co_return record::peek(found->front().bytes.span()).crc;
}

void index_updater::drop_group(group_id group) {
  auto& at = file_.progress(group);
  if (at.rep == 0)
    return;
  log().info("[search-group-rebuilding] the replica of group {} was replaced "
             "or is corrupt, so the node indexes its messages again",
             group);
  file_.change(1, [&](std::size_t) {
    tables_.hide_group(group);
    at = {};
  });
}

index_task<bool> index_updater::attach(const log_cursor& end) {
  auto& at = file_.progress(end.group);
  auto same = end.applied != 0 && at.rep == end.rep;
  if (same && !verified_.contains(end.group)) {
    // After a crash, the node may not have applied these entries again yet.
    same = std::max(at.entries, at.messages) <= end.applied;
    if (same) {
      const auto crc = co_await crc_of(end.group, at.entries);
      same = crc == 0 || at.entry_crc == 0 || crc == at.entry_crc;
    } else if (!source_.is_current(end.group)) {
      co_return false;
    }
  }
  if (!same)
    drop_group(end.group);
  if (!same && end.applied != 0) {
    const auto crc = co_await crc_of(end.group, end.applied);
    at = {.rep = end.rep,
          .entries = end.applied,
          .entry_crc = crc,
          .revisions = last_change_of(end.applied)};
  }
  verified_.insert(end.group);
  co_return end.applied != 0;
}

// -- messages -----------------------------------------------------------------

/// Returns false if the source has failed. The remaining messages get no row.
index_task<bool> index_updater::make_rows(std::span<new_row> all) {
  for (auto& x : all) {
    if (is_command_channel(x.channel.id))
      continue;
    auto row = index_row_of(x.message, rules_.keys, rules_.expire_on);
    if (row && !row->stream.empty()) {
      const auto streams
        = co_await source_.streams(x.channel, x.message.seq, row->stream);
      if (!streams)
        co_return false;
      row->text = with_stream_text(row->text, search::stream_text(*streams));
      x.has_open_stream = !search::is_finished(*streams);
    }
    x.row = std::move(row);
  }
  co_return true;
}

void index_updater::put(group_id group, const new_row& x) {
  if (!x.row)
    return;
  tables_.put({group, x.message.body.chan_no, x.message.seq}, x.channel, *x.row,
              x.has_open_stream);
  ++written_;
}

std::uint64_t index_updater::lag(const log_cursor& end) {
  return end.applied
         - std::min(end.applied, file_.progress(end.group).messages);
}

index_task<bool> index_updater::follow_messages(group_id group) {
  auto& at = file_.progress(group);
  auto page = co_await source_.messages(group, at.messages);
  if (!page || page->cursors.front().rep != at.rep)
    co_return false;
  std::vector<new_row> rows;
  rows.reserve(page->messages.size());
  for (const auto& x : page->messages)
    rows.push_back({x.channel, x.stored});
  const auto made = co_await make_rows(rows);
  const auto good = made && page->cursors.front().passed > at.messages;
  file_.change(rows.size(), [&](std::size_t i) { put(group, rows[i]); });
  if (good)
    at.messages = page->cursors.front().passed;
  co_return good && !file_.failure();
}

// -- changes ------------------------------------------------------------------

bool index_updater::has_changes_to(const log_cursor& end) {
  const auto& at = file_.progress(end.group);
  return at.entries >= end.applied && at.sweep_channel == 0
         && at.sweep_stream == 0 && at.revisions >= last_change_of(end.applied);
}

index_task<bool> index_updater::follow_changes(const log_cursor& end) {
  const auto& at = file_.progress(end.group);
  if (file_.failure())
    co_return false;
  if (at.entries < end.applied)
    co_return co_await follow_entries(end);
  if (at.revisions < last_change_of(end.applied))
    co_return co_await follow_revisions(end.group);
  if (at.sweep_channel != 0)
    co_return co_await sweep_channels(end.group);
  co_return co_await sweep_streams(end.group);
}

index_task<bool> index_updater::follow_revisions(group_id group) {
  auto& at = file_.progress(group);
  auto page = co_await source_.revisions(group, at.revisions);
  if (!page)
    co_return false;
  std::vector<new_row> rows;
  rows.reserve(page->changes.size());
  for (const auto& x : page->changes)
    rows.push_back({x.channel, x.message});
  const auto made = co_await make_rows(rows);
  const auto good = made && page->passed > at.revisions;
  file_.change(rows.size(), [&](std::size_t i) {
    const auto& x = rows[i];
    tables_.remove({group, x.message.body.chan_no, x.message.seq});
    // A log page may have replaced the old text already.
    file_.note_removal();
    put(group, x);
  });
  if (good)
    at.revisions = page->passed;
  co_return good;
}

void index_updater::entry_effects::add(group_id group, const raft::entry& x) {
  auto head = record::peek(x.bytes.span());
  if (head.kind != record::kind::command
      || head.op
           == static_cast<std::uint8_t>(command::append_message::declared.code))
    return;
  auto any = command::decode(x.bytes.span());
  if (!any)
    return;
  if (const auto* hide = std::get_if<command::messages_hide>(&*any))
    hidden.push_back(hide->channel);
  if (const auto* erase = std::get_if<command::group_erase>(&*any))
    hidden.insert(hidden.end(),
                  {erase->channel, notes_channel_of(erase->channel)});
  if (const auto* event = std::get_if<command::event_put>(&*any))
    streams.emplace(event->channel, event->client_msg_no);
  if (const auto* ended = std::get_if<command::message_expire>(&*any))
    expired.push_back({group, ended->chan_no, ended->seq});
  // Other messages with the same number lose these streams too.
  if (const auto* gone = std::get_if<command::messages_delete>(&*any))
    for (const auto& message : gone->messages)
      if (!message.streamed.empty())
        streams.emplace(gone->channel, message.streamed);
}

index_task<bool> index_updater::follow_entries(const log_cursor& end) {
  auto& at = file_.progress(end.group);
  jindou::result<std::vector<raft::entry>> all = errc::not_found;
  if (end.applied - at.entries <= followed_entries_max)
    all = co_await source_.entries(end.group, at.entries + 1, end.applied);
  if (!all && all.error() != errc::not_found && all.error() != errc::corrupt)
    co_return false;
  if (!all || all->empty()) {
    const auto crc = co_await crc_of(end.group, end.applied);
    at.entry_crc = crc;
    at.entries = end.applied;
    at.sweep_channel = at.sweep_stream = 1;
    co_return true;
  }
  entry_effects found;
  for (const auto& x : *all)
    found.add(end.group, x);
  file_.change(found.expired.size(),
               [&](std::size_t i) { tables_.remove(found.expired[i]); });
  for (const auto& stream : found.streams)
    if (!co_await refresh_stream(stream.first, stream.second))
      co_return false;
  if (!co_await hide(found.hidden))
    co_return false;
  at.entries = all->back().index;
  at.entry_crc = record::peek(all->back().bytes.span()).crc;
  co_return true;
}

index_task<bool> index_updater::hide(std::span<const channel_key> channels) {
  auto ends = co_await source_.hidden_to(channels);
  if (ends)
    file_.change(channels.size(),
                 [&](std::size_t i) { tables_.hide(channels[i], (*ends)[i]); });
  co_return static_cast<bool>(ends);
}

index_task<bool> index_updater::refresh_stream(const channel_key& channel,
                                               const std::string& number) {
  for (const auto id : tables_.streamed(channel, number)) {
    // Messages of different senders have different streams.
    const auto streams
      = co_await source_.streams(channel, id & UINT32_MAX, number);
    if (!streams)
      co_return false;
    file_.change(1, [&](std::size_t) {
      tables_.put_stream_text(id, search::stream_text(*streams),
                              !search::is_finished(*streams));
    });
  }
  co_return true;
}

index_task<bool> index_updater::sweep_channels(group_id group) {
  auto& next = file_.progress(group).sweep_channel;
  auto some = tables_.channels_from(group, next);
  std::vector<channel_key> channels;
  channels.reserve(some.size());
  for (const auto& x : some)
    channels.push_back(x.channel);
  if (!co_await hide(channels))
    co_return false;
  next = some.empty() ? 0 : some.back().number + 1;
  co_return true;
}

index_task<bool> index_updater::sweep_streams(group_id group) {
  auto& next = file_.progress(group).sweep_stream;
  auto some = tables_.streams_from(group, next);
  for (const auto& x : some)
    if (!co_await refresh_stream(x.channel, x.client_msg_no))
      co_return false;
  next = some.empty() ? 0 : some.back().number + 1;
  co_return true;
}

bool index_updater::purge(std::uint64_t now) {
  auto more = true;
  file_.change(purge_steps_at_once,
               [&](std::size_t) { more = more && tables_.purge(now); });
  return !more;
}

} // namespace jindou::storage
