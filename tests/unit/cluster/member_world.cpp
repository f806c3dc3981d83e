#include "tests/unit/cluster/member_world.hpp"

#include "messages/catalog/command.hpp"
#include "messages/raft/membership.hpp"
#include "messages/raft/target_level.hpp"
#include "messages/scheduling/parallel_parts.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <span>
#include <sstream>

namespace jindou::test {

namespace {

member_world::outcome open_outcome() {
  return std::make_shared<std::optional<errc>>();
}

reply_ptr<void> reply_into(const member_world::outcome& to) {
  return make_reply<void>(
    [to](result<void> x) { *to = x ? errc::none : x.error(); });
}

result<stored_entries> read_old(model_member& x,
                                const cluster::group_fetch& what) {
  ++x.fetches;
  if (x.unreadable)
    return errc::corrupt;
  if (what.need.first <= x.trimmed)
    return errc::not_found;
  // The first entry has index 2.
  const auto& all = x.disks[what.group].entries();
  auto first = all.begin() + static_cast<std::ptrdiff_t>(what.need.first - 2);
  return stored_entries{first == all.begin() ? 1 : first[-1].term, {*first}};
}

/// A snapshot consists of this many chunks of 1,000 bytes. Each chunk names the
/// sender and the index, from which the receiver takes the sender's entries.
constexpr std::uint64_t model_chunks = 10;

/// Applies one record. Returns the member list that it has stored, if any.
member_list_ptr apply_record(model_member& x, group_id group,
                             const shared_bytes& rec) {
  auto h = record::peek(rec.span());
  if (!x.marks[group].take(h.proposal) || h.kind != record::kind::command)
    return nullptr;
  if (auto list = member_list_in(rec.span()))
    return list->version == x.list_version + 1 && ++x.list_version ? list
                                                                   : nullptr;
  if (h.op != static_cast<std::uint8_t>(command::control_put::declared.code)
      || window_in(rec.span()))
    x.carried_out[group].push_back(rec);
  return nullptr;
}

/// Returns the state of a group on disk, and applies the entries that it
/// covers.
raft::restored replay(model_member& x, group_id group) {
  auto res = x.disks[group].state();
  x.marks[group] = {};
  x.carried_out[group].clear();
  x.list_version = group == 0 ? 0 : x.list_version;
  for (const auto& e :
       std::span{x.disks[group].entries()}.first(res.applied - 1)) {
    apply_record(x, group, e.bytes);
    res.level = level_in(e.bytes.span()).value_or(res.level);
    if (e.kind == raft::entry_kind::membership)
      res.first_members
        = *raft::decode_membership(record::body_of(e.bytes.span()));
  }
  res.marks = x.marks[group];
  return res;
}

} // namespace

member_world::member_world(group_id groups, cluster::host_limits limits,
                           first_data data)
    : groups_(groups), limits_(limits) {
  for (node_id id = 1; id <= 3; ++id) {
    wipe(id);
    if (data == first_data::none
        || (data == first_data::single_node && id != 1))
      continue;
    for (group_id g = 0; g < groups; ++g) {
      auto first = first_mark(g, id * 100 + g);
      if (data == first_data::old_cluster)
        first.first_members = {1, {{100 + g, 1}, {200 + g, 2}, {300 + g, 3}}};
      nodes_[id].disks[g] = model_disk{first};
    }
  }
}

void member_world::wipe(node_id id) {
  auto& x = nodes_[id];
  std::destroy_at(&x);
  std::construct_at(&x);
  x.data_uuid = "directory " + std::to_string(++wipes_);
  x.places.resize(groups_);
  for (group_id g = 0; g < groups_; ++g) {
    auto first = first_mark(g, wipes_ * 100 + g);
    first.first_members = {};
    x.disks.emplace_back(first);
  }
}

void member_world::start(node_id id) {
  auto& x = nodes_[id];
  x.marks.assign(groups_, {});
  x.carried_out.assign(groups_, {});
  std::vector<cluster::restored_group> from(groups_);
  for (group_id g = 0; g < groups_; ++g) {
    from[g].state = replay(x, g);
    for (const auto& e : x.disks[g].tail())
      from[g].tail.push_back({e, x.places[g][e.index]});
  }
  std::vector<peer::address> listed;
  for (auto node : std::set<node_id>{1, 2, 3, id})
    listed.push_back({node, "node-" + std::to_string(node), 5400});
  x.cache_validity = std::make_shared<cache_validity>([this] { return now_; });
  x.host.emplace(
    limits_, std::move(from), std::make_shared<id_generator>(id, 0),
    cluster::member_options{id, ++x.boot, listed, groups_, id, x.cache_validity,
                            x.data_uuid, x.list});
  for (auto& [other, y] : nodes_)
    if (other != id && y.host)
      link(id, other, true);
}

void member_world::kill(node_id id) {
  for (auto& [other, y] : nodes_)
    if (other != id && y.host)
      link(id, other, false);
  nodes_[id].host.reset();
  nodes_[id].writes.clear();
  nodes_[id].sending.clear();
  nodes_[id].staged.clear();
  nodes_[id].apply_requests.clear();
}

peer::link_state member_world::state_of(node_id at, node_id peer) {
  auto epoch = links_[{at, peer}];
  peer::link_state res{peer, epoch, epoch != 0, nodes_[peer].boot};
  for (const auto& disk : nodes_[peer].disks)
    res.replicas.push_back(disk.state().self);
  res.open.fill(res.up);
  res.data_uuid = nodes_[peer].data_uuid;
  res.level = nodes_[peer].program_level;
  return res;
}

void member_world::link(node_id a, node_id b, bool up) {
  links_[{a, b}] = up ? ++epochs_ : 0;
  if (up) {
    nodes_[a].host->learn(nodes_[b].host->snapshot().list);
    nodes_[b].host->learn(nodes_[a].host->snapshot().list);
  }
  lanes(a, b, up);
  lanes(b, a, up);
}

void member_world::lanes(node_id from, node_id to, bool open) {
  auto state = state_of(from, to);
  state.open.fill(open);
  nodes_[from].host->link(state);
}

void member_world::form_cluster() {
  for (auto& [id, x] : nodes_)
    if (!x.host)
      start(id);
  run(2'500);
  ASSERT_EQ(leaders().substr(0, 3), "123");
}

namespace {

void answer_waiting_callers(const auto& out) {
  for (const auto& y : out.outcomes)
    y.to->answer(y.error == errc::none ? result<void>{} : y.error);
  for (const auto& y : out.verdicts)
    y.to->answer(y.text);
}

} // namespace

bool member_world::turn(node_id id) {
  auto& x = nodes_[id];
  x.host->limit_snapshots(x.snapshot_rate);
  x.host->flush(
    1'800'000'000'000 + static_cast<std::uint64_t>(now_) + x.clock_lead, now_);
  auto out = x.host->take();
  x.writes.insert(x.writes.end(), out.write.begin(), out.write.end());
  x.apply_requests.insert(x.apply_requests.end(), out.apply.begin(),
                          out.apply.end());
  x.alarms.insert(x.alarms.end(), out.alarms.begin(), out.alarms.end());
  x.batches += out.send.size();
  for (auto& batch : out.send) {
    batch.credit = credit;
    deliver(id, std::move(batch));
  }
  for (const auto& what : out.fetch)
    x.host->fetched(what, read_old(x, what));
  for (const auto& y : out.answers)
    answer(y.what->request, y.what->error);
  answer_waiting_callers(out);
  for (auto& call : out.snapshots)
    cluster::host::call_store(store_of(id), std::move(call),
                              [&x](const auto& input) { input(*x.host); });
  x.removed = x.removed || out.removed;
  x.unknown_level = std::max(x.unknown_level, out.unknown_level);
  if (out.restart_above != 0) {
    kill(id);
    x.boot = out.restart_above;
    ++x.restarts;
    start(id);
    return true;
  }
  auto busy = !out.send.empty() || !out.fetch.empty() || !out.snapshots.empty();
  for (; !x.disk_hangs && !x.writes.empty(); busy = true)
    write(x);
  return apply_all(x) || busy;
}

/// Returns true if an applier has had something to do.
bool member_world::apply_all(model_member& x) {
  const auto hangs = [&](group_id group) {
    return x.applier_hangs
           || (x.hanging_group
               && applier_of_group(group, limits_.appliers)
                    == applier_of_group(*x.hanging_group, limits_.appliers));
  };
  auto busy = false;
  for (auto& request : std::exchange(x.apply_requests, {})) {
    if (hangs(request->group)) {
      x.apply_requests.push_back(std::move(request));
    } else {
      apply(x, *request);
      busy = true;
    }
  }
  return busy;
}

void member_world::deliver(node_id from, peer::batch what) {
  auto to = std::exchange(what.node, from);
  if (nodes_[from].requests_stall) {
    auto is_request = [](auto& x) { return x.lane == peer::lane::request; };
    auto& held = delayed_.emplace_back(to, what).second;
    std::erase_if(held.records, std::not_fn(is_request));
    std::erase_if(what.records, is_request);
  }
  if (auto& slow = slow_links_[{from, to}];
      slow.delay > 0 || !slow.queue.empty())
    slow.queue.emplace_back(now_ + slow.delay, std::move(what));
  else if (nodes_[from].far || nodes_[to].far)
    delayed_.emplace_back(to, std::move(what));
  else if (auto& host = nodes_[to].host)
    host->receive(what);
}

void member_world::deliver_slow_batches() {
  for (auto& [ends, x] : slow_links_)
    for (; !x.queue.empty() && x.queue.front().first <= now_;
         x.queue.pop_front())
      if (auto& host = nodes_[ends.second].host)
        host->receive(x.queue.front().second);
}

void member_world::write(model_member& x) {
  auto batch = std::move(x.writes.front());
  x.writes.pop_front();
  if (x.disk_refuses)
    return x.host->flushed(disk_full());
  ++x.flushes;
  for (const auto& job : batch.jobs) {
    x.disks[job.group].execute(job);
    if (job.member_list.size() > 0)
      x.list = decode_member_list(job.member_list.span());
  }
  auto done = x.writer.execute(batch);
  for (const auto& run : done.placed)
    for (std::uint32_t i = 0; i < run.count; ++i)
      x.places[run.group][run.first_index + i] = run.first + i;
  x.host->flushed(done);
}

void member_world::apply(model_member& x, const apply_order& request) {
  auto g = request.group;
  auto index = request.first - 1;
  member_list_ptr list;
  feature_level target = 0;
  for (const auto& item : request.items) {
    EXPECT_EQ(item.pos, x.places[g][++index]);
    if (auto stored = apply_record(x, g, item.record))
      list = stored;
    target = target_level_in(item.record.span()).value_or(target);
  }
  for (const auto& who : request.origins)
    if (who.behind == 0)
      answer(who.request, errc::none);
  x.host->applied({g, index, index, x.digest, list, target});
}

snapshot_port member_world::store_of(node_id id) {
  auto& x = nodes_[id];
  snapshot_port res;
  res.read = [&x, id](snapshot_read what, const auto& done) {
    const auto& core = *x.host->core_of(what.group);
    auto index = x.sending.try_emplace(what.transfer, core.applied_index())
                   .first->second;
    auto next = (what.cursor + 1) % model_chunks;
    auto text = std::to_string(id) + ' ' + std::to_string(index);
    text.resize(1'000, ' ');
    done->answer(snapshot_chunk{
      index, x.disks[what.group].entries().at(index - 2).term, next,
      (model_chunks - 1 - what.cursor) * 1'000,
      shared_bytes{byte_vector{as_bytes(text).begin(), as_bytes(text).end()}}});
  };
  res.close = [&x](std::uint64_t transfer) { x.sending.erase(transfer); };
  res.write = [&x](const snapshot_write& what, const auto& done) {
    if (what.first)
      x.staged[what.group].clear();
    x.staged.at(what.group) += as_text(what.bytes.span());
    ++x.chunks_written;
    x.chunk_level = what.level;
    done->answer({});
  };
  res.install = [this, &x](const snapshot_install& what, const auto& done) {
    done->answer(install(x, what));
  };
  res.discard = [&x](group_id group) { x.staged.erase(group); };
  return res;
}

raft::restored member_world::install(model_member& x,
                                     const snapshot_install& what) {
  auto g = what.group;
  EXPECT_EQ(x.staged.at(g).size(), model_chunks * 1'000);
  node_id source = 0;
  raft::log_index index = 0;
  std::istringstream{x.staged.at(g)} >> source >> index;
  auto entries = nodes_.at(source).disks[g].entries();
  entries.resize(index - 1);
  auto first = first_mark(g, what.self);
  first.first_members = nodes_.at(source).disks[g].state().first_members;
  x.disks[g] = model_disk{first};
  x.disks[g].execute({g, 0, what.hs, {}, entries});
  x.disks[g].cut(index);
  x.list = decode_member_list(what.member_list.span());
  return replay(x, g);
}

std::string member_world::change(node_id at, const member_request& what) {
  std::optional<std::string> res;
  nodes_[at].host->change(what, make_reply<std::string>([&res](const auto& x) {
                            res = x ? *x : std::string{to_string(x.error())};
                          }));
  for (settle(); !res;)
    run(50);
  return *res;
}

std::string member_world::members(node_id at, group_id group) {
  auto all = nodes_[at].host->core_of(group)->shared().quorum().members();
  std::ranges::sort(all, {}, &raft::member::node);
  std::string res;
  for (const auto& x : all)
    res += x.role == raft::member_role::voter
             ? std::to_string(x.node)
             : '(' + std::to_string(x.node) + ')';
  return res;
}

void member_world::answer(std::uint64_t request, errc error) {
  EXPECT_FALSE(std::exchange(*requests_.at(request), error))
    << "responded twice";
}

void member_world::settle() {
  for (int i = 0; i < 10'000; ++i) {
    auto busy = false;
    for (auto& [id, x] : nodes_)
      busy = (x.host && turn(id)) || busy;
    if (!busy)
      return;
  }
  FAIL() << "the members never become idle";
}

void member_world::run(std::int64_t ms) {
  settle();
  for (auto end = now_ + ms; now_ < end; settle()) {
    now_ += 50;
    deliver_slow_batches();
    for (const auto& [to, batch] : std::exchange(delayed_, {}))
      if (nodes_[batch.node].requests_stall)
        delayed_.emplace_back(to, batch);
      else if (auto& host = nodes_[to].host)
        host->receive(batch);
    for (auto& [id, x] : nodes_)
      if (x.host)
        x.host->tick();
  }
}

member_world::outcome
member_world::propose(node_id at, group_id group,
                      const std::vector<std::string>& bodies, command::op code,
                      write_deadline deadline) {
  auto what = proposal(group, requests_.size(), bodies, code);
  what->deadline = deadline;
  nodes_[at].host->enqueue(std::move(what));
  return requests_.emplace_back(open_outcome());
}

member_world::outcome member_world::await(node_id at,
                                          std::vector<group_id> groups,
                                          bool until_visible) {
  auto res = open_outcome();
  nodes_[at].host->await({std::move(groups), until_visible, reply_into(res)});
  return res;
}

member_world::outcome member_world::transfer(node_id at, group_id group,
                                             node_id to) {
  auto res = open_outcome();
  nodes_[at].host->transfer(group, to, reply_into(res));
  return res;
}

member_world::outcome member_world::hand_over(node_id at) {
  auto res = open_outcome();
  nodes_[at].host->hand_over(reply_into(res));
  return res;
}

void member_world::inject(node_id from, node_id to, peer::record what) {
  nodes_[to].host->receive(
    {from, links_[{from, to}], peer::service::raft, {std::move(what)}});
}

std::string member_world::leaders() {
  std::string res(groups_, '-');
  for (auto& [id, x] : nodes_)
    for (group_id g = 0; g < groups_; ++g)
      if (x.host && x.cache_validity->leads(g))
        res[g] = static_cast<char>('0' + id);
  return res;
}

std::string member_world::history(node_id at, group_id group) {
  std::string res;
  for (const auto& rec : nodes_[at].carried_out[group])
    res += body_of(rec);
  return res;
}

} // namespace jindou::test
