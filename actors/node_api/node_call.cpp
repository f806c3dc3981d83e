#include "actors/node_api/node_call.hpp"

#include "actors/pools/proposals.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/raft/cache_validity.hpp"

#include <functional>
#include <map>

namespace jindou::actors {

std::vector<std::vector<std::size_t>>
places_by_group(const std::vector<group_id>& groups, std::size_t most) {
  std::vector<std::vector<std::size_t>> res;
  std::map<group_id, std::size_t> open;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const auto [at, is_new] = open.try_emplace(groups[i]);
    if (is_new || res[at->second].size() == most) {
      at->second = res.size();
      res.emplace_back();
    }
    res[at->second].push_back(i);
  }
  return res;
}

node_call::node_call(node_port& port, std::shared_ptr<loop_gate> loop,
                     clock::duration timeout, write_deadline writes_until)
    : port_(port),
      loop_(std::move(loop)),
      timeout_(timeout),
      deadline_(loop_->now() + timeout),
      writes_until_(writes_until) {
  // nop
}

waiting<void> node_call::pause(clock::duration time) {
  const reply_slots never_answered{loop_, loop_->now() + time, 1};
  co_await never_answered.wait();
  renew_deadline();
}

bool node_call::has_read_lease(data_owner owner) const {
  return !in_cluster()
         || port_.slots().cache_validity->has_read_lease(group_of(owner));
}

data_owners node_call::data_groups() const {
  data_owners res;
  for (group_id group = 1; group < port_.slots().groups.size(); ++group)
    res.push_back(data_owner::group(group));
  return res;
}

data_owners all_groups(const node_call& call) {
  auto res = call.data_groups();
  res.push_back(data_owner::cluster());
  return res;
}

// -- barriers -----------------------------------------------------------------

/// The barriers of one call. Only the thread of its loop uses this state.
struct node_call::barrier_state {
  /// The groups in which the node has caught up since the call began.
  group_set passed;
  group_set changed;
  bool asked_ahead = false;
  /// The groups of the latest read barrier, and the function that ends its
  /// wait.
  group_set awaited;
  std::function<void(result<void>)> wake;

  void on_passed_ahead(const group_set& groups) {
    passed |= groups;
    if (wake && (awaited & ~passed).none())
      wake({});
  }
};

namespace {

template <class State>
State& made_on_demand(std::shared_ptr<State>& x) {
  if (!x)
    x = std::make_shared<State>();
  return *x;
}

void ask_for_barrier(const slot_map& map, const auto& groups,
                     bool until_visible, reply_ptr<void> answer) {
  auto x = std::make_shared<barrier>();
  for (group_id group = 0; group < map.groups.size(); ++group)
    if (groups[group])
      x->groups.push_back(group);
  x->in_force = until_visible;
  x->answer = std::move(answer);
  map.barrier(std::move(x));
}

} // namespace

void node_call::add_unpassed(group_set& to, data_owner owner) {
  if (const auto group = group_of(owner);
      !made_on_demand(barriers_).passed[group])
    to.set(group);
}

void node_call::add_unpassed(group_set& to, const data_owners& owners) {
  for (const auto owner : owners)
    add_unpassed(to, owner);
}

/// An election may take much of the time of a call, so a barrier has its own
/// deadline.
waiting<result<void>> node_call::pass_barrier(group_set groups,
                                              bool until_visible,
                                              clock::duration time) {
  if (groups.none())
    co_return result<void>{};
  const pending_replies<void> replies{loop_, loop_->now() + time, 1};
  auto& state = made_on_demand(barriers_);
  if (!until_visible) {
    state.awaited = groups;
    state.wake = replies.receiver();
  }
  ask_for_barrier(port_.slots(), groups, until_visible, replies.reply());
  const auto outcome = co_await replies.one();
  renew_deadline();
  if (!outcome)
    co_return until_visible ? errc::unknown : errc::unavailable;
  state.passed |= groups;
  if (until_visible)
    state.changed &= ~groups;
  co_return result<void>{};
}

waiting<result<void>> node_call::pass_for_read(group_set groups) {
  auto res = co_await pass_barrier(groups, false, lag_max_.value_or(timeout_));
  if (res || !lag_max_)
    co_return res;
  stale_ = true;
  co_return result<void>{};
}

void node_call::tolerate_lag(clock::duration time) {
  lag_max_ = time;
  stale_ = in_cluster() && time == clock::duration::zero();
}

waiting<result<void>> node_call::catch_up(const data_owners& owners) {
  group_set groups;
  if (in_cluster())
    add_unpassed(groups, owners);
  return pass_barrier(groups, false, timeout_);
}

waiting<result<void>> node_call::catch_up(data_owner owner) {
  return catch_up(data_owners{owner});
}

/// No read depends on this barrier, because one of its groups may just have
/// lost its leader. A read still asks for its own barrier if this one has not
/// finished, and continues when either finishes.
void node_call::catch_up_ahead() {
  if (!in_cluster()
      || std::exchange(made_on_demand(barriers_).asked_ahead, true))
    return;
  const auto& map = port_.slots();
  group_set groups;
  for (group_id group = 1; group < map.groups.size(); ++group)
    groups[group] = map.cache_validity->has_read_lease(group);
  if (groups.none())
    return;
  auto done = [loop = loop_, weak = std::weak_ptr{barriers_},
               groups](const result<void>& outcome) {
    if (outcome)
      loop->post([weak, groups] {
        if (auto state = weak.lock())
          state->on_passed_ahead(groups);
      });
  };
  ask_for_barrier(map, groups, false, make_reply<void>(std::move(done)));
}

