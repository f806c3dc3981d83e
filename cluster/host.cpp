#include "cluster/host.hpp"

#include "cluster/given_ids.hpp"
#include "cluster/member/member.hpp"
#include "cluster/replica_set.hpp"
#include "cluster/snapshot.hpp"
#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/log/entries/log_time.hpp"
#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// Whether `ends` cuts the block into records that a store would take.
errc shape_of(const propose& what, const flush_limits& max) {
  if (!what.block || what.ends.empty()
      || what.ends.back() != what.block->size())
    return errc::invalid_argument;
  if (what.ends.size() > max.entries_max || what.block->size() > max.bytes_max)
    return errc::too_large;
  std::size_t start = 0;
  for (auto end : what.ends) {
    if (end < start + record::head_bytes)
      return errc::invalid_argument;
    if (end - start > limits::command_bytes_max)
      return errc::too_large;
    start = end;
  }
  return errc::none;
}

/// Returns the feature level that the commands of a proposal need.
/// Shape: `shape_of` has accepted it.
feature_level level_needed_by(const propose& what) {
  auto res = first_feature_level;
  std::size_t start = 0;
  for (auto end : what.ends) {
    auto head = record::peek(byte_span{*what.block}.subspan(start));
    res = std::max(res, command::traits_of(command::op{head.op}).level);
    start = end;
  }
  return res;
}

errc code_of(raft::refused why) {
  switch (why) {
  case raft::refused::no:
    return errc::none;
  case raft::refused::too_much:
    return errc::busy;
  case raft::refused::stale_term:
    return errc::not_leader;
  case raft::refused::not_leader: // and nobody else leads a group of one
  case raft::refused::not_ready:
    return errc::unavailable;
  }
  return errc::unavailable;
}

} // namespace

// -- life ---------------------------------------------------------------------

host::host(host_limits limits, std::vector<restored_group> groups,
           std::shared_ptr<id_generator> ids, const member_options& cluster)
    : replicas_(std::make_unique<replica_set>(limits, std::move(ids),
                                              !cluster.members.empty())) {
  if (!cluster.members.empty()) {
    member_ = std::make_unique<member>(*replicas_, cluster, std::move(groups));
    return;
  }
  for (auto& x : groups) {
    pass_id(replicas_->ids(), highest_id(x), 0);
    replicas_->add(std::move(x), {}, 0);
  }
}

host::host(host&&) noexcept = default;

host::~host() = default;

void host::close() {
  closed_ = true;
  for (const auto& x : std::exchange(inbox_, {}))
    refuse(*x, errc::stopping);
}

void host::abandon() {
  close();
  for (auto x : replicas_->all())
    x->abandon(replicas_->out());
  if (member_)
    member_->abandon();
}

bool host::idle() const {
  if (member_) // what it writes for others never ends
    return inbox_.empty() && !member_->proposals().awaited();
  return inbox_.empty() && replicas_->queue().idle()
         && std::ranges::none_of(replicas_->all(), &hosted_replica::awaited);
}

// -- proposals ----------------------------------------------------------------

void host::enqueue(propose_ptr what) {
  if (closed_)
    return refuse(*what, errc::stopping);
  JINDOU_MUTANT_POINT("proposals-reversed", {
    auto& held = kept<propose_ptr>();
    if (!held && one_of(5, [] {}))
      return static_cast<void>(held = what);
    if (held && (*held)->group == what->group)
      inbox_.push_back(std::exchange(what, *std::exchange(held, {})));
  });
  inbox_.push_back(std::move(what));
}

void host::flush(std::uint64_t wall, std::int64_t steady) {
  wall = std::min(wall, log_time_max); // a clock may stand anywhere
  if (member_)
    member_->begin_flush({wall, steady});
  for (const auto& x : inbox_) {
    if (x->deadline <= steady) {
      ++replicas_->out().late;
      refuse(*x, errc::unavailable);
    } else if (auto why = admit(x, wall); why != errc::none) {
      refuse(*x, why);
    } else {
      replicas_->out().proposals += x->ends.size();
    }
  }
  inbox_.clear();
  if (member_)
    member_->end_flush();
  pump_alone();
}

