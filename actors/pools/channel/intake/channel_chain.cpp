// A batch of submits: the handlers of the Distribute chain.

#include "actors/basics/moderation/payload_facts.hpp"
#include "actors/pools/channel/channel.hpp"
#include "actors/pools/channel/intake/channel_pace.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/dialects.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/policy.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/policy/send_rights.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// Ends the chain, and leaves the cause for the history and the traces.
step reject_batch(distribution& x, ruling why) {
  for (auto& item : x.batch().items)
    item.cause = why.cause;
  return step::stop(why.error);
}

bool has_lost_conversations(const channel_follower& of) {
  return (of.lists.flags() & command::channel_flags::lost_conversations) != 0;
}

bool has_final_messages(const channel_follower& of) {
  return of.owns_lists()
         && (of.lists.flags() & command::channel_flags::final_messages) != 0;
}

/// A lifetime would let a user remove a final message.
void drop_lifetimes(submit_batch& x, const channel_follower& of) {
  if (!x.system_device && has_final_messages(of))
    for (auto& item : x.items)
      item.expire = 0;
}

/// The members of a later group with that id could read the message. The
/// replicas reject a message for notes that do not exist.
bool is_unknown_group(const channel_lists& x, const option_values& options) {
  return x.key.type == channel_type::group
         && !has_rule(options, dialect_rule::back_end_is_checked)
         && (x.flags() & command::channel_flags::exists) == 0
         && x.readers().empty() && ticket_of_notes(x.key).empty();
}

/// Returns what the channel actor knows about a sender without a read.
policy::chat_facts cached_facts_of(distribution& x, const channel_follower& of,
                                   const channel_services& services) {
  namespace fact = policy::fact;
  // The user actor has checked the bans. Only a group has roles.
  policy::chat_facts res{
    fact::bans | fact::member
    | (of.key().type == channel_type::group ? 0 : fact::role)};
  if (x.batch().system_device) {
    res.from = policy::origin::back_end;
    res.known |= fact::accounts;
    // As in WuKongIM v2, its commands ignore the flags of the base channel.
    res.member.flags = of.owns_lists() ? of.lists.flags() : 0;
    return res;
  }
  res.member = of.lists.facts_of(x.from_uid);
  res.is_system = services.is_system(x.from_uid);
  const auto peer = policy::peer_of(of.key(), x.from_uid);
  res.peer_is_system = !peer.empty() && services.is_system(peer);
  if (of.reader.knows_accounts(x.from->arrived_ns()))
    res.known |= fact::accounts;
  return res;
}

/// The cached facts have no number of members, so this only stops watchers. The
/// user actor checks the members, if an option limits them.
void reject_mentions_of_all(submit_batch& x, const policy::chat_facts& sender,
                            const option_values& options) {
  if (x.system_device || sender.is_system)
    return;
  const auto why
    = moderation::may_mention_all(options.moderation, sender.member);
  if (why == errc::none)
    return;
  for (auto& item : x.items)
    if (item.verdict == errc::none
        && moderation::facts_of_payload(item.payload).mentions_all)
      item.verdict = why;
}

/// Ends a batch that only asks about its sender. Its messages come later, so it
/// does not count as an event.
step answer_check(distribution& x) {
  if (!x.batch().check_only)
    return step::next();
  x.from->answer(errc::none);
  return step::stop(errc::none);
}

} // namespace

void channel_services::build_chains() {
  auto make = [this](event_type event) {
    auto res = std::make_shared<handler_chain<distribution>>(
      event, *stats, config->scheduler.handler_time);
    res->add("rates", &channel_state::check_rate)
      .add("view", &channel_state::check_view)
      .add("permission", &channel_state::check_permission);
    if (!config->webhook.before_send_addr.empty())
      res->add("before_send", &answer_check);
    res->add("pace", &pace_handler::check_pace)
      .add("contacts", &channel_state::count_contact)
      .add("conversations", &channel_state::open_conversations)
      .add("store", &channel_state::build_records)
      .add("replicate", &channel_state::replicate)
      .add("post_process", &channel_state::post_process);
    return res;
  };
  distribute = make(event_type::distribute);
  store = make(event_type::store);
  for (auto x : {event_type::channel_create, event_type::channel_update,
                 event_type::channel_delete, event_type::subscriber_add,
                 event_type::subscriber_remove})
    orders[x] = {*stats, x, "replicate"};
  sync = {*stats, event_type::sync, "resolve"};
  distributed = {*stats, event_type::distribute};
  stored = {*stats, event_type::store};
}