void node_call::note_change(data_owner owner) {
  if (in_cluster())
    made_on_demand(barriers_).changed.set(group_of(owner));
}

bool node_call::has_changes() const {
  return barriers_ && barriers_->changed.any();
}

waiting<result<void>> node_call::wait_until_visible() {
  return pass_barrier(barriers_ ? barriers_->changed : group_set{}, true,
                      timeout_);
}

// -- proposals and messages ---------------------------------------------------

namespace {

waiting<result<applied_list>>
await_proposal(waiting<result<applied_list>> reply, write_record writes) {
  auto res = co_await std::move(reply);
  writes.settle(res ? errc::none : res.error());
  co_return res;
}

waiting<result<command::applied>>
only_result_of(waiting<result<applied_list>> reply) {
  auto done = co_await std::move(reply);
  CO_TRY(first_error(done));
  co_return done->empty() ? command::applied{} : done->front();
}

} // namespace

result<void> first_error(const result<applied_list>& done) {
  TRY(done);
  for (const auto& x : *done)
    if (x.error != errc::none)
      return x.error;
  return {};
}

waiting<result<applied_list>>
node_call::propose(data_owner owner,
                   const std::vector<command::any>& commands) {
  const auto replies = expect<applied_list>();
  auto records = proposal_of(group_of(owner), commands);
  if (!records) {
    replies.receiver()(records.error());
    return replies.one();
  }
  limit_write(**records);
  work.bytes_written += (*records)->block->size();
  port_.propose(*std::move(records), replies.reply());
  return await_proposal(replies.one(), writes);
}

waiting<result<command::applied>> node_call::apply(data_owner owner,
                                                   command::any x) {
  std::vector<command::any> commands;
  commands.push_back(std::move(x));
  return only_result_of(propose(owner, commands));
}

waiting<result<applied_list>> node_call::propose_all(proposal_list all) {
  if (all.error() != errc::none)
    co_return all.error();
  // A group without a leader must not leave the other groups changed.
  if (in_cluster() && all.size() > 1)
    CO_TRY(co_await catch_up(all.owners()));
  applied_list res;
  for (auto wave = all.take_wave(); !wave.empty(); wave = all.take_wave()) {
    renew_deadline();
    const auto began_ms = boot_clock_ms();
    const auto replies = expect<applied_list>(wave.size());
    for (std::size_t i = 0; i < wave.size(); ++i) {
      auto x = std::make_shared<jindou::propose>();
      x->group = group_of(wave[i].owner);
      work.bytes_written += wave[i].block.size();
      x->block = std::make_shared<byte_vector>(std::move(wave[i].block));
      x->ends = std::move(wave[i].ends);
      limit_write(*x);
      port_.propose(std::move(x), replies.reply(i));
    }
    const auto outcomes = co_await replies.all();
    for (const auto& done : outcomes) {
      CO_TRY(first_error(done));
      res.insert(res.end(), done->begin(), done->end());
    }
    if (adds_only_messages_)
      writes_until_
        = deadline_after_wave(writes_until_, began_ms, boot_clock_ms());
  }
  co_return res;
}

namespace {

result<submit_outcome> outcome_of_submit(const submit_batch* back, errc e) {
  if (e != errc::none)
    return e;
  if (back == nullptr || back->items.empty())
    return errc::lost;
  const auto& item = back->items[0];
  return submit_outcome{item.verdict, item.message_id,  item.cause,
                        item.wait_ms, item.veto_reason, item.seq};
}

} // namespace

waiting<std::vector<submit_outcome>>
node_call::submit_all(std::vector<submit_batch> all, traces_ptr traces) {
  const auto began_ms = boot_clock_ms();
  const auto replies = expect<submit_outcome>(all.size());
  for (std::size_t i = 0; i < all.size(); ++i) {
    traces->read_over_http(all[i]);
    limit_write(all[i]);
    auto answered
      = [to = replies.receiver(i), traces](channel_batch& x, errc e) {
          auto* back = std::get_if<submit_batch>(&x);
          if (back != nullptr)
            traces->answered_over_http(*back, e);
          to(outcome_of_submit(back, e));
        };
    const auto is_rejected
      = !all[i].items.empty() && all[i].items[0].verdict != errc::none;
    const auto delivery = std::make_shared<channel_delivery>(
      channel_batch{std::move(all[i])}, 1, std::move(answered));
    if (is_rejected)
      delivery->answer(errc::none);
    else
      port_.deliver_channel(delivery);
  }
  const auto outcomes = co_await replies.all();
  std::vector<submit_outcome> res;
  res.reserve(outcomes.size());
  for (const auto& x : outcomes) {
    res.push_back(x ? *x : submit_outcome{x.error()});
    writes.settle(res.back().verdict);
  }
  if (adds_only_messages_
      && std::ranges::count(res, errc::unknown, &submit_outcome::verdict) == 0)
    writes_until_
      = deadline_after_wave(writes_until_, began_ms, boot_clock_ms());
  co_return res;
}

} // namespace jindou::actors
