#include "cluster/host.hpp"
#include "cluster/member/peer_codec.hpp"
#include "messages/raft/membership.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/unit/cluster/host_world.hpp"

#include <algorithm>
#include <memory>
#include <utility>

// Fuzzes the records that Raft hosts exchange. A decoded record must encode to
// the same bytes. No sequence of records from peers may make an assertion in
// the host fail.

namespace jindou::fuzz {

namespace raft_records_target {
namespace {

using cluster::raft_record;

const std::vector<raft::member> three{{1, 1}, {2, 2}, {3, 3}};

/// Returns a log record with a valid CRC. Random input would never have one.
shared_bytes record_with(const record::head& h) {
  byte_vector res(record::head_bytes);
  if (h.kind == record::kind::membership)
    append_text(res, as_text(encode(raft::membership{h.index, three})));
  record::stamp(res, h);
  return shared_bytes{std::move(res)};
}

/// Runs the Raft host of node 1 as a learner, the bootstrap node or a voter,
/// and sends it peer messages that are built from the fuzzer's input. Their
/// terms and indexes are close to the host's own, so that most messages are
/// almost valid.
class hostile_peers {
public:
  hostile_peers(unsigned voters, byte_span input)
      : in_(input), host_(host_of(voters)) {
    relink(2);
    relink(3);
  }

  void run() {
    while (in_.left() > 0) {
      act(2 + pick(2));
      host_.flush(1'000, now_);
      auto out = host_.take();
      writes_.insert(writes_.end(), out.write.begin(), out.write.end());
      for (const auto& x : out.apply)
        host_.applied({0, x->first + x->items.size() - 1});
    }
  }

  /// Builds an encoded record of this kind from the next bytes of the input.
  byte_vector record_of(raft_record kind, node_id from) {
    byte_vector res;
    if (kind == raft_record::heartbeat) {
      cluster::encode(next_heartbeat(), res);
    } else if (kind == raft_record::messages) {
      cluster::encode(0, next_message(), res);
    } else {
      encode(cluster::forwarded_deadline{pick(2) * near(1ULL << 44), pick(2)},
             res);
      auto rec = record_with(
        {.proposal = proposal_number{from, pick(2), 1 + pick(2)}.packed()});
      cluster::encode(0, std::vector{rec.span()}, res);
    }
    return res;
  }

private:
  static cluster::host host_of(unsigned voters) {
    auto state = test::first_mark(0, 1);
    state.level = oldest_served_level;
    state.first_members.all.assign(three.begin(), three.begin() + voters);
    return {{},
            {{state, {}}},
            std::make_shared<id_generator>(1, 0),
            {1,
             1,
             {{1, "a", 1}, {2, "b", 1}, {3, "c", 1}},
             1,
             0,
             std::make_shared<cache_validity>()}};
  }

  unsigned pick(unsigned n) {
    return in_.number<std::uint8_t>() % n;
  }

  /// Returns a number from `x` - 2 to `x` + 1. In most cases it is `x` itself.
  std::uint64_t near(std::uint64_t x) {
    auto by = pick(8);
    return by == 7 ? x + 1 : x - (by < 5 ? 0 : by - 4);
  }

  void relink(node_id id) {
    host_.link({id, 1});
    host_.link({id, 1, true, 1, {id}, {true, true, true, true}});
  }

  void act(node_id from) {
    auto what = pick(16);
    if (what == 0)
      return relink(from);
    if (what == 1)
      return host_.enqueue(test::proposal(0, 0, {"own"}));
    if (what == 2) {
      for (auto n = pick(32); n > 0; --n, now_ += 50)
        host_.tick();
    } else if (what < 6) {
      for (const auto& x : std::exchange(writes_, {}))
        host_.flushed(writer_.execute(x));
    } else {
      auto kind = static_cast<std::uint8_t>(what < 10 ? 1 + what % 3 : 2);
      if (kind == 3)
        kind = static_cast<std::uint8_t>(raft_record::timed_proposals);
      shared_bytes body{record_of(raft_record{kind}, from)};
      host_.receive(
        {from, 1, peer::service::raft, {{kind, peer::lane::append, body}}});
    }
  }

  cluster::heartbeat next_heartbeat() {
    auto v = host_.core_of(0)->inspect();
    cluster::heartbeat res;
    res.echo = static_cast<std::uint64_t>(now_);
    auto& row = res.rows.emplace_back();
    row.raft = {near(v.term), pick(4), near(v.last), near(v.last)};
    row.ready = pick(2) == 1;
    row.taken = proposal_number{1, 1, pick(4)}.packed();
    return res;
  }

  raft::message next_message() {
    using what = raft::message::what;
    const auto& own = host_.core_of(0)->shared();
    auto kind = pick(12);
    raft::message res{.kind = kind < 8 ? static_cast<what>(kind) : what::append,
                      .term = near(own.term()),
                      .index = near(own.log().last()),
                      .hint = near(own.commit()),
                      .log_term = near(own.log().last_term()),
                      .commit = near(own.commit()),
                      .granted = pick(4) != 3,
                      .transfer = pick(2) == 1};
    for (auto n = res.kind == what::append ? pick(4) : 0; n > 0; --n)
      res.entries.push_back(
        {.bytes
         = record_with({.kind = pick(8) == 7 ? record::kind::membership
                                             : record::kind::noop,
                        .index = res.index + 1 + res.entries.size(),
                        .term = near(res.term),
                        .proposal = proposal_number{1, 1, pick(3)}.packed()})});
    return res;
  }

  le_reader in_;
  cluster::host host_;
  test::model_writer writer_;
  std::vector<log_batch> writes_;
  std::int64_t now_ = 0;
};

void run(byte_span input) {
  auto [which, rest] = choose(input, 6);
  if (which >= 3)
    return hostile_peers{which == 5 ? 3 : which - 3, rest}.run();
  le_reader in{rest};
  byte_vector again;
  if (cluster::heartbeat x; which == 0 && decode(rest, x))
    encode(x, again);
  for (cluster::group_message x; which == 1 && decode(in, x);)
    cluster::encode(x.group, x.message, again);
  for (cluster::group_proposals x; which == 2 && decode(in, 2, x);)
    cluster::encode(x.group, x.records, again);
  require(as_text(rest).starts_with(as_text(again)));
}

inputs seeds() {
  inputs res;
  byte_vector appends(32, std::byte{10});
  for (std::uint8_t kind = 1; kind <= 3; ++kind)
    res.push_back(chosen(
      kind - 1U, hostile_peers{3, appends}.record_of(raft_record{kind}, 2)));
  std::uint32_t noise = 1;
  for (unsigned i = 0; i < 9; ++i) {
    byte_vector events(400);
    for (auto& x : events) {
      noise = noise * 1'664'525 + 1'013'904'223;
      x = static_cast<std::byte>(noise >> 24);
    }
    res.push_back(chosen(3 + i % 3, events));
  }
  return res;
}

} // namespace
} // namespace raft_records_target

const target raft_records{"raft_records", raft_records_target::run,
                          raft_records_target::seeds};

} // namespace jindou::fuzz
