#include "cluster/raft_host.hpp"

#include "cluster/log.hpp"
#include "messages/basics/assert.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <exception>
#include <utility>

namespace jindou::cluster {

template class coalescing_actor<raft_host_actor::base>;

namespace {

/// Ticks between two snapshots while nothing happens to leaders or members.
constexpr std::uint64_t snapshot_ticks = 4;

void answer_outcomes(const host::output& out) {
  for (const auto& x : out.outcomes)
    if (x.to)
      x.to->answer(x.error == errc::none ? result<void>{} : x.error);
  for (const auto& x : out.verdicts)
    x.to->answer(x.text);
}

} // namespace

raft_host_actor::behavior_type
raft_host(caf::stateful_actor<raft_host_state, raft_host_base>* self,
          raft_host_options options) {
  self->state.start(std::move(options));
  return {
    [self](const propose_ptr& x) { self->state.on_propose(x); },
    [self](const flush_result_ptr& x) { self->state.on_flushed(x); },
    [self](const applied_to& x) { self->state.on_applied(x); },
    [self](const peer::batch& x) { self->state.on_peer_batch(x); },
    [self](const peer::link_state& x) { self->state.on_link(x); },
    [self](atom::flush) { self->state.on_flush(); },
    [self](atom::tick) { self->state.on_tick(); },
    [self](atom::status) { return self->state.on_status(); },
  };
}

// -- life ---------------------------------------------------------------------

std::uint64_t wall_clock_ms() {
  using namespace std::chrono;
  auto now = system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(duration_cast<milliseconds>(now).count());
}

void raft_host_state::start(raft_host_options options) {
  options_ = std::move(options);
  for (auto& x : options_.groups)
    groups_.push_back(x.state.group);
  // A snapshot can bring back a group that was quarantined at the start.
  for (group_id g = 0; g < options_.cluster.groups; ++g)
    if (std::ranges::count(groups_, g) == 0)
      groups_.push_back(g);
  host_.emplace(options_.limits, std::move(options_.groups), options_.ids,
                options_.cluster);
  if (has_peers()) // a node alone looks at its ticks
    options_.port->open(static_cast<raft_host_actor>(self_));
  self_->set_exit_handler([this](const caf::exit_msg& m) { stop(m.reason); });
  self_->set_exception_handler([this](std::exception_ptr&) -> caf::error {
    options_.fatal("exception in the raft host");
    return caf::exit_reason::unhandled_exception;
  });
  on_tick(); // a group of one elects itself at its first tick
}

raft_host_state::~raft_host_state() {
  if (!host_)
    return;
  pass_on(wait_.take_all());
  host_->abandon(); // killed, or the drain took too long
  auto out = host_->take();
  for (const auto& x : out.answers)
    if (x.to)
      caf::anon_send(x.to, x.what);
  answer_outcomes(out);
  options_.port->close();
}

void raft_host_state::stop(const caf::error& why) {
  if (stopping_)
    return;
  stopping_ = why;
  self_->let_in();
  host_->close();
  pass_on(wait_.take_all());
  dispatch();
  // What was let in is refused in front of this flush, and not before it.
  flush_sent_ = true;
  self_->send(static_cast<raft_host_actor>(self_), atom::flush::value);
}

void raft_host_state::quit_if_idle() {
  if (stopping_ && host_->idle() && !flush_sent_)
    self_->quit(*stopping_);
}

// -- messages -----------------------------------------------------------------

void raft_host_state::on_propose(const propose_ptr& what) {
  if (!options_.waits_for_senders || stopping_) {
    host_->enqueue(what);
    return plan_flush();
  }
  wait_.add(what->from.id(), what, self_->clock().now());
  end_wait_if_due();
}

void raft_host_state::on_peer_batch(const peer::batch& what) {
  host_->receive(what);
  plan_flush();
}

void raft_host_state::on_link(const peer::link_state& state) {
  host_->link(state);
  plan_flush();
}

void raft_host_state::on_flush() {
  if (wait_timer_ && self_->clock().now() >= *wait_timer_) {
    // If this is a planned flush, that of the timer follows in its place.
    wait_timer_.reset();
    return end_wait_if_due();
  }
  flush_sent_ = false;
  if (has_peers())
    take_inputs();
  flush();
  quit_if_idle();
}

void raft_host_state::on_flushed(const flush_result_ptr& what) {
  self_->let_in();
  host_->flushed(*what);
  after_input();
}

void raft_host_state::on_applied(const applied_to& what) {
  host_->applied(what);
  after_input();
}

void raft_host_state::on_tick() {
  look_at_store();
  self_->let_in();
  take_inputs();
  host_->tick();
  // The time of skipped ticks has passed, too: no promise ends early.
  for (std::uint64_t i = 0; i < skipped_ticks_; ++i, ++ticks_)
    host_->tick();
  if (has_peers())
    flush();
  else
    dispatch();
  if (++ticks_ % snapshot_ticks == 0 || ticks_ == 1
      || (has_peers() && !options_.port->snapshot()->not_ready.empty()))
    publish();
  if (stopping_ && options_.drain_ticks-- == 0)
    return self_->quit(*stopping_);
  // A quiet member wakes only for every second tick, which sends heartbeats. A
  // quiet single node wakes only to publish its state.
  auto period = has_peers() ? 2 : snapshot_ticks;
  skipped_ticks_ = ticks_ % period == 0 && is_quiet() ? period - 1 : 0;
  self_->delayed_send(static_cast<raft_host_actor>(self_),
                      options_.tick * (skipped_ticks_ + 1), atom::tick::value);
}

bool raft_host_state::is_quiet() const {
  if (stopping_ || host_->unapplied_entries() != 0)
    return false;
  if (!has_peers())
    return !full_;
  auto last = options_.port->snapshot();
  return last->not_ready.empty() && last->missing.empty();
}

std::string raft_host_state::on_status() const {
  return host_->describe();
}

/// Nothing new goes where it would not be kept.
void raft_host_state::look_at_store() {
  host_->disk_space(options_.disk());
  host_->limit_snapshots(options_.snapshot_rate());
  for (auto group : groups_)
    if (options_.damaged(group))
      host_->set_aside(group);
}

// -- helpers ------------------------------------------------------------------

/// Ends the turn behind all that is in the mailbox.
void raft_host_state::plan_flush() {
  if (!std::exchange(flush_sent_, true))
    self_->send(static_cast<raft_host_actor>(self_), atom::flush::value);
}

/// Most waits of a busy node end early, so they share one timer.
void raft_host_state::end_wait_if_due() {
  const auto now = self_->clock().now();
  if (auto ready = wait_.take_due(now); !ready.empty()) {
    pass_on(std::move(ready));
    plan_flush();
  }
  if (const auto due = wait_.due(); due && !wait_timer_) {
    wait_timer_ = due;
    self_->delayed_send(static_cast<raft_host_actor>(self_), *due - now,
                        atom::flush::value);
  }
}

void raft_host_state::pass_on(std::vector<propose_ptr> proposals) {
  for (auto& x : proposals)
    host_->enqueue(std::move(x));
}

/// It runs before a sender can get its response and send again.
void raft_host_state::note_responses(const host::output& out) {
  for (const auto& order : out.apply)
    for (const auto& x : order->origins)
      wait_.note_response(x.from.id(), x.request);
  for (const auto& x : out.answers)
    wait_.note_response(x.to.id(), x.what->request);
}

void raft_host_state::after_input() {
  if (has_peers())
    return plan_flush();
  dispatch();
  quit_if_idle();
}

void raft_host_state::take_inputs() {
  for (const auto& input : options_.port->take())
    input(*host_);
}

void raft_host_state::flush() {
  host_->disk_space(options_.disk());
  host_->flush(options_.now(), options_.steady());
  dispatch();
}

void raft_host_state::dispatch() {
  auto out = host_->take();
  if (out.unknown_level != 0)
    return options_.fatal(unknown_level_text(out.unknown_level));
  note_responses(out);
  for (auto& batch : out.write) { // first: the disk is what everybody waits for
    auto order = std::make_shared<log_order>();
    order->from = static_cast<raft_host_actor>(self_);
    order->batch = std::move(batch);
    self_->send(options_.writer, log_order_ptr{std::move(order)});
  }
  if (!out.events.empty() || out.list_changed)
    publish(); // first: a greeting must not lag behind what peers were told
  if (!out.send.empty())
    options_.send(std::move(out.send));
  for (const auto& x : out.fetch)
    fetch(x);
  for (auto& order : out.apply) {
    JINDOU_ASSERT(order->group < options_.appliers.size());
    const auto& to = options_.appliers[order->group];
    if (options_.committed)
      options_.committed(*order);
    self_->send(to, apply_order_ptr{std::move(order)});
  }
  for (const auto& x : out.answers)
    if (x.to)
      self_->send(x.to, x.what);
  answer_outcomes(out);
  dispatch_to_node(out);
  report(out);
  if (!stopping_ && host_->writer_busy())
    self_->coalesce();
}

/// Carries out the output that only a cluster member has.
void raft_host_state::dispatch_to_node(host::output& out) {
  for (auto& x : out.snapshots)
    host::call_store(
      options_.snapshots, std::move(x),
      [port = options_.port](host_port::input y) { port->post(std::move(y)); });
  for (const auto& x : out.alarms) {
    host_log::note(x);
    if (x.kind == host_alarm::what::digest_odd)
      options_.diverged(x.group);
  }
  if (out.restart_above != 0)
    options_.restart_above(out.restart_above);
  if (out.removed)
    options_.removed();
}

void raft_host_state::fetch(const group_fetch& what) {
  auto answer = make_reply<stored_entries>([port = options_.port,
                                            what](result<stored_entries> x) {
    port->post([what, got = std::move(x)](host& to) { to.fetched(what, got); });
  });
  self_->send(options_.appliers[what.group],
              std::make_shared<fetch_entries>(
                fetch_entries{what.group, what.need.first, what.need.last,
                              what.need.bytes, std::move(answer)}));
}

void raft_host_state::publish() {
  auto now = std::make_shared<const raft_snapshot>(host_->snapshot());
  if (has_peers() && !stopping_)
    log_.note(*now, options_.cluster.cache_validity->serves(), full_,
              options_.steady());
  options_.port->publish(std::move(now));
}

void raft_host_state::report(const host::output& out) {
  for (const auto& x : out.events)
    if (x.event.what == raft::event::what::ready)
      log().debug(
        "[group-ready] this node is the leader of group {} in term {}", x.group,
        x.event.term);
  if (host_->store_full() != full_) {
    full_ = host_->store_full();
    if (full_)
      log().warn(
        "[store-full] the store cannot write new data, so this node rejects "
        "new messages and changes. {} log entries are not yet applied. Check "
        "the free disk space and the other storage log lines.",
        host_->unapplied_entries());
    else
      log().info("[store-has-room] the store can write again, this node "
                 "accepts new messages and changes");
  }
  if (options_.status) {
    options_.status->ready_groups
      = static_cast<std::uint32_t>(host_->ready_groups());
    options_.status->aside_groups
      = static_cast<std::uint32_t>(host_->aside_groups());
    options_.status->store_full = full_;
    options_.status->unapplied_entries = host_->unapplied_entries();
  }
  if (!options_.metrics)
    return;
  if (out.proposals != 0)
    options_.metrics->add(counter::proposals, out.proposals);
  if (out.refused != 0)
    options_.metrics->add(counter::proposals_refused, out.refused);
  if (out.late != 0)
    options_.metrics->add(counter::proposals_late, out.late);
}

} // namespace jindou::cluster