void channel_state::advance(std::unique_ptr<distribution> x) {
  auto* batch = x.get();
  auto& chain = batch->pushed ? services_->distribute : services_->store;
  step res;
  try {
    res = chain->run(*batch);
  } catch (const std::exception& e) {
    return try_again_or_set_aside(std::move(x), e.what());
  }
  if (res.what == step::kind::stop) {
    batch->refuse(res.error, *services_);
    note_if_made_up();
  } else if (res.what == step::kind::pending && res.again) {
    blocked_ = std::move(x);
  } else if (res.what == step::kind::pending) {
    in_flight_.push_back(std::move(x));
  }
}

step channel_state::check_rate(distribution& x) {
  auto& self = *x.self;
  auto& services = *self.services_;
  auto limit = services.send_rate();
  // HTTP is trusted; what runs once more after a fault has paid.
  const auto charge_only = x.batch().charge_only;
  if (!limit.limited() || (!x.batch().from && !charge_only) || x.failed
      || self.bucket_.admit(limit, x.size, services.steady_ms()))
    return charge_only && x.channel.type != channel_type::group
             ? step::stop(errc::none)
             : step::next();
  services.stats->add(counter::sends_rate_limited, x.size);
  return reject_batch(
    x, {errc::rate_limited, rejection_cause::channel_rate_limited});
}

step channel_state::check_view(distribution& x) {
  if (auto turn = x.self->keep_order(x); turn.what != step::kind::next)
    return turn;
  return x.self->follower_.need_lists(x.from->arrived_ns());
}

/// The chain runs this step again after each read.
step channel_state::check_permission(distribution& x) {
  auto& of = x.self->follower_;
  const auto& services = *x.self->services_;
  const auto came = x.from->arrived_ns();
  // An edit has its own check. Here, a forbidden one must only not use the cap.
  if (x.batch().charge_only && !pace_handler::pace_rules(*x.self).apply())
    return step::stop(errc::none);
  if (x.batch().once && is_unknown_group(of.lists, *services.config))
    return reject_batch(x, {errc::not_found});
  for (auto facts = cached_facts_of(x, of, services);;) {
    const auto res = policy::decide(policy::action::send, of.key(), x.from_uid,
                                    facts, *services.config);
    if (res.needs == 0 && res.why != errc::none)
      return reject_batch(x, res.why);
    if (res.needs == 0) {
      reject_mentions_of_all(x.batch(), facts, *services.config);
      return step::next();
    }
    if (res.needs == policy::fact::accounts)
      return of.reader.ask_accounts(came);
    const auto of_peer = res.needs == policy::fact::peer;
    const auto type = of_peer ? channel_type::person : of.key().type;
    const auto owner = of_peer ? policy::peer_of(of.key(), x.from_uid)
                               : std::string_view{of.lists.key.id};
    const auto* view = of.reader.person(owner, x.from_uid, came, type);
    if (view == nullptr)
      return of.reader.ask_person(owner, x.from_uid, came, type);
    if (of_peer)
      facts.peer = *view;
    else
      facts.member.role = view->role;
    facts.known |= res.needs;
  }
}

/// The first message of two people and of a customer does, and every command,
/// since who is off line finds there what it missed. Elsewhere lists make them:
/// those of subscribers, or with allow lists between persons those. A closed
/// service checks each chat again, because its lists need not have made both.
bool channel_state::makes_conversations() const {
  using namespace channel_type;
  if (!follower_.owns_lists())
    return follower_.key().type != data && follower_.key().type != live;
  if (follower_.key().type == person && services_->config->client_api.closed_on)
    return true;
  return (follower_.last_seq() == 0 || has_lost_conversations(follower_)
          || (opener_ && opener_->refused()))
         && (follower_.key().type == customer_service
             || (follower_.key().type == person
                 && services_->config->auth.whitelist_off_of_person));
}

