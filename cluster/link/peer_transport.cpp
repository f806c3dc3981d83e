#include "cluster/link/peer_transport.hpp"

#include "cluster/link/frame.hpp"
#include "cluster/link/inbound.hpp"
#include "cluster/link/outbound.hpp"
#include "messages/basics/visible_text.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::cluster::link {

/// The maximum length of a rejection reason received from a peer. A longer text
/// is truncated.
constexpr std::size_t reason_bytes_max = 400;

/// The state of another member. It is kept across reconnections.
struct peer_transport::member {
  member(node_id node, const transport_options& options)
      : in(options.bounds, options.wake) {
    state.node = shown.node = node;
  }

  /// The link state that was last reported to the services.
  peer::link_state state;
  peer::link_status shown;
  /// The last handshake that was accepted from this member.
  std::optional<handshake> last_handshake;
  inbound in;
  /// The fields from here on are valid only from an accepted handshake until
  /// its connection closes.
  std::optional<outbound> out;
  connection on = 0;
  std::uint32_t ticks_since_frame = 0;
  bool overrun = false;
};

peer_transport::peer_transport(transport_options options)
    : options_(std::move(options)) {
  for (auto node : options_.members)
    if (node != options_.self)
      members_.push_back(std::make_unique<member>(node, options_));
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
    return closed(on,
                  visible(as_text(x->body.span()).substr(0, reason_bytes_max)));
  if (x->kind == frame_kind::handshake && from.of == nullptr)
    return on_handshake(on, from, x->body.span());
  if (x->kind != frame_kind::records || from.of == nullptr)
    return refuse(on, "a frame is out of turn");
  from.of->shown.bytes_in += frame.size();
  on_records(*from.of, x->body);
}

void peer_transport::refuse(connection on, const std::string& why) {
  options_.write(on, encode_frame(frame_kind::refuse, as_bytes(why)));
  closed(on, why);
}

void peer_transport::closed(connection on, const std::string& why) {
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
  options_.note(
    {was_up ? notice::kind::down : notice::kind::refused, node, on, why});
  options_.close(on);
  if (was_up)
    notify_receivers(*of);
}

// -- the handshake ------------------------------------------------------------

handshake peer_transport::handshake_for(node_id node) const {
  auto x = options_.make_handshake(node);
  x.node = options_.self;
  x.to = node;
  x.members = options_.members;
  return x;
}

void peer_transport::on_handshake(connection on, stream& from, byte_span body) {
  auto other = decode_handshake(body);
  if (!other)
    return refuse(on, "a greeting is malformed");
  auto node = from.node = from.dialled ? from.node : other->node;
  auto own = handshake_for(node);
  // Reply with a handshake even if the peer will be rejected. The node that
  // created the cluster needs the reply to detect that it runs on an old copy
  // of its data directory.
  if (!from.dialled)
    options_.write(on, encode_frame(frame_kind::handshake, encode(own)));
  auto* of = find(node);
  auto why = objection(own, *other);
  if (of == nullptr)
    return refuse(on, why.empty() ? name_of(node) + " is no member" : why);
  if (why.empty() && of->last_handshake)
    why
      = objection_to_successor(own, *of->last_handshake, *other, of->state.up);
  if (why.empty())
    return accept(on, *of, *std::move(other));
  refuse(on, why);
  if (is_rolled_back(own, *other))
    options_.note({notice::kind::rolled_back, node, on, why});
}

/// Accepts the handshake of a member. The first data frame confirms this to the
/// peer, and tells the peer how many bytes it may send.
void peer_transport::accept(connection on, member& x, handshake other) {
  if (x.out)
    closed(x.on, "it has dialled anew");
  options_.on_peer_accepted(other);
  streams_[on].of = &x;
  x.last_handshake = std::move(other);
  x.on = on;
  x.overrun = false;
  x.in.restart();
  x.out.emplace(options_.bounds);
  write_records(x);
}

void peer_transport::come_up(member& x) {
  x.state.up = true;
  x.state.epoch = ++epochs_;
  x.state.boot = x.shown.boot = x.last_handshake->boot;
  x.state.replicas.resize(x.last_handshake->groups.size());
  std::ranges::transform(x.last_handshake->groups, x.state.replicas.begin(),
                         &handshake::group::replica);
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
  for (auto at = streams_.begin(); at != streams_.end();) {
    auto& [on, x] = *at++;
    if (x.of != nullptr) {
      x.of->out->tick();
      ++x.of->ticks_since_frame;
    }
    if (++x.silent_ticks > options_.bounds.silence_ticks)
      closed(on,
             x.of != nullptr ? "it has fallen silent" : "it does not greet");
  }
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
