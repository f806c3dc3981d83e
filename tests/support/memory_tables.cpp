#include "tests/support/memory_tables.hpp"

#include "messages/basics/assert.hpp"

namespace jindou::storage {

namespace {

template <class Map, class Key>
auto look_up(const Map& map, const Key& key) {
  auto i = map.find(key);
  using row = typename Map::mapped_type;
  return i == map.end() ? std::optional<row>{} : std::optional<row>{i->second};
}

} // namespace

memory_tables::memory_tables(const cut_row& mark, duplicate_window limits)
    : state(mark, limits, 0) {
  places_[0].resize(mark.applied);
}

void memory_tables::keep(position pos, byte_vector record) {
  records_[pos] = std::move(record);
}

// -- channels -----------------------------------------------------------------

result<channel*> memory_tables::find(std::uint8_t type, std::string_view id) {
  auto i = numbers_.find(channel_key{type, std::string{id}});
  return i == numbers_.end() ? nullptr : &channels_[i->second - 1];
}

result<channel*> memory_tables::find(chan_t chan_no) {
  if (chan_no == 0 || chan_no > channels_.size())
    return nullptr;
  return &channels_[chan_no - 1];
}

channel* memory_tables::make(const channel_key& key, std::uint64_t time) {
  auto chan_no = mark_.next_chan++;
  JINDOU_ASSERT(chan_no == channels_.size() + 1);
  auto& res = channels_.emplace_back();
  res.row.chan_no = chan_no;
  res.row.key = key;
  res.row.created = res.row.updated = time;
  numbers_.emplace(key, chan_no);
  return &res;
}

void memory_tables::touch(channel&) {
  // nop: the row itself was changed
}

void memory_tables::append(channel& x, position pos, std::uint16_t hint,
                           std::string_view sender) {
  auto& head = x.head;
  head.open.push(pos, hint);
  ++head.last_seq;
  if (head.open.full())
    head.open.clear();
  places_[x.row.chan_no].push_back({pos, hint});
  senders_[{x.row.chan_no, std::string{sender}}] = head.last_seq;
}

result<last_sent> memory_tables::last_of(channel& x, std::string_view uid) {
  auto seq = look_up(senders_, std::pair{x.row.chan_no, std::string{uid}});
  return last_sent{seq.value_or(0), true};
}

void memory_tables::drop_sender(channel& x, std::string_view uid) {
  senders_.erase({x.row.chan_no, std::string{uid}});
}

result<position> memory_tables::locate(channel& x, message_seq seq) {
  if (seq <= x.row.removed_to)
    return position{0};
  return places_[x.row.chan_no].at(seq - 1).pos;
}

void memory_tables::note_entry(raft::log_index index, position pos,
                               std::uint16_t hint) {
  auto& places = places_[0];
  places.push_back({pos, hint});
  JINDOU_ASSERT(places.size() == index);
}

result<byte_vector> memory_tables::record_at(position pos) {
  return look_up(records_, pos).value_or(byte_vector{});
}

const std::vector<memory_tables::place>& memory_tables::places(chan_t chan_no) {
  return places_[chan_no];
}

} // namespace jindou::storage