/// The upgrade gate, which every proposal passes. It keeps a command out of the
/// log until the entry that raises the group to the command's level is in front
/// of it.
errc host::check_level(const propose& what) const {
  const auto* to = replicas_->find(what.group);
  if (to == nullptr || to->quarantined || to->level == newest_feature_level)
    return errc::none;
  auto needed = level_needed_by(what);
  JINDOU_MUTANT_POINT("command-before-finalize",
                      needed = std::min(needed, oldest_served_level));
  // Handlers fill commands with fields that a group below that level misreads.
  if (member_ && to->level < oldest_served_level)
    return errc::unavailable;
  if (needed <= to->level)
    return errc::none;
  if (needed > (member_ ? member_->target_level() : replicas_->limits().level))
    return errc::needs_upgrade;
  // The level entry is on its way. Only on a single node, no other leader can
  // drop it from the log.
  return !member_ && to->raised.first == to->core.term() ? errc::none
                                                         : errc::unavailable;
}

errc host::admit(const propose_ptr& what, std::uint64_t wall) {
  if (auto why = shape_of(*what, replicas_->limits().flush); why != errc::none)
    return why;
  if (auto why = check_level(*what); why != errc::none)
    return why;
  if (member_)
    return member_->proposals().add(what);
  auto to = replicas_->find(what->group);
  if (to == nullptr)
    return errc::not_leader;
  if (to->quarantined)
    return errc::unavailable;
  if (auto why = replicas_->obstacle_to(*what); why != errc::none)
    return why;
  auto why = to->core.admits(to->core.term(), what->block->size());
  if (why != raft::refused::no)
    return code_of(why);
  if (!replicas_->has_capacity(what->ends.size(), what->block->size()))
    return errc::busy;
  replicas_->append(*to, what->block, what->ends, wall);
  to->await(*what);
  return errc::none;
}

void host::refuse(const propose& what, errc why) {
  replicas_->out().refused += what.ends.size();
  replicas_->out().fail(what.from, what.request, why);
}

/// A member waits for the end of its turn: it needs the time, and says all that
/// it has to say to a peer at once.
void host::pump_alone() {
  if (!member_)
    replicas_->pump();
}

// -- the store, and time ------------------------------------------------------

void host::flushed(const flush_result& result) {
  replicas_->flushed(result);
  pump_alone();
}

void host::applied(const applied_to& what) {
  // The report can be about the replica that a snapshot has just replaced.
  const auto* x = replicas_->find(what.group);
  if (x != nullptr && x->from_snapshot && !x->expects_applied(what.index))
    return;
  replicas_->applied(what.group, what.index);
  if (member_)
    member_->applied(what);
  pump_alone();
}

void host::fetched(const group_fetch& asked,
                   const result<stored_entries>& got) {
  JINDOU_ASSERT(member_);
  member_->fetched(asked, got);
}

void host::disk_space(disk_state now) {
  replicas_->disk_space(now);
}

void host::set_aside(group_id group) {
  if (auto x = replicas_->find(group); x != nullptr)
    replicas_->quarantine(*x);
}

void host::tick() {
  JINDOU_MUTANT_POINT("proposals-reversed", {
    if (auto held = std::exchange(kept<propose_ptr>(), {}))
      inbox_.push_back(*held);
  });
  replicas_->tick();
  if (member_)
    return member_->tick();
  for (auto x : replicas_->all())
    x->core.tick();
  replicas_->pump();
}

// -- other nodes --------------------------------------------------------------

void host::await(const barrier& what) {
  if (member_)
    return member_->await(what);
  replicas_->out().outcomes.push_back({what.answer, errc::none});
}

void host::transfer(group_id group, node_id to, reply_ptr<void> done) {
  if (member_)
    return member_->leads().transfer(group, to, std::move(done));
  replicas_->out().outcomes.push_back(
    {std::move(done), errc::invalid_argument});
}

