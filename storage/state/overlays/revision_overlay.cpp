#include "storage/state/overlays/revision_overlay.hpp"

#include "messages/raft/feature_level.hpp"
#include "storage/schema/columns.hpp"

#include <algorithm>

namespace jindou::storage {

bool revision_overlay::has_tables() const {
  return mark_.feature_level > first_feature_level;
}

result<std::optional<revision_row>> revision_overlay::find(chan_t chan_no,
                                                           message_seq seq) {
  if (const auto* x = revisions_.find(message_key{chan_no, seq}))
    return *x;
  if (!has_tables())
    return std::optional<revision_row>{};
  return stored_.find(mark_.rep, chan_no, seq);
}

result<std::vector<revision_key>>
revision_overlay::list(const revision_range& x) {
  if (!has_tables())
    return std::vector<revision_key>{};
  auto& changes = revisions_.changes();
  auto first = changes.begin();
  auto last = changes.end();
  if (x.of_one_channel()) {
    first = changes.lower_bound(message_key{x.chan_no, 0});
    last = changes.lower_bound(message_key{x.chan_no + 1, 0});
  }
  // Each change in memory can replace one row of the table.
  auto wider = x;
  wider.limit += static_cast<std::uint64_t>(std::distance(first, last));
  auto res = stored_.list(mark_.rep, wider);
  if (!res)
    return res;
  std::erase_if(*res, [&](const revision_key& key) {
    return changes.contains(message_key{key.chan_no, key.seq});
  });
  for (; first != last; ++first)
    if (const auto& row = first->second.row)
      if (auto key = key_of(first->first.first, *row); x.contains(key))
        res->push_back(key);
  x.arrange(*res);
  return res;
}

void revision_overlay::put(chan_t chan_no, revision_row x) {
  open_bytes_ += x.record.size();
  const message_key key{chan_no, x.seq};
  revisions_.set(key, std::move(x));
}

void revision_overlay::drop(chan_t chan_no, message_seq seq) {
  revisions_.set({chan_no, seq}, std::nullopt);
  drop_requests(chan_no, seq);
}

result<std::optional<edit_request_row>>
revision_overlay::request(chan_t chan_no, message_seq seq,
                          const std::string& id) {
  if (const auto* x = requests_.find(request_key{chan_no, seq, id}))
    return *x;
  if (!has_tables()
      || dropped_requests_.find(message_key{chan_no, seq}) != nullptr)
    return std::optional<edit_request_row>{};
  return stored_.request(mark_.rep, chan_no, seq, id);
}

void revision_overlay::put(chan_t chan_no, const edit_request_row& x) {
  requests_.set({chan_no, x.seq, x.request_id}, x);
}

void revision_overlay::drop_requests(chan_t chan_no, message_seq seq) {
  auto& changes = requests_.changes();
  requests_.forget(changes.lower_bound(request_key{chan_no, seq, ""}),
                   changes.lower_bound(request_key{chan_no, seq + 1, ""}));
  dropped_requests_.set({chan_no, seq}, true);
}

void revision_overlay::seal(state_change& to) {
  auto drop_from = [&](table in, const message_key& key) {
    to.drops.push_back(
      {in, {chan_key(mark_.rep, key.first), number(key.second)}});
  };
  revisions_.seal([&](const message_key& key, const auto& row) {
    to.erases = true; // the replaced row can hold a payload
    if (row)
      to.puts.push_back(put_of(*row, chan_key(mark_.rep, key.first)));
    else
      drop_from(table::revision, key);
  });
  dropped_requests_.seal([&](const message_key& key, const auto&) {
    drop_from(table::edit_request, key);
  });
  requests_.seal([&](const request_key& key, const auto& row) {
    to.puts.push_back(put_of(*row, chan_key(mark_.rep, std::get<0>(key))));
  });
  open_bytes_ = 0;
}

void revision_overlay::done() {
  revisions_.done();
  dropped_requests_.done();
  requests_.done();
}

} // namespace jindou::storage
