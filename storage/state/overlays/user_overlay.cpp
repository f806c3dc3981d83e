#include "storage/state/overlays/user_overlay.hpp"

#include "storage/schema/columns.hpp"

#include <algorithm>

namespace jindou::storage {

result<std::optional<user_row>> user_overlay::user(std::string_view uid) {
  if (auto x = users_.find(uid))
    return *x;
  return tables_.user(rep_, uid);
}

void user_overlay::put(const user_row& x) {
  users_.set(x.uid, x);
}

result<void> user_overlay::drop_user(const std::string& uid) {
  auto rows = tables_.devices(rep_, uid);
  if (!rows)
    return rows.error();
  auto& changes = devices_.changes();
  for (auto i = changes.lower_bound(device_key{uid, 0});
       i != changes.end() && i->first.first == uid; ++i)
    devices_.set(i->first, std::nullopt);
  for (const auto& x : *rows)
    devices_.set({uid, x.flag}, std::nullopt);
  users_.set(uid, std::nullopt);
  return {};
}

result<std::optional<device_row>> user_overlay::device(std::string_view uid,
                                                       std::uint8_t flag) {
  if (auto x = devices_.find(device_key{uid, flag}))
    return *x;
  return tables_.device(rep_, uid, flag);
}

void user_overlay::put(const device_row& x) {
  devices_.set({x.uid, x.flag}, x);
}

result<void> user_overlay::add_names(first_names& to) {
  auto& changes = users_.changes();
  auto done = to.add_sorted([&](const auto& from, const auto& visit) {
    for (auto i = changes.lower_bound(from.id); i != changes.end(); ++i)
      if (i->second.row && !visit({0, i->first}))
        break;
    return result<void>{};
  });
  if (!done)
    return done;
  return to.add_sorted([&](const auto& from, const auto& visit) {
    return tables_.scan_users(rep_, from, [&](const channel_key& key) {
      const auto* change = users_.find(key.id);
      return (change != nullptr && !*change) || visit(key);
    });
  });
}

result<std::vector<device_row>> user_overlay::devices(const std::string& uid) {
  auto rows = tables_.devices(rep_, uid);
  if (!rows)
    return rows;
  // Changes in memory override the table.
  auto& changes = devices_.changes();
  for (auto i = changes.lower_bound(device_key{uid, 0});
       i != changes.end() && i->first.first == uid; ++i) {
    std::erase_if(*rows,
                  [&](const auto& x) { return x.flag == i->first.second; });
    if (const auto& row = i->second.row)
      rows->push_back(*row);
  }
  std::ranges::sort(*rows, {}, &device_row::flag);
  return rows;
}

result<std::vector<std::string>> user_overlay::tokens(const std::string& uid) {
  auto rows = devices(uid);
  if (!rows)
    return rows.error();
  std::vector<std::string> res;
  for (auto& x : *rows)
    if (!x.token.empty())
      res.push_back(std::move(x.token));
  return res;
}

result<std::optional<conversation_row>>
user_overlay::conversation(std::string_view uid, const channel_key& channel) {
  conversation_key key{uid, channel.type, channel.id};
  if (auto x = conversations_.find(key))
    return *x;
  return tables_.conversation(rep_, uid, channel);
}

void user_overlay::put(const conversation_row& x) {
  conversations_.set({x.uid, x.channel.type, x.channel.id}, x);
}

/// Lists conversations by merging the rows of the table with the unsaved
/// changes in memory. Each change may delete a row, so the query reads one
/// extra row per change.
result<std::vector<conversation_row>>
user_overlay::conversations(std::string_view uid, std::uint8_t kind,
                            const channel_key& after, std::size_t limit) {
  auto& changes = conversations_.changes();
  conversation_key begin{uid, after.type, after.id};
  auto first = changes.upper_bound(begin);
  auto last = std::find_if(first, changes.end(), [uid](const auto& x) {
    return std::get<0>(x.first) != uid;
  });
  auto most = limit + static_cast<std::size_t>(std::distance(first, last));
  auto rows = tables_.conversations_after(rep_, uid, kind, after, most);
  if (!rows)
    return rows;
  std::vector<conversation_row> res;
  auto stored = rows->begin();
  auto key_of = [](const conversation_row& x) {
    return conversation_key{x.uid, x.channel.type, x.channel.id};
  };
  auto i = first;
  while (res.size() < limit && (i != last || stored != rows->end())) {
    if (i == last || (stored != rows->end() && key_of(*stored) < i->first)) {
      res.push_back(std::move(*stored++));
      continue;
    }
    if (stored != rows->end() && key_of(*stored) == i->first)
      ++stored;
    if (auto& row = (i++)->second.row; row && row->kind == kind)
      res.push_back(*row);
  }
  return res;
}

void user_overlay::drop_conversation(const std::string& uid,
                                     const channel_key& channel) {
  conversations_.set({uid, channel.type, channel.id}, std::nullopt);
}

void user_overlay::seal(state_change& to) {
  users_.seal([&](const std::string& uid, const auto& row) {
    if (row)
      to.puts.push_back(put_of(*row, rep_));
    else
      to.drops.push_back({table::user, {number(rep_), uid}});
  });
  devices_.seal([&](const device_key& key, const auto& row) {
    if (row)
      to.puts.push_back(put_of(*row, rep_));
    else
      to.drops.push_back(
        {table::device, {number(rep_), key.first, number(key.second)}});
  });
  conversations_.seal([&](const conversation_key& key, const auto& row) {
    auto& [uid, type, id] = key;
    if (row)
      to.puts.push_back(put_of(*row, rep_));
    else
      to.drops.push_back(
        {table::conversation, {number(rep_), uid, number(type), id}});
  });
}

void user_overlay::done() {
  users_.done();
  devices_.done();
  conversations_.done();
}

} // namespace jindou::storage
