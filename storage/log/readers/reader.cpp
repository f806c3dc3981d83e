#include "storage/log/readers/reader.hpp"

#include "messages/log/commands/command_parts.hpp"
#include "messages/raft/raft_host.hpp"
#include "storage/state/state.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Rows of one read transaction: far below 100 ms, so that no checkpoint waits
/// for a reader.
constexpr std::size_t rows_per_transaction = 256;

} // namespace

reader::reader(connection db)
    : db_(std::move(db)), row_(db_, "SELECT rec FROM log WHERE pos = ?") {
  // nop
}

result<reader> reader::open(const store_options& options) {
  auto db = connection::open({.path = options.dir + "/store.db",
                              .vfs = options.vfs,
                              .read_only = true,
                              .cache_kib = options.reader_cache_kib});
  if (!db)
    return db.error();
  reader res{std::move(*db)};
  if (auto done = res.read_groups(); !done)
    return done.error();
  return res;
}

result<void> reader::read_groups() {
  statement rows{db_, "SELECT rep, grp FROM replica"};
  return rows.each([&] {
    groups_[static_cast<rep_t>(rows.integer(0))]
      = static_cast<group_id>(rows.integer(1));
  });
}

/// Whole, and of the replica that its rep says.
result<bool> reader::sound(byte_span record) {
  auto h = record::read(record);
  if (!h)
    return false;
  auto i = groups_.find(h->rep);
  // A snapshot may have been installed since the groups were read.
  if (i == groups_.end() || i->second != h->group) {
    if (auto done = read_groups(); !done)
      return done.error();
    i = groups_.find(h->rep);
  }
  return i != groups_.end() && i->second == h->group;
}

result<void> reader::read_some(std::span<const position> positions,
                               std::size_t bytes_max, std::size_t bytes_enough,
                               byte_vector& block, std::vector<window>& out) {
  auto tx = transaction::begin(db_, transaction::kind::read);
  if (!tx)
    return tx.error();
  for (auto pos : positions) {
    if (block.size() >= bytes_enough)
      break;
    auto found = row_.bind(pos).step();
    if (!found)
      return found.error();
    out.push_back({block.size(), 0});
    if (!*found)
      continue;
    auto record = row_.blob(0);
    auto good = sound(record);
    auto whole = good && *good;
    auto fits = !whole || block.size() + record.size() <= bytes_max;
    if (whole && fits) {
      block.insert(block.end(), record.begin(), record.end());
      out.back().size = record.size();
    }
    row_.reset();
    if (!good)
      return good.error();
    if (!fits)
      return error{fault::full, 0, 0, "the answer is too large"};
  }
  return tx->commit();
}

result<std::vector<shared_bytes>>
reader::records(std::span<const position> positions, std::size_t bytes_max,
                std::size_t bytes_enough) {
  auto block = std::make_shared<byte_vector>();
  std::vector<window> windows;
  windows.reserve(positions.size());
  while (!positions.empty() && block->size() < bytes_enough) {
    auto some
      = positions.first(std::min(positions.size(), rows_per_transaction));
    if (auto done = read_some(some, bytes_max, bytes_enough, *block, windows);
        !done)
      return done.error();
    positions = positions.subspan(some.size());
  }
  std::vector<shared_bytes> res;
  res.reserve(windows.size());
  for (auto& w : windows)
    res.emplace_back(block, block->data() + w.at, w.size);
  return res;
}

result<raft::entry> reader::entry_at(position pos, group_id group,
                                     raft::log_index index,
                                     damage_list& damage) {
  auto found = row_.bind(pos).step();
  if (!found)
    return found.error();
  auto bytes = *found ? row_.bytes(0) : byte_vector{};
  row_.reset();
  auto h = record::read(bytes);
  if (h && h->group == group && h->index == index)
    return raft::entry{index, h->term, h->kind, shared_bytes{std::move(bytes)}};
  auto what
    = "entry " + std::to_string(index) + " of group " + std::to_string(group);
  damage.add({table::log, number(pos), what});
  return damaged(std::move(what));
}

result<stored_entries> reader::entries(const entry_places& at,
                                       std::size_t bytes, damage_list& damage) {
  auto tx = transaction::begin(db_, transaction::kind::read);
  if (!tx)
    return tx.error();
  stored_entries res{at.term_before, {}};
  if (res.term_before == 0) {
    auto before = entry_at(at.before, at.group, at.first - 1, damage);
    if (!before)
      return before.error();
    res.term_before = before->term;
  }
  std::size_t sum = 0;
  for (auto pos : at.positions) {
    auto x = entry_at(pos, at.group, at.first + res.entries.size(), damage);
    if (!x && (res.entries.empty() || !is_damage(x.error())))
      return x.error();
    if (!x || (sum != 0 && sum + x->bytes.size() > bytes))
      break;
    sum += x->bytes.size();
    res.entries.push_back(*std::move(x));
  }
  if (auto done = tx->commit(); !done)
    return done.error();
  return res;
}

result<bool> reader::is_of(position pos, std::string_view uid) {
  auto found = row_.bind(pos).step();
  if (!found)
    return found.error();
  if (!*found)
    return false;
  auto good = sound(row_.blob(0));
  auto message = good && *good
                   ? command::decode_append(row_.blob(0))
                   : jindou::result<command::append_message>{errc::corrupt};
  auto same = message && message->from_uid == uid;
  row_.reset();
  if (!good)
    return good.error();
  return same;
}

result<std::size_t> reader::last_of(std::span<const position> positions,
                                    std::string_view uid) {
  while (!positions.empty()) {
    auto tx = transaction::begin(db_, transaction::kind::read);
    if (!tx)
      return tx.error();
    auto end
      = positions.size() - std::min(positions.size(), rows_per_transaction);
    for (auto i = positions.size(); i > end; --i) {
      auto same = is_of(positions[i - 1], uid);
      if (!same)
        return same.error();
      if (*same)
        return i;
    }
    if (auto done = tx->commit(); !done)
      return done.error();
    positions = positions.first(end);
  }
  return std::size_t{0};
}

} // namespace jindou::storage