/// Has them stored first: what is acknowledged can be found by who missed it.
/// Two people need both. Elsewhere a group that does not take them holds up
/// nobody; the next message tries again.
step channel_state::open_conversations(distribution& x) {
  auto& self = *x.self;
  auto& opener = self.opener_;
  if (x.asked_for_conversations && self.follower_.owns_lists()
      && self.follower_.key().type == channel_type::person && opener
      && opener->refused())
    return step::stop(opener->refusal());
  if (x.asked_for_conversations || !x.has_stored_items()
      || !self.makes_conversations())
    return step::next();
  // Whoever has no conversation yet is told of no command from before.
  if (auto known = self.follower_.need_last_seq(x.from->arrived_ns());
      known.what != step::kind::next)
    return known;
  // Most conversations of a command channel may stem from another node. Nearly
  // all chats of a closed service have theirs.
  auto only_unopened = self.follower_.owns_lists()
                         ? self.services_->config->client_api.closed_on
                             && !has_lost_conversations(self.follower_)
                         : static_cast<bool>(self.services_->slots->barrier);
  if (!opener)
    opener = std::make_unique<conversation_opener>(
      self.follower_.key(), self.services_->groups(),
      self.proposer(only_unopened));
  if (opener->busy()) // asked for by one that waited for too long
    return step::retry();
  auto receivers
    = x.receivers
        ? std::vector{x.receivers}
        : self.follower_.lists.receivers(self.follower_.pushes.quiet());
  x.asked_for_conversations = opener->open(
    receivers, self.follower_.lists.readers(), self.follower_.last_seq());
  return opener->busy() ? step::retry() : step::next();
}

/// Beside the records of other batches, if all together stay within one round
/// of the log. A proposal has the earliest deadline of its batches, so a late
/// HTTP call must not share one with SENDs or with fresh calls.
step channel_state::build_records(distribution& x) {
  constexpr std::int64_t deadline_spread_ms = 1'000;
  auto& self = *x.self;
  auto& to = self.proposal_;
  const auto deadline = x.batch().deadline;
  if (to.block) {
    auto bytes = to.block->size();
    for (auto& item : x.batch().items)
      bytes += item.payload.size();
    if (bytes > limits::proposal_batch_bytes_max / 2
        || to.ends.size() + x.size > limits::proposal_batch_entries_max
        || std::abs(to.deadline - deadline) > deadline_spread_ms)
      self.send_proposal();
  }
  if (!to.block) {
    to.group = self.services_->slots->group_of_hash(self.follower_.hash());
    to.request = ++self.last_request_;
    to.block = std::make_shared<byte_vector>();
  }
  to.deadline = to.ends.empty() ? deadline : std::min(to.deadline, deadline);
  const auto& of = self.follower_;
  const auto has_version = !of.owns_lists() && !has_two_ends(of.key());
  drop_lifetimes(x.batch(), of);
  x.is_final = has_final_messages(of);
  x.build(*self.services_, of.chan_no(),
          has_version ? of.lists.assigned_version() : 0, to.block);
  return step::next();
}

step channel_state::replicate(distribution& x) {
  auto& self = *x.self;
  x.since_ms = self.services_->steady_ms();
  self.services_->traces->proposed(x.batch());
  if (x.ends.empty()) {
    x.done = true;
    return self.in_flight_.empty() ? step::next() : step::wait();
  }
  x.request = self.proposal_.request;
  x.first = self.proposal_.ends.size();
  self.proposal_.ends.insert(self.proposal_.ends.end(), x.ends.begin(),
                             x.ends.end());
  return step::wait();
}

void channel_state::send_proposal() {
  if (!proposal_.ends.empty())
    proposer()(std::make_shared<propose>(std::exchange(proposal_, {})));
}

/// Batches go on in the order in which they were proposed.
void channel_state::settle_submits(const applied_ptr& x) {
  auto same = [&](auto& f) { return f->request == x->request; };
  auto i = std::find_if(in_flight_.begin(), in_flight_.end(), same);
  if (x->request == 0 || i == in_flight_.end())
    return;
  auto first = follower_.chan_no() == 0 && !x->results.empty();
  follower_.count(x->results);
  if (first)
    note_if_made_up();
  for (; i != in_flight_.end(); ++i) // those without records stand between
    if (same(*i)) {
      (*i)->came_as_news = x->request == told_request_;
      (*i)->settle(x, *services_);
    }
  while (!in_flight_.empty() && in_flight_.front()->done)
    advance(in_flight_.pop_front());
}

step channel_state::post_process(distribution& x) {
  auto& self = *x.self;
  for (auto& res : x.results) {
    if (res.duplicate)
      self.services_->stats->add(counter::sends_duplicate);
    if (res.payload_differs)
      self.services_->stats->add(counter::sends_duplicate_other_payload);
  }
  pace_handler::settle_pace(self, x);
  x.answer(*self.services_);
  // Stored messages already have their time.
  const auto now = x.rare ? self.services_->now_ms() : 0;
  auto content = x.pushed ? x.content(now) : nullptr;
  if (content) {
    if (x.relayed) // It may have waited for a long time.
      self.relay_senders_.add(x.from_uid, self.services_->steady_ms());
    self.follower_.pass_on(*content, x.receivers);
    self.follower_.push(std::move(content), x.receivers);
  }
  return step::next();
}

} // namespace jindou::actors
