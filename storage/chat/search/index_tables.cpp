#include "storage/chat/search/index_tables.hpp"

#include <utility>

namespace jindou::storage {

namespace {

/// One step of a purge deletes rows until they have this size.
constexpr std::size_t purged_bytes_enough = 256 << 10;

/// The size of a row without its text.
constexpr std::size_t index_row_bytes = 40;

} // namespace

std::int64_t index_tables::number_of(const message_place& at) {
  std::int64_t res = 0;
  file_.each(by_number_.bind(at.group, at.chan_no),
             [&] { res = by_number_.integer(0); });
  return res;
}

std::int64_t index_tables::number_of(const channel_key& channel) {
  std::int64_t res = 0;
  file_.each(by_name_.bind(as_bytes(channel.id), channel.type),
             [&] { res = by_name_.integer(0); });
  return res;
}

void index_tables::put(const message_place& at, const channel_key& channel,
                       const index_row& x, bool open) {
  auto no = number_of(at);
  if (no == 0) {
    file_.run(put_channel_.bind(at.group, at.chan_no, channel.type,
                                as_bytes(channel.id)));
    no = number_of(at);
  }
  auto id = index_id(no, at.seq);
  file_.run(put_message_.bind(id, x.time, x.expires, x.sender, x.topic, x.type,
                              as_bytes(x.text)));
  if (!x.stream.empty())
    file_.run(put_stream_.bind(id, at.group, as_bytes(x.stream), open));
  auto same_page = std::exchange(last_channel_, no) == no && x.stream.empty();
  file_.note_changed(index_row_bytes + x.text.size()
                     + (same_page ? 0 : index_file::page_bytes));
}

/// Deletes the first rows of a range, and the channel if it has no rows left.
void index_tables::remove_rows(std::int64_t first, std::int64_t last) {
  std::size_t bytes = 0;
  std::int64_t end = 0;
  file_.each(sizes_.bind(first, last), [&] {
    if (bytes >= purged_bytes_enough)
      return;
    end = sizes_.integer(0);
    bytes += index_row_bytes + static_cast<std::size_t>(sizes_.integer(1));
  });
  auto no = first >> 32;
  if (end == 0)
    return;
  file_.run(drop_messages_.bind(first, end));
  file_.run(drop_streams_.bind(first, end));
  file_.run(drop_channel_.bind(no, index_id(no, 0), index_id(no, UINT32_MAX)));
  file_.note_changed(bytes + 2 * index_file::page_bytes);
  file_.note_removal();
}

void index_tables::remove(const message_place& at) {
  if (auto no = number_of(at); no != 0)
    remove_rows(index_id(no, at.seq), index_id(no, at.seq));
}

void index_tables::hide(const channel_key& channel, message_seq to) {
  if (auto no = to == 0 ? 0 : number_of(channel); no != 0) {
    file_.run(hide_.bind(no, to, index_id(no, 0)));
    file_.note_changed(index_row_bytes);
  }
}

void index_tables::hide_group(group_id group) {
  auto all = sql("UPDATE channel SET grp = 0, name = x'', hidden_to = ? "
                 "WHERE grp = ?");
  file_.run(all.bind(UINT32_MAX, group));
}

void index_tables::purge_channel(std::int64_t channel, message_seq to) {
  auto first = index_id(channel, 0);
  auto last = index_id(channel, to);
  remove_rows(first, last);
  auto done = true;
  file_.each(sizes_.bind(first, last), [&] { done = false; });
  if (done)
    file_.run(unhide_.bind(channel));
}

bool index_tables::purge(std::uint64_t now) {
  std::int64_t no = 0;
  message_seq to = 0;
  file_.each(hidden_, [&] {
    no = hidden_.integer(0);
    to = static_cast<message_seq>(hidden_.integer(1));
  });
  if (no != 0) {
    purge_channel(no, to);
    return true;
  }
  std::int64_t id = 0;
  file_.each(expired_.bind(now), [&] { id = expired_.integer(0); });
  if (id != 0)
    remove_rows(id, id);
  return id != 0;
}

std::vector<std::int64_t>
index_tables::streamed(const channel_key& channel,
                       std::string_view client_msg_no) {
  std::vector<std::int64_t> res;
  auto no = number_of(channel);
  file_.each(streamed_.bind(as_bytes(client_msg_no), index_id(no, 0),
                            index_id(no, UINT32_MAX)),
             [&] { res.push_back(streamed_.integer(0)); });
  return res;
}

void index_tables::put_stream_text(std::int64_t id, std::string_view text,
                                   bool open) {
  std::string old;
  file_.each(text_.bind(id), [&] { old = as_text(text_.blob(0)); });
  file_.run(put_open_.bind(open, id));
  auto fresh = with_stream_text(old, text);
  if (fresh == old)
    return;
  file_.run(put_text_.bind(as_bytes(fresh), id));
  file_.note_changed(old.size() + fresh.size() + 2 * index_file::page_bytes);
  if (with_stream_text(old, {}) != old)
    file_.note_removal();
}

std::vector<swept_item> index_tables::list(statement& query) {
  std::vector<swept_item> res;
  file_.each(query, [&] {
    res.push_back({query.integer(0),
                   {static_cast<std::uint8_t>(query.integer(1)),
                    std::string{as_text(query.blob(2))}},
                   std::string{as_text(query.blob(3))}});
  });
  return res;
}

std::vector<swept_item> index_tables::channels_from(group_id group,
                                                    std::int64_t first) {
  auto query = sql("SELECT chan_no, type, name, x'' FROM channel WHERE grp = ? "
                   "AND chan_no >= ? ORDER BY chan_no LIMIT 128");
  return list(query.bind(group, first));
}

std::vector<swept_item> index_tables::streams_from(group_id group,
                                                   std::int64_t first) {
  auto query = sql("SELECT id, type, c.name, s.name FROM stream s CROSS JOIN "
                   "channel c ON no = id >> 32 WHERE open AND s.grp = ? "
                   "AND id >= ? ORDER BY id LIMIT 64");
  return list(query.bind(group, first));
}

} // namespace jindou::storage
