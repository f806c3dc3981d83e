#include "storage/state/overlays/message_overlay.hpp"

#include "storage/schema/columns.hpp"

#include <algorithm>

namespace jindou::storage {

result<std::vector<stream_state>>
message_overlay::streams(chan_t chan_no, const std::string& client_msg_no) {
  auto all = tables_.streams(chan_key(rep_, chan_no), client_msg_no);
  if (!all)
    return all;
  if (dropped_.find(std::pair{chan_no, std::string{}}) != nullptr
      || dropped_.find(std::pair{chan_no, client_msg_no}) != nullptr)
    all->clear();
  auto& changes = streams_.changes();
  for (auto i = changes.lower_bound(stream_key{chan_no, client_msg_no, ""});
       i != changes.end() && std::get<0>(i->first) == chan_no
       && std::get<1>(i->first) == client_msg_no;
       ++i) {
    const stream_state& newer = *i->second.row;
    auto at = std::ranges::lower_bound(*all, newer.key, {}, &stream_state::key);
    if (at != all->end() && at->key == newer.key)
      *at = newer;
    else
      all->insert(at, newer);
  }
  return all;
}

void message_overlay::put_stream(chan_t chan_no, const stream_row& x) {
  streams_.set({chan_no, x.client_msg_no, x.key}, x);
}

void message_overlay::drop_streams(chan_t chan_no,
                                   const std::string& client_msg_no) {
  auto& changes = streams_.changes();
  auto end = client_msg_no.empty()
               ? stream_key{chan_no + 1, "", ""}
               : stream_key{chan_no, client_msg_no + '\0', ""};
  streams_.forget(changes.lower_bound(stream_key{chan_no, client_msg_no, ""}),
                  changes.lower_bound(end));
  dropped_.set({chan_no, client_msg_no}, true);
}

result<message_seq> message_overlay::imported_seq(chan_t chan_no,
                                                  message_id id) {
  if (auto x = imported_.find(std::pair{chan_no, id}))
    return x->value_or(moved_row{}).seq;
  auto row = tables_.moved(chan_key(rep_, chan_no), id);
  if (!row)
    return row.error();
  return row->value_or(moved_row{}).seq;
}

void message_overlay::put_moved(chan_t chan_no, const moved_row& x) {
  imported_.set({chan_no, x.id}, x);
}

void message_overlay::drop_moved(chan_t chan_no, message_id id) {
  imported_.set({chan_no, id}, std::nullopt);
}

result<byte_vector> message_overlay::expired_node(chan_t chan_no,
                                                  std::uint32_t no) {
  auto key = ix_key(rep_, chan_no, no);
  if (const auto* x = expired_.find(key))
    return **x;
  return tables_.expired_node(key);
}

void message_overlay::put_expired_node(chan_t chan_no, std::uint32_t no,
                                       byte_vector x) {
  expired_.set(ix_key(rep_, chan_no, no), std::move(x));
}

void message_overlay::seal(state_change& to) {
  auto put = [&](const auto& key, const auto& row) {
    to.puts.push_back(put_of(*row, chan_key(rep_, std::get<0>(key))));
  };
  dropped_.seal([&](const auto& key, const auto&) {
    to.erases = true;
    to.drops.push_back({table::msg_event, {chan_key(rep_, key.first)}});
    if (!key.second.empty())
      to.drops.back().key.emplace_back(key.second);
  });
  streams_.seal(put);
  imported_.seal([&](const auto& key, const auto& row) {
    if (row)
      put(key, row);
    else
      to.drops.push_back(
        {table::moved, {chan_key(rep_, key.first), column_value(key.second)}});
  });
  expired_.seal([&](std::int64_t key, const auto& bytes) {
    if (bytes->empty())
      to.drops.push_back({table::expired, {key}});
    else
      to.puts.push_back({table::expired, {key, *bytes}});
  });
}

void message_overlay::done() {
  dropped_.done();
  streams_.done();
  imported_.done();
  expired_.done();
}

} // namespace jindou::storage
