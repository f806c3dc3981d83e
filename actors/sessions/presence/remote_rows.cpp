#include "actors/sessions/presence/remote_rows.hpp"

#include "messages/basics/mutant.hpp"

#include <iterator>
#include <utility>

namespace jindou::actors {

void remote_rows::link_up(node_id node, std::uint64_t boot) {
  auto& x = sources_[node];
  x.linked = true;
  x.away_until_ms = INT64_MAX;
  JINDOU_MUTANT_POINT("rows-of-old-boot-kept", x.boot = boot);
  if (std::exchange(x.boot, boot) != boot) {
    ++x.list;
    end_older_lists(x);
  }
}

void remote_rows::link_down(node_id node, std::int64_t now_ms) {
  auto& x = sources_[node];
  if (std::exchange(x.linked, false))
    x.away_until_ms = now_ms + away_ms_max;
}

void remote_rows::begin_list(node_id node) {
  ++sources_[node].list;
}

void remote_rows::end_list(node_id node) {
  JINDOU_MUTANT_POINT("rows-of-old-link-kept", return);
  end_older_lists(sources_[node]);
}

bool remote_rows::add(std::string_view uid, online_device x,
                      std::string device_id) {
  session_key key{uid, x.connection};
  if (rows_.size() >= rows_max_ && !rows_.contains(key))
    return false;
  rows_[std::move(key)]
    = {sources_[x.node()].list, x.flag, x.level, std::move(device_id)};
  return true;
}

void remote_rows::remove(std::string_view uid, connection_id connection) {
  if (auto i = rows_.find(session_key_view{uid, connection}); i != rows_.end())
    rows_.erase(i);
}

void remote_rows::sweep(std::int64_t now_ms, std::size_t rows) {
  for (auto& [node, x] : sources_) {
    if (now_ms < x.away_until_ms)
      continue;
    x.away_until_ms = INT64_MAX;
    ++x.list;
    end_older_lists(x);
  }
  if (swept_to_.second == 0 && !std::exchange(has_dead_, false))
    return;
  auto i = rows_.lower_bound(swept_to_);
  for (; i != rows_.end() && rows > 0; --rows)
    i = is_dead(*i) ? rows_.erase(i) : std::next(i);
  swept_to_ = i == rows_.end() ? session_key{} : i->first;
}

void remote_rows::append_devices(std::string_view uid,
                                 std::vector<online_device>& out) const {
  for (auto i = rows_.lower_bound(session_key_view{uid, 0});
       i != rows_.end() && i->first.first == uid; ++i)
    if (counts(*i))
      out.push_back(device_of(*i));
}

void remote_rows::append_sessions(std::string_view uid,
                                  std::vector<online_session>& out) const {
  for (auto i = rows_.lower_bound(session_key_view{uid, 0});
       i != rows_.end() && i->first.first == uid; ++i)
    if (counts(*i))
      out.push_back({i->first.first, device_of(*i), i->second.device_id});
}

std::vector<online_session> remote_rows::page(const online_session& after,
                                              std::size_t limit) const {
  std::vector<online_session> res;
  session_key_view from{after.uid, after.device.connection};
  for (auto i = rows_.upper_bound(from); i != rows_.end() && res.size() < limit;
       ++i)
    if (counts(*i))
      res.push_back({i->first.first, device_of(*i)});
  return res;
}

online_device remote_rows::device_of(const entry& x) {
  return {x.first.second, x.second.flag, x.second.level};
}

bool remote_rows::is_dead(const entry& x) const {
  return x.second.list < sources_.at(device_of(x).node()).oldest;
}

bool remote_rows::counts(const entry& x) const {
  return sources_.at(device_of(x).node()).linked && !is_dead(x);
}

void remote_rows::end_older_lists(source& x) {
  x.oldest = x.list;
  has_dead_ = true;
}

} // namespace jindou::actors
