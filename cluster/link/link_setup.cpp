// The part of `peer_transport` that decides which nodes are linked: it follows
// the member list and answers handshakes.

#include "cluster/link/admission.hpp"
#include "cluster/link/frame.hpp"
#include "cluster/link/linked_member.hpp"
#include "cluster/link/peer_transport.hpp"
#include "cluster/node_name.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster::link {

// -- the member list ----------------------------------------------------------

/// Takes over the member list and the lowest feature level that this node has
/// now.
void peer_transport::refresh() {
  const auto own = options_.make_handshake(0);
  auto list = newer_list(own.list, list_);
  const auto level_min
    = list ? std::max(own.level_min, second_feature_level) : own.level_min;
  const auto same_list = list == list_ || (list && list_ && *list == *list_);
  if (same_list && level_min == level_min_)
    return;
  list_ = std::move(list);
  level_min_ = level_min;
  apply_list();
}

void peer_transport::learn(const member_list_ptr& list) {
  if (!supersedes(list, list_))
    return;
  list_ = list;
  level_min_ = std::max(level_min_, second_feature_level);
  options_.on_list(list_);
  apply_list();
}

/// Closes the links that are no longer allowed, and makes `members_` match the
/// current members.
void peer_transport::apply_list() {
  for (auto& x : members_)
    if (x->out)
      if (auto why
          = objection_to_link(handshake_for(x->state.node), *x->last_handshake);
          !why.empty())
        dismiss(*x, why);
  auto ids = options_.members;
  if (list_) {
    ids.resize(list_->all.size());
    std::ranges::transform(list_->all, ids.begin(), &listed_member::node);
  }
  std::erase_if(members_, [&ids](const auto& x) {
    return std::ranges::find(ids, x->state.node) == ids.end();
  });
  for (auto node : ids)
    if (node != options_.self && find(node) == nullptr)
      members_.push_back(std::make_unique<member>(node, options_));
}

/// Closes a link that is no longer allowed. The peer gets the member list
/// first, because no other message may tell it that it was removed or replaced.
void peer_transport::dismiss(member& x, const std::string& why) {
  if (!x.out->ready().empty())
    write_records(x);
  if (list_)
    options_.write(x.on, encode_frame(frame_kind::list, encode(*list_)));
  refuse(x.on, why);
}

// -- the handshake ------------------------------------------------------------

handshake peer_transport::handshake_for(node_id node) const {
  auto x = options_.make_handshake(node);
  x.node = options_.self;
  x.to = node;
  x.members = options_.members;
  x.list = list_;
  x.level_min = level_min_;
  return x;
}

void peer_transport::on_handshake(connection on, stream& from, byte_span body) {
  from.unanswered = decode_handshake(body);
  if (!from.unanswered)
    return refuse(on, "a handshake is malformed");
  if (!from.dialled)
    from.node = from.unanswered->node;
  refresh();
  answer(on, from);
}

bool peer_transport::is_probe(const stream& x) const {
  return x.dialled == (options_.self < x.node);
}

/// Returns the reason to reject the unanswered handshake of `from`, or "" to
/// accept it. Returns no value if it is too early to decide.
std::optional<std::string> peer_transport::judge(const stream& from,
                                                 const handshake& own) const {
  const auto& other = *from.unanswered;
  if (auto why = objection(own, other); !why.empty())
    return why;
  const auto* of = find(from.node);
  if (of == nullptr && !own.list && !other.list)
    return name_of(from.node) + " is no member: it is not in cluster.members";
  if (of == nullptr || !of->last_handshake || is_probe(from))
    return "";
  const auto& former = *of->last_handshake;
  const auto limit = options_.bounds.takeover_ticks;
  const auto alive = of->state.up && streams_.at(of->on).silent_ticks < limit;
  auto why = objection_to_successor(own, former, other, alive);
  // A restarted node can be back before its old link has timed out. It looks
  // like a second process until that link misses its heartbeats.
  if (!why.empty() && !from.dialled && from.silent_ticks < limit + 2
      && objection_to_successor(own, former, other, false).empty())
    return std::nullopt;
  return why;
}

void peer_transport::answer(connection on, stream& from) {
  const auto node = from.node;
  const auto own = handshake_for(node);
  const auto why = judge(from, own);
  if (!why)
    return;
  auto other = *std::exchange(from.unanswered, std::nullopt);
  // Reply even if the peer is rejected. It needs the reply to detect that it
  // was removed or rolled back. But a peer of another protocol would log its
  // own reason instead of this node's, which says what to do.
  if (!from.dialled && have_common_protocol(own, other))
    options_.write(on, encode_frame(frame_kind::handshake, encode(own)));
  if (why->empty() || trusts_list_of(own, other))
    learn(other.list);
  if (!why->empty()) {
    refuse(on, *why);
    if (is_rolled_back(own, other))
      options_.note({notice::kind::rolled_back, node, on, *why});
  } else if (!is_probe(from)) {
    accept(on, *find(node), std::move(other));
  } else if (from.dialled) {
    closed(on, "it accepts this node, but has not connected to it. Check the "
               "address that it has for this node");
  } else {
    from.node = 0; // Keeps the reason why this node cannot reach the peer.
    closed(on, name_of(node) + " has probed this node");
  }
}

/// Accepts the handshake of a member. The first data frame confirms this to the
/// peer, and tells the peer how many bytes it may send.
void peer_transport::accept(connection on, member& x, handshake other) {
  if (x.out)
    closed(x.on, "it has opened a new connection");
  options_.on_peer_accepted(other);
  streams_[on].of = &x;
  streams_[on].silent_ticks = 0;
  x.last_handshake = std::move(other);
  x.on = on;
  x.overrun = false;
  x.in.restart();
  x.out.emplace(options_.bounds);
  write_records(x);
}

} // namespace jindou::cluster::link
