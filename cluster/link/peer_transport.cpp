#include "cluster/link/peer_transport.hpp"

#include "cluster/link/frame.hpp"
#include "cluster/link/linked_member.hpp"
#include "cluster/node_name.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster::link {

/// The maximum length of a rejection reason received from a peer. A longer text
/// is truncated.
constexpr std::size_t reason_bytes_max = 400;

peer_transport::peer_transport(transport_options options)
    : options_(std::move(options)) {
  refresh();
}

peer_transport::~peer_transport() = default;

peer_transport::member* peer_transport::find(node_id node) const {
  for (auto& x : members_)
    if (x->state.node == node)
      return x.get();
  return nullptr;
}

// -- connections --------------------------------------------------------------

void peer_transport::dialled(connection on, node_id node) {
  refresh();
  streams_[on] = {.node = node, .dialled = true};
  options_.write(
    on, encode_frame(frame_kind::handshake, encode(handshake_for(node))));
}

void peer_transport::accepted(connection on) {
  streams_[on] = {};
}

void peer_transport::unreachable(node_id node, std::string why) {
  if (auto* x = find(node); x != nullptr && !x->state.up)
    x->shown.why = std::move(why);
}

void peer_transport::received(connection on, const shared_bytes& frame) {
  auto at = streams_.find(on);
  if (at == streams_.end())
    return;
  auto& from = at->second;
  from.silent_ticks = 0;
  auto x = decode_frame(frame);
  if (!x)
    return refuse(on, "a frame is damaged");
  if (x->kind == frame_kind::refuse)
    return rejected(
      on, visible(as_text(x->body.span()).substr(0, reason_bytes_max)));
  if (x->kind == frame_kind::handshake && from.of == nullptr
      && !from.unanswered)
    return on_handshake(on, from, x->body.span());
  if (x->kind == frame_kind::list && from.of != nullptr) {
    const auto list = decode_member_list(x->body.span());
    return list ? learn(list) : refuse(on, "a member list is malformed");
  }
  if (x->kind != frame_kind::records || from.of == nullptr)
    return refuse(on, "a frame is out of turn");
  from.of->shown.bytes_in += frame.size();
  on_records(*from.of, x->body);
}

void peer_transport::refuse(connection on, const std::string& why) {
  options_.write(on, encode_frame(frame_kind::refuse, as_bytes(why)));
  rejected(on, why);
}

void peer_transport::closed(connection on, const std::string& why) {
  end(on, why, notice::kind::failed);
}

void peer_transport::rejected(connection on, const std::string& why) {
  end(on, why, notice::kind::refused);
}

void peer_transport::end(connection on, const std::string& why,
                         notice::kind unless_up) {
  auto ended = streams_.extract(on);
  if (ended.empty())
    return;
  auto node = ended.mapped().node;
  auto* of = ended.mapped().of;
  auto was_up = of != nullptr && std::exchange(of->state.up, false);
  if (of != nullptr)
    of->out.reset();
  unreachable(node, why);
  refused_ += was_up ? 0 : 1;
  options_.note({was_up ? notice::kind::down : unless_up, node, on, why});
  options_.close(on);
  if (was_up)
    notify_receivers(*of);
}

void peer_transport::come_up(member& x) {
  x.state.up = true;
  x.state.epoch = ++epochs_;
  x.state.boot = x.shown.boot = x.last_handshake->boot;
  x.state.replicas.resize(x.last_handshake->groups.size());
  std::ranges::transform(x.last_handshake->groups, x.state.replicas.begin(),
                         &handshake::group::replica);
  x.state.data_uuid = x.last_handshake->data_uuid;
  x.state.level = x.last_handshake->level_max;
  x.shown.why.clear();
  ++x.shown.links;
  options_.note({notice::kind::up, x.state.node, x.on});
  notify_receivers(x);
}

// -- batches ------------------------------------------------------------------

void peer_transport::notify_receivers(member& x) const {
  x.state.open = {};
  if (x.state.up)
    x.state.open = x.out->open();
  for (auto& to : options_.receivers)
    if (to.link)
      to.link(x.state);
}

void peer_transport::on_records(member& from, const shared_bytes& body) {
  auto records = decode_records(body);
  if (!records)
    return refuse(from.on, "a frame is malformed");
  from.out->allow(records->limits);
  if (!from.state.up)
    come_up(from);
  auto batches = from.in.receive(std::move(records->pieces));
  if (!batches)
    return closed(from.on, batches.error());
  for (auto& x : *batches) {
    x.node = from.state.node;
    x.epoch = from.state.epoch;
    auto service = static_cast<std::size_t>(x.service);
    if (service < peer::service_count && options_.receivers[service].take)
      options_.receivers[service].take(std::move(x));
  }
}

void peer_transport::send(std::vector<peer::batch> batches) {
  for (auto& x : batches) {
    auto* to = find(x.node);
    if (to == nullptr || !to->state.up || to->state.epoch != x.epoch)
      continue;
    sent_ = true;
    for (auto& one : x.records)
      to->overrun = to->overrun || !to->out->send({x.service, std::move(one)});
  }
}

void peer_transport::write_records(member& to) const {
  for (auto& x : encode_records(to.in.grant(), to.out->ready(),
                                options_.bounds.frame_bytes_max)) {
    to.shown.bytes_out += x.size();
    options_.write(to.on, std::move(x));
  }
  to.out->ready().clear();
  to.ticks_since_frame = 0;
}

void peer_transport::flush(member& to) {
  if (to.overrun)
    return refuse(to.on, name_of(options_.self)
                           + " has more to send than a link may hold");
  if (to.state.open != to.out->open())
    notify_receivers(to);
  // A frame is sent even without records. It then serves as a heartbeat and
  // carries the current flow control limits.
  if (!to.out->ready().empty() || to.ticks_since_frame > 1 || to.in.grant_due())
    write_records(to);
}

void peer_transport::flush() {
  do {
    // Reset the flag before the services are notified. A service may send more
    // data as soon as it learns that flow control allows it.
    sent_ = false;
    for (auto& x : members_)
      if (x->state.up)
        flush(*x);
  } while (sent_);
}

void peer_transport::tick() {
  refresh();
  std::vector<connection> waiting;
  for (auto at = streams_.begin(); at != streams_.end();) {
    auto& [on, x] = *at++;
    if (x.of != nullptr) {
      x.of->out->tick();
      ++x.of->ticks_since_frame;
    }
    if (++x.silent_ticks > options_.bounds.silence_ticks)
      closed(on, x.of != nullptr ? "it has fallen silent"
                                 : "it has sent no handshake");
    else if (x.unanswered)
      waiting.push_back(on);
  }
  // An answer can close other connections, but none that is waiting.
  for (auto on : waiting)
    answer(on, streams_.at(on));
}

peer::transport_status peer_transport::status() const {
  peer::transport_status res;
  res.refused = refused_;
  res.links.reserve(members_.size());
  for (auto& x : members_) {
    auto& row = res.links.emplace_back(x->shown);
    row.up = x->state.up;
    row.held = x->in.held();
    if (row.up)
      x->out->describe(row);
  }
  return res;
}

} // namespace jindou::cluster::link
