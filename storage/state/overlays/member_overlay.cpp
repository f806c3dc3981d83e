#include "storage/state/overlays/member_overlay.hpp"

#include "storage/schema/columns.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Rows of one look at a list: a read transaction stays short.
constexpr std::size_t page_rows = 10'000;

} // namespace

result<bool> member_overlay::has(chan_t chan_no, command::list list,
                                 std::string_view uid) {
  if (auto x = changes_.find(member_key{chan_no, list, std::string{uid}}))
    return x->has_value();
  if (cleared_.find(list_key{chan_no, list}) != nullptr)
    return false;
  return tables_.has_member(chan_key(rep_, chan_no), list, uid);
}

void member_overlay::add(chan_t chan_no, command::list list,
                         const std::string& uid, std::uint64_t since) {
  changes_.set({chan_no, list, uid}, since);
}

void member_overlay::remove(chan_t chan_no, command::list list,
                            const std::string& uid) {
  changes_.set({chan_no, list, uid}, std::nullopt);
}

void member_overlay::clear(chan_t chan_no, command::list list) {
  auto& all = changes_.changes();
  auto first = all.lower_bound(member_key{chan_no, list, std::string{}});
  auto last = first;
  while (last != all.end() && std::get<0>(last->first) == chan_no
         && std::get<1>(last->first) == list)
    ++last;
  changes_.forget(first, last);
  cleared_.set({chan_no, list}, true);
}

result<std::vector<std::string>> member_overlay::list(chan_t chan_no,
                                                      command::list list) {
  std::vector<std::string> res;
  for (auto more = true; more;) {
    auto after = res.empty() ? std::string{} : res.back(); // no uid is empty
    auto next = members(chan_no, list, after, page_rows);
    if (!next)
      return next.error();
    more = next->size() == page_rows;
    for (auto& x : *next)
      res.push_back(std::move(x.uid));
  }
  return res;
}

result<std::vector<list_member>> member_overlay::members(chan_t chan_no,
                                                         command::list list,
                                                         std::string_view after,
                                                         std::size_t limit) {
  std::vector<list_member> res;
  if (limit == 0)
    return res;
  std::string from{after};
  auto more = cleared_.find(list_key{chan_no, list}) == nullptr;
  do {
    std::vector<list_member> rows;
    if (more) {
      auto read
        = tables_.members_after(chan_key(rep_, chan_no), list, from, limit);
      if (!read)
        return read;
      rows = std::move(*read);
      more = rows.size() == limit;
    }
    merge({chan_no, list, from}, rows, more, res);
    if (more)
      from = rows.back().uid;
  } while (more && res.size() < limit);
  res.resize(std::min(res.size(), limit));
  return res;
}

/// Adds rows behind `from`, less what has changed since, and what is new: up to
/// the last row if the table has `more`.
void member_overlay::merge(const member_key& from,
                           const std::vector<list_member>& rows, bool more,
                           std::vector<list_member>& to) {
  auto& changes = changes_.changes();
  auto i = changes.upper_bound(from);
  auto uid = [&i]() -> const std::string& { return std::get<2>(i->first); };
  auto here = [&] {
    return i != changes.end() && std::get<0>(i->first) == std::get<0>(from)
           && std::get<1>(i->first) == std::get<1>(from)
           && (!more || uid() <= rows.back().uid);
  };
  auto take_change = [&] {
    if (auto& since = i->second.row)
      to.push_back({uid(), *since});
    ++i;
  };
  for (const auto& row : rows) {
    while (here() && uid() < row.uid)
      take_change();
    if (here() && uid() == row.uid)
      take_change();
    else
      to.push_back(row);
  }
  while (here())
    take_change();
}

void member_overlay::seal(state_change& to) {
  auto code = [](command::list x) { return static_cast<std::int64_t>(x); };
  cleared_.seal([&](const list_key& key, const auto&) {
    to.drops.push_back(
      {table::member, {chan_key(rep_, key.first), code(key.second)}});
  });
  changes_.seal([&](const member_key& key, const auto& since) {
    auto& [chan_no, list, uid] = key;
    auto chan = chan_key(rep_, chan_no);
    if (since)
      to.puts.push_back(put_of(member_row{{uid, *since}}, chan, list));
    else
      to.drops.push_back({table::member, {chan, code(list), uid}});
  });
}

void member_overlay::done() {
  changes_.done();
  cleared_.done();
}

} // namespace jindou::storage
