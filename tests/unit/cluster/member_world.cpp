#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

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
  // The first entry has index 2.
  const auto& all = x.disks[what.group].entries();
  auto first = all.begin() + static_cast<std::ptrdiff_t>(what.need.first - 2);
  return stored_entries{first == all.begin() ? 1 : first[-1].term, {*first}};
}

} // namespace

member_world::member_world(group_id groups, cluster::host_limits limits)
    : groups_(groups), limits_(limits) {
  for (node_id id = 1; id <= 3; ++id) {
    nodes_[id].places.resize(groups);
    for (group_id g = 0; g < groups; ++g) {
      auto first = first_mark(g, id * 100 + g);
      if (id != 1)
        first.first_members = {};
      nodes_[id].disks.emplace_back(first);
    }
  }
}

void member_world::start(node_id id) {
  auto& x = nodes_[id];
  std::vector<cluster::restored_group> from(groups_);
  for (group_id g = 0; g < groups_; ++g) {
    from[g].state = x.disks[g].state();
    for (const auto& e : x.disks[g].tail())
      from[g].tail.push_back({e, x.places[g][e.index]});
  }
  x.marks.assign(groups_, {});
  x.carried_out.assign(groups_, {});
  x.cache_validity = std::make_shared<cache_validity>([this] { return now_; });
  x.host.emplace(limits_, std::move(from),
                 std::make_shared<id_generator>(id, 0),
                 cluster::member_options{id,
                                         ++x.boot,
                                         {1, 2, 3},
                                         groups_,
                                         id,
                                         x.cache_validity,
                                         x.needs_witnesses});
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
  nodes_[id].apply_requests.clear();
}

peer::link_state member_world::state_of(node_id at, node_id peer) {
  auto epoch = links_[{at, peer}];
  peer::link_state res{peer, epoch, epoch != 0, nodes_[peer].boot};
  for (const auto& disk : nodes_[peer].disks)
    res.replicas.push_back(disk.state().self);
  res.open.fill(res.up);
  return res;
}

void member_world::link(node_id a, node_id b, bool up) {
  links_[{a, b}] = up ? ++epochs_ : 0;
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

bool member_world::turn(node_id id) {
  auto& x = nodes_[id];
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
    nodes_[std::exchange(batch.node, id)].host->receive(batch);
  }
  for (const auto& what : out.fetch)
    x.host->fetched(what, read_old(x, what));
  for (const auto& y : out.answers)
    answer(y.what->request, y.what->error);
  for (const auto& y : out.outcomes)
    y.to->answer(y.error == errc::none ? result<void>{} : y.error);
  auto busy = !out.send.empty() || !out.fetch.empty();
  for (; !x.disk_hangs && !x.writes.empty(); busy = true)
    write(x);
  for (; !x.applier_hangs && !x.apply_requests.empty(); busy = true)
    apply(x);
  return busy;
}

void member_world::write(model_member& x) {
  auto batch = std::move(x.writes.front());
  x.writes.pop_front();
  if (x.disk_refuses)
    return x.host->flushed(disk_full());
  ++x.flushes;
  for (const auto& job : batch.jobs)
    x.disks[job.group].execute(job);
  auto done = x.writer.execute(batch);
  for (const auto& run : done.placed)
    for (std::uint32_t i = 0; i < run.count; ++i)
      x.places[run.group][run.first_index + i] = run.first + i;
  x.host->flushed(done);
}

void member_world::apply(model_member& x) {
  auto request = std::move(x.apply_requests.front());
  x.apply_requests.pop_front();
  auto g = request->group;
  auto index = request->first - 1;
  for (const auto& item : request->items) {
    EXPECT_EQ(item.pos, x.places[g][++index]);
    auto h = record::peek(item.record.span());
    if (x.marks[g].take(h.proposal) && h.kind == record::kind::command)
      x.carried_out[g].push_back(item.record);
  }
  for (const auto& who : request->origins)
    if (who.behind == 0)
      answer(who.request, errc::none);
  x.host->applied({g, index, index, x.digest});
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
    for (auto& [id, x] : nodes_)
      if (x.host)
        x.host->tick();
  }
}

member_world::outcome
member_world::propose(node_id at, group_id group,
                      const std::vector<std::string>& bodies) {
  nodes_[at].host->enqueue(proposal(group, requests_.size(), bodies));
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
