// The part of `member` that handles the records from peers.

#include "cluster/member/member.hpp"
#include "cluster/member/slow/slow_members.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

void member::receive(const peer::batch& what) {
  auto has_entries = false;
  for (const auto& x : what.records) {
    // Look the peer up for each record, because a status can change the peers.
    auto from = roster_.peer_of(what.node);
    if (from == nullptr || !from->stream.link().up
        || from->stream.link().epoch != what.epoch)
      break;
    from->stream.read(x);
    has_entries = has_entries || x.lane != peer::lane::control;
    if (!on_record(*from, x))
      roster_.blame(*from);
  }
  if (has_entries && what.credit)
    new_credit_.push_back(what.credit);
}

/// Returns false if the record is invalid. `from` is then still valid.
bool member::on_record(peer_node& from, const peer::record& x) {
  switch (static_cast<raft_record>(x.kind)) {
  case raft_record::heartbeat:
    return on_heartbeat(from, x.body.span());
  case raft_record::messages:
    return on_messages(from, x.body.span());
  case raft_record::timed_proposals:
    proposals_.receive(from.node, x);
    return true;
  case raft_record::status:
    return on_status(from, x.body.span());
  case raft_record::pace: {
    auto report = decode_pace_report(x.body.span());
    from.report = report.value_or(from.report);
    return report.has_value();
  }
  case raft_record::chunk_request: {
    auto request = decode_chunk_request(x.body.span());
    if (request)
      sender_.on_request(from, *request);
    return request.has_value();
  }
  case raft_record::chunk_response: {
    auto response = decode_chunk_response(x.body);
    if (response)
      receiver_.on_response(from, *response);
    return response.has_value();
  }
  }
  return true; // A later version can have further types.
}

bool member::on_messages(const peer_node& from, byte_span bytes) {
  auto sound = true;
  for (le_reader in{bytes}; in.left() > 0;) {
    group_message item;
    if (!decode(in, item) || item.group >= groups_.size())
      return false;
    auto x = roster_.replicas.find(item.group);
    if (x == nullptr || !takes_part(*x) || from.replicas[item.group] == 0
        || helps_slow_leader(roster_, *x, from, item.message.kind))
      continue;
    item.message.from = from.replicas[item.group];
    item.message.to = x->core.shared().id();
    if (x->core.plausible(item.message)) {
      proposals_.saw(item.message);
      x->core.step(std::move(item.message));
    } else {
      sound = false;
    }
    roster_.replicas.touch(*x);
  }
  return sound;
}

bool member::on_heartbeat(peer_node& from, byte_span bytes) {
  if (!decode(bytes, scratch_) || scratch_.rows.size() != groups_.size()
      || !from.heartbeats.take(scratch_))
    return false;
  std::swap(from.last, scratch_);
  from.stream.confirmed(from.last);
  auto sound = true;
  for (auto x : roster_.replicas.all())
    sound = on_row(from, *x) && sound;
  views_.heard(from);
  leads_.heard(from);
  return sound;
}

/// Passes the state that a peer's heartbeat reports for one Raft group (a row)
/// to the local replica `x`. Returns false if the row is invalid. An invalid or
/// ignored row is cleared, so that no other component uses it.
bool member::on_row(peer_node& from, hosted_replica& x) {
  auto& row = from.last.rows[x.group()];
  auto id = from.replicas[x.group()];
  auto counts = id != 0 && row.raft.term != 0 && takes_part(x);
  if (!counts || !x.core.plausible(id, row.raft)
      || (row.ready && row.raft.leader != id)) {
    row = {};
    return !counts;
  }
  if (row.raft.leader == id && has_slow_link(roster_, x, from)) {
    // The next heartbeat confirms this one, but the vote delay is not renewed.
    // It would extend the leader's lease if it still named that leader.
    x.core.forget_leader(id);
    row.raft.leader = 0;
    row.ready = false;
    return true;
  }
  x.core.heard(id, row.raft);
  roster_.replicas.touch(x);
  if (row.ready && row.raft.term == x.core.term())
    proposals_.heard(x, from);
  // A learner has copied its state, so its digest is no second opinion.
  if (votes(x, id))
    compare(from.place, {x.group(), row.applied, row.digest_index, row.digest});
  return true;
}

// -- digests ------------------------------------------------------------------

void member::applied(const applied_to& what) {
  if (what.digest_index != 0)
    groups_[what.group].digested = what;
  compare(roster_.place, what);
  learn_target(
    std::max(what.target_level, roster_.replicas.find(what.group)->level));
  learn(what.members);
}

void member::compare(member_place who, const applied_to& what) {
  auto index = what.digest_index;
  if (index == 0)
    return;
  auto& x = *roster_.replicas.find(what.group);
  auto found
    = groups_[what.group].digests.note(who, index, what.digest, voter_count(x));
  auto& alarms = roster_.replicas.out().alarms;
  if (found.differs) {
    ++roster_.total.digests_differing;
    alarms.push_back(
      {host_alarm::what::digest_differs, what.group,
       std::ranges::find(roster_.members, *found.differs, &listed_member::place)
         ->node(),
       index});
  }
  if (found.odd && !x.quarantined) {
    roster_.replicas.quarantine(x);
    alarms.push_back({host_alarm::what::digest_odd, what.group, 0, index});
  }
}

} // namespace jindou::cluster
