#include "cluster/member/snapshots/snapshot_sender.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// A transfer ends if the peer requests nothing for this long (2 minutes).
constexpr unsigned transfer_idle_ticks_max = 2'400;

void respond_with_chunk(peer_node& to, const chunk_response& x) {
  to.stream.send(raft_record::chunk_response, peer::lane::bulk, encode(x));
}

} // namespace

template <class Test>
void snapshot_sender::close_if(Test ends) {
  std::erase_if(transfers_, [&](const transfer& x) {
    if (!ends(x))
      return false;
    roster_.replicas.out().snapshots.emplace_back(snapshot_close{x.id});
    return true;
  });
}

bool snapshot_sender::can_serve(group_id group) const {
  const auto* x = roster_.replicas.find(group);
  return x != nullptr && !x->quarantined && !x->frozen;
}

void snapshot_sender::on_request(peer_node& from, const chunk_request& x) {
  auto of_group = [&](const transfer& y) {
    return y.node == from.node && y.last.group == x.group;
  };
  close_if([&](const transfer& y) {
    return of_group(y) && (y.last.transfer == x.transfer) == (x.bytes == 0);
  });
  if (x.bytes == 0)
    return;
  auto at = std::ranges::find_if(transfers_, of_group);
  if (!roster_.list || !roster_.admits(from) || !can_serve(x.group))
    return respond_with_chunk(from, {x, errc::unavailable});
  if (at == transfers_.end() && x.cursor != 0)
    return respond_with_chunk(from, {x, errc::not_found});
  if (at == transfers_.end()) {
    // A peer that has restarted never ends its earlier transfers.
    auto open = std::ranges::count(transfers_, from.node, &transfer::node);
    close_if([&](const transfer& y) {
      return y.node == from.node
             && std::cmp_greater_equal(open--, snapshots_at_once_max);
    });
    at = transfers_.insert(transfers_.end(), {++last_id_, from.node, x});
  }
  at->idle_ticks = 0;
  if (std::exchange(at->reading, true))
    return; // The response to the earlier request is still to come.
  at->last = x;
  roster_.replicas.out().snapshots.emplace_back(
    snapshot_read{at->id, x.group, x.cursor, x.bytes});
}

void snapshot_sender::on_read(std::uint64_t id,
                              const result<snapshot_chunk>& got) {
  auto x = std::ranges::find(transfers_, id, &transfer::id);
  if (x == transfers_.end())
    return;
  x->reading = false;
  auto* to = roster_.peer_of(x->node);
  if (to != nullptr && got && can_serve(x->last.group)) {
    auto term = roster_.replicas.find(x->last.group)->core.term();
    respond_with_chunk(*to, {x->last, errc::none, term, *got});
    roster_.total.snapshot_bytes_sent += got->bytes.size();
    return;
  }
  if (to != nullptr)
    respond_with_chunk(*to, {x->last, got ? errc::unavailable : got.error()});
  close_if([id](const transfer& y) { return y.id == id; });
}

void snapshot_sender::tick() {
  for (auto& x : transfers_)
    x.idle_ticks += x.reading ? 0 : 1;
  close_if([this](const transfer& x) {
    return !x.reading
           && (x.idle_ticks > transfer_idle_ticks_max
               || !can_serve(x.last.group));
  });
}

void snapshot_sender::close(group_id group) {
  close_if([group](const transfer& x) { return x.last.group == group; });
}

} // namespace jindou::cluster