void host::hand_over(reply_ptr<void> done) {
  if (member_)
    return member_->leads().hand_over(std::move(done));
  replicas_->out().outcomes.push_back({std::move(done), errc::none});
}

void host::change(const member_request& what, reply_ptr<std::string> done) {
  if (member_ && !closed_)
    return member_->list().request(what, std::move(done));
  replicas_->out().verdicts.push_back(
    {std::move(done), closed_ ? errc::stopping : errc::unsupported});
}

void host::learn(const member_list_ptr& list) {
  if (member_)
    member_->learn(list);
}

void host::advertise(const member_profile_ptr& own) {
  if (member_)
    member_->leads().advertise(own);
}

void host::limit_snapshots(std::uint64_t rate) {
  if (member_)
    member_->snapshots_in().limit_rate(rate);
}

void host::call_store(const snapshot_port& store, snapshot_call call,
                      const post_fun& post) {
  if (auto* read = std::get_if<snapshot_read>(&call)) {
    store.read(*read, make_reply<snapshot_chunk>(
                        [post, id = read->transfer](const auto& got) {
                          post([id, got](host& to) {
                            to.member_->snapshots_out().on_read(id, got);
                          });
                        }));
  } else if (auto* write = std::get_if<snapshot_write>(&call)) {
    store.write(*write,
                make_reply<void>([post, group = write->group](const auto& got) {
                  auto error = got ? errc::none : got.error();
                  post([group, error](host& to) {
                    to.member_->snapshots_in().on_written(group, error);
                  });
                }));
  } else if (auto* install = std::get_if<snapshot_install>(&call)) {
    store.install(*install, make_reply<raft::restored>(
                              [post, group = install->group](const auto& got) {
                                post([group, got](host& to) {
                                  to.member_->installed(group, got);
                                });
                              }));
  } else if (auto* close = std::get_if<snapshot_close>(&call)) {
    store.close(close->transfer);
  } else {
    store.discard(std::get<snapshot_discard>(call).group);
  }
}

void host::link(const peer::link_state& state) {
  if (member_)
    member_->link(state);
}

void host::receive(const peer::batch& what) {
  if (member_)
    member_->receive(what);
}

// -- output and observation ---------------------------------------------------

host::output host::take() {
  return std::exchange(replicas_->out(), {});
}

std::size_t host::ready_groups() const {
  return member_ ? member_->ready_groups() : replicas_->led_groups();
}

std::size_t host::aside_groups() const {
  return replicas_->quarantined_groups();
}

bool host::writer_busy() const {
  return replicas_->queue().in_flight()
         >= replicas_->limits().flush.in_flight_max;
}

bool host::store_full() const {
  return replicas_->store_full();
}

std::size_t host::unapplied_entries() const {
  return replicas_->unapplied_entries();
}

std::size_t host::peers_in_backoff() const {
  return member_ ? member_->leads().waiting_peers() : 0;
}

const raft::core* host::core_of(group_id group) const {
  auto x = replicas_->find(group);
  return x != nullptr ? &x->core : nullptr;
}

raft_snapshot host::snapshot() const {
  return member_ ? member_->snapshot() : snapshot_of(*replicas_);
}

std::string host::describe() const {
  auto line = [](std::string_view name, auto value) {
    return std::string{name} + ' ' + std::to_string(value) + '\n';
  };
  const auto& queue = replicas_->queue();
  auto res = line("groups", replicas_->all().size())
             + line("ready", ready_groups())
             + line("unapplied_entries", unapplied_entries())
             + line("flushes_in_flight", queue.in_flight())
             + line("flushes_waiting", queue.waiting())
             + line("store_full", queue.full() ? 1 : 0);
  for (auto x : replicas_->all()) {
    auto v = x->core.inspect();
    auto name = "group." + std::to_string(x->group()) + '.';
    res += line(name + "term", v.term) + line(name + "applied", v.applied)
           + line(name + "commit", v.commit) + line(name + "last", v.last);
  }
  return res;
}

} // namespace jindou::cluster
