#include "cluster/member/peer_stream.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// Messages for a peer are packed into one record until it reaches this size.
/// The peer can then process that record while the next one is still in
/// transit.
constexpr std::size_t stream_record_bytes = 64 << 10;

} // namespace

bool peer_stream::update(const peer::link_state& state) {
  auto lost = state.epoch != link_.epoch || state.up != link_.up;
  if (lost)
    *this = peer_stream{unread_max_};
  link_ = state;
  return lost;
}

bool peer_stream::open(peer::lane lane) const {
  auto i = static_cast<std::size_t>(lane);
  const auto& x = lanes_[i];
  return link_.up && link_.open[i]
         && x.sent + x.open.size() - x.confirmed < unread_max_;
}

void peer_stream::send(group_id group, const raft::message& x) {
  // Appends without entries use the same ordered stream (lane) as other
  // appends. The peer would reject one that overtook earlier appends.
  auto appends = x.kind == raft::message::what::append;
  encode(group, x,
         buffer_of(appends ? peer::lane::append : peer::lane::control));
}

void peer_stream::send(group_id group, std::span<const byte_span> proposals,
                       forwarded_deadline deadline) {
  auto& out = buffer_of(peer::lane::request);
  encode(deadline, out);
  encode(group, proposals, out);
}

void peer_stream::send(heartbeat& x) {
  x.appends_read = at(peer::lane::append).read;
  x.requests_read = at(peer::lane::request).read;
  unreported_ = 0;
  byte_vector bytes;
  encode(x, bytes);
  send(raft_record::heartbeat, peer::lane::control, std::move(bytes));
}

void peer_stream::send(raft_record kind, peer::lane lane, byte_vector body) {
  close(peer::lane::control);
  records_.push_back(
    {static_cast<std::uint8_t>(kind), lane, shared_bytes{std::move(body)}});
}

byte_vector& peer_stream::buffer_of(peer::lane lane) {
  auto& x = at(lane);
  if (x.open.size() >= stream_record_bytes)
    close(lane);
  x.open.reserve(std::min(x.last_size, stream_record_bytes));
  return x.open;
}

void peer_stream::close(peer::lane lane) {
  auto& x = at(lane);
  if (x.open.empty())
    return;
  x.last_size = x.open.size();
  x.sent += x.open.size();
  auto kind = lane != peer::lane::request ? raft_record::messages
                                          : raft_record::timed_proposals;
  records_.push_back({static_cast<std::uint8_t>(kind), lane,
                      shared_bytes{std::exchange(x.open, {})}});
}

void peer_stream::seal(std::vector<peer::batch>& out) {
  close(peer::lane::control);
  close(peer::lane::append);
  close(peer::lane::request);
  auto records = std::exchange(records_, {});
  if (link_.up && !records.empty())
    out.push_back(
      {link_.node, link_.epoch, peer::service::raft, std::move(records)});
}

void peer_stream::read(const peer::record& x) {
  if (x.lane != peer::lane::append && x.lane != peer::lane::request)
    return;
  at(x.lane).read += x.body.size();
  unreported_ += x.body.size();
}

void peer_stream::confirmed(const heartbeat& x) {
  auto& appends = at(peer::lane::append);
  auto& requests = at(peer::lane::request);
  appends.confirmed = std::min(x.appends_read, appends.sent);
  requests.confirmed = std::min(x.requests_read, requests.sent);
}

} // namespace jindou::cluster
