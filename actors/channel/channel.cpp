#include "actors/channel/channel.hpp"

#include "actors/channel/list_effects.hpp"
#include "actors/inspection/hold.hpp"
#include "actors/log.hpp"
#include "messages/channel_id.hpp"
#include "messages/command.hpp"
#include "messages/hash.hpp"
#include "messages/limits.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace jindou::actors {

channel_actor::behavior_type
channel(channel_pointer self, channel_services_ptr services, channel_key key) {
  self->state.start(self, std::move(services), std::move(key));
  return {
    [self](const channel_delivery_ptr& x) {
      self->guarded(1, [&] { self->state.on_delivery(x); });
    },
    [self](const channel_fetched& x) {
      self->guarded(0, [&] { self->state.on_channel(x); });
    },
    [self](const person_fetched& x) {
      self->guarded(0, [&] { self->state.on_person(x); });
    },
    [self](atom::tick) { self->reminded([&] { self->state.on_tick(); }); },
    [self](atom::idle) { self->guarded(0, [&] { self->state.on_idle(); }); },
    [self](atom::status) { // being asked is no activity
      self->reminded([&] { self->state.work(); });
      return self->state.on_status();
    },
    [self](const applied_ptr& x) {
      self->guarded(0, [&] { self->state.on_applied(x); });
    },
  };
}

// -- life ---------------------------------------------------------------------

void channel_state::start(channel_pointer self, channel_services_ptr services,
                          channel_key key) {
  self_ = self;
  services_ = std::move(services);
  key_ = std::move(key);
  lists_.key = {key_.type, std::string{without_command_suffix(key_.id)}};
  hash_ = hash_of_channel(key_.type, key_.id);
  owns_lists_ = key_ == lists_.key;
  reader_.start(self, *services_->slots);
  pushes_.start(services_, hash_);
  self->set_quarantine([this](std::string_view why) { on_fault(why); });
}

void channel_state::on_idle() {
  if (self_->lease()->depth() != 0 || !in_flight_.empty()
      || pushes_.has_gathered() || lists_.has_listeners()
      || inspection::is_held(*self_->lease()))
    return work();
  if (!self_->lease()->retire()) // a delivery is on its way
    return;
  services_->forget(directory_key(key_), self_->lease().get());
  self_->quit();
}

void channel_state::on_tick() {
  auto now = services_->steady_ms();
  auto limit
    = now - std::chrono::milliseconds{limits::request_deadline}.count();
  for (auto& x : in_flight_)
    if (x->since_ms < limit)
      x->refuse(errc::unknown, *services_);
  refuse_late(now, limit);
  if (order_)
    order_->answer_if_late(limit);
  if (!followed_.empty())
    followed_.front()->answer_if_late(limit);
  propose_effects(); // whatever an event that failed has left behind
  work();
}

namespace {

/// Whether somebody waits for the answer. The end of a subscription whose
/// session has gone is said once and must be heard.
bool may_be_refused(const channel_delivery& x) {
  return !x.answered()
         && (std::holds_alternative<submit_batch>(x.content)
             || std::holds_alternative<subscription>(x.content));
}

} // namespace

/// Nothing of what still waits was proposed: it can be sent again. Orders and
/// reads have a deadline of their own at whoever asks.
void channel_state::refuse_late(std::int64_t now_ms, std::int64_t limit_ms) {
  auto late = [=](std::int64_t& since_ms) {
    if (since_ms == 0)
      since_ms = now_ms;
    return since_ms < limit_ms;
  };
  if (blocked_ && late(blocked_->since_ms))
    std::exchange(blocked_, nullptr)->refuse(errc::unavailable, *services_);
  if (auto& x = blocked_subscription_.x;
      x && late(blocked_subscription_.since_ms) && may_be_refused(*x))
    std::exchange(blocked_subscription_, {}).x->answer(errc::unavailable);
  for (auto* line : {&retries_, &waiting_})
    for (auto& waits : *line)
      if (waits.x && late(waits.since_ms) && may_be_refused(*waits.x)) {
        if (auto* batch = std::get_if<submit_batch>(&waits.x->content))
          services_->distributed.ended(waits.x->arrived_ns(), steady_ns(),
                                       batch->items.size(),
                                       batch->items.size());
        std::exchange(waits.x, nullptr)->answer(errc::unavailable);
      }
}

std::string channel_state::on_status() const {
  auto waits_for = reader_.busy()                  ? "its record and lists"
                   : order_ || !in_flight_.empty() ? "the log"
                                                   : "nothing";
  return fmt::format("{}waits_for {}\nbatches_in_log {}\nbatches_behind {}\n",
                     lists_.describe(), waits_for, in_flight_.size(),
                     waiting_.size());
}

// -- messages -----------------------------------------------------------------

void channel_state::on_delivery(const channel_delivery_ptr& x) {
  waiting_.push_back({x});
  work();
}

void channel_state::on_applied(const applied_ptr& x) {
  if (order_ && order_->settle(*x, services_->steady_ms())) {
    if (x->error == errc::none && order_->has_more_parts())
      advance_order();
    else
      finish_order(x->error);
  } else if (!followed_.empty()
             && followed_.front()->settle(*x, services_->steady_ms())) {
    propose_effects();
  } else if (opener_ && opener_->settle(*x)) {
    if (blocked_ && !opener_->busy())
      resume();
  } else {
    settle_submits(x);
  }
  // The first message of a chat has made all conversations that there will be.
  if (opener_ && !opener_->busy() && !makes_conversations())
    opener_.reset();
  work();
}

void channel_state::on_channel(const channel_fetched& x) {
  reader_.settle(x);
  if (x.view && (x.last_seq_only || owns_lists_)) {
    last_seq_ = std::max(last_seq_, x.view->last_seq);
    knows_last_seq_ = true;
  }
  if (x.view && !x.last_seq_only) {
    pushes_.flush(lists_); // to those who were receivers then
    lists_.assign(*x.view, pushes_.quiet());
    if (owns_lists_)
      chan_no_ = x.view->chan_no;
  }
  resume();
  work();
}

void channel_state::on_person(const person_fetched& x) {
  reader_.settle(x);
  resume();
  work();
}

// -- the queue ----------------------------------------------------------------

void channel_state::work() {
  if (waiting_.size() < limits::turn_batches_max && self_->more_waits())
    return;
  take_waiting();
  send_proposal();
  pushes_.flush(lists_);
}

void channel_state::take_waiting() {
  while (!blocked_ && !blocked_subscription_.x && !order_) {
    auto& line = retries_.empty() ? waiting_ : retries_;
    if (line.empty())
      return;
    if (!line.front().x) { // it waited for too long
      line.pop_front();
      continue;
    }
    if (inspection::pace_of(*self_->lease()) == inspection::pace::none)
      return;
    auto next = line.pop_front();
    if (std::holds_alternative<submit_batch>(next.x->content)) {
      auto x = std::make_unique<distribution>(*this, std::move(next.x));
      x->since_ms = next.since_ms;
      x->failed = next.failed;
      x->event = x->pushed ? &services_->distributed : &services_->stored;
      advance(std::move(x));
    } else if (std::holds_alternative<channel_order>(next.x->content)) {
      begin_order(std::move(next.x));
    } else if (std::holds_alternative<history_request>(next.x->content)) {
      begin_history(next.x);
    } else {
      begin_subscription(std::move(next));
    }
  }
}

/// Goes on with what has stopped the queue for a read.
void channel_state::resume() {
  if (order_ && !order_->part_in_flight())
    advance_order();
  else if (blocked_)
    advance(std::exchange(blocked_, nullptr));
  else if (blocked_subscription_.x)
    begin_subscription(std::exchange(blocked_subscription_, {}));
}

void channel_state::on_fault(std::string_view why) {
  log().error("[event-failed] channel failed on an event: {}", why);
  send_proposal(); // what stood before the event that failed
  pushes_.flush(lists_);
  if (order_ && !order_->part_in_flight())
    finish_order(errc::quarantined);
  // The queue goes on behind the event that failed.
  self_->send(channel_actor{self_}, atom::idle::value);
}

/// Numbers a proposal, unless that was done while it was built.
propose_fun channel_state::proposer() {
  return [this](propose_ptr x) {
    auto request = x->request == 0 ? ++last_request_ : x->request;
    x->request = request;
    x->from = channel_actor{self_};
    auto& ports = services_->slots->groups[x->group];
    self_->send(ports.host, std::move(x));
    return request;
  };
}

/// Anybody may name a channel. One that nobody has made or written to must not
/// stay for its idle time, but who comes back finds the rate as it was.
void channel_state::note_if_made_up() {
  self_->lease()->passing
    = chan_no_ == 0 && lists_.flags() == 0
      && bucket_.full(services_->send_rate(), services_->steady_ms());
}

void channel_state::begin_history(const channel_delivery_ptr& x) {
  auto request = std::make_shared<history_request>(
    std::move(std::get<history_request>(x->content)));
  request->answer = make_reply<history>(
    [services = services_, came = x->arrived_ns(), began = steady_ns(),
     to = std::move(request->answer)](result<history> got) {
      auto failed = !got && is_fault(got.error());
      services->sync.ended(came, began, 1, failed ? 1 : 0);
      to->answer(std::move(got));
    });
  self_->send(services_->slots->ports_of_hash(hash_).applier,
              std::move(request));
  x->answer(errc::none);
}

/// Stops the queue until the view is there, as a batch of submits does.
void channel_state::begin_subscription(waiting_batch next) {
  auto& what = std::get<subscription>(next.x->content);
  auto asks_lists = what.wanted || key_.type != channel_type::data;
  if (asks_lists && !reader_.has_view(lists_.key, owns_lists_)) {
    if (auto e = reader_.ask_channel(lists_.key, false).error; e != errc::none)
      return next.x->answer(e);
    blocked_subscription_ = std::move(next);
    return;
  }
  what.verdict
    = what.wanted ? lists_.subscribe(what) : lists_.unsubscribe(what);
  next.x->answer(errc::none);
  note_if_made_up();
}

// -- orders -------------------------------------------------------------------

void channel_state::begin_order(channel_delivery_ptr x) {
  send_proposal(); // the order of the queue is the order of the log
  order_ = std::make_unique<list_change>(std::move(x), services_->steady_ms());
  order_began_ns_ = steady_ns();
  reader_.forget_failure();
  advance_order();
}

/// Proposes once it is known how far the channel is, if that matters: nothing
/// can be stored in between.
void channel_state::advance_order() {
  auto group = services_->slots->group_of_hash(hash_);
  auto e = knows_last_seq_ || !has_new_members(key_, order_->order().commands)
             ? order_->propose_part(group, proposer())
             : reader_.ask_channel(key_, true).error;
  if (e != errc::none)
    finish_order(e);
}

void channel_state::finish_order(errc outcome) {
  pushes_.flush(lists_); // to those who were receivers before
  auto done = std::move(order_);
  auto& commands = done->order().commands;
  services_->orders.at(done->order().event)
    .ended(done->from().arrived_ns(), order_began_ns_, 1,
           is_fault(outcome) ? 1 : 0);
  if (outcome != errc::none) {
    reader_.forget_view(); // what became of it is not known
    return done->answer(outcome);
  }
  auto loaded = reader_.has_view(lists_.key, true);
  for (std::size_t i = 0; i < commands.size(); ++i) {
    // A list that is added to often names those who are on it already.
    auto adds = std::holds_alternative<command::members_add>(commands[i]);
    if (done->results()[i].changed > 0)
      services_->traces->listed(hash_, commands[i], [&](auto& uid) {
        return !loaded || lists_.subscribers().contains(uid) != adds;
      });
  }
  if (loaded && owns_lists_)
    lists_.edit(commands, done->results(), pushes_.quiet());
  done->plan_effects(last_seq_, services_->groups());
  followed_.push_back(std::move(done));
  propose_effects();
}

/// One order follows the other, so that the last one counts.
void channel_state::propose_effects() {
  while (!followed_.empty()
         && !followed_.front()->propose_effects(proposer())) {
    followed_.pop_front()->answer();
    if (!followed_.empty())
      followed_.front()->touch(services_->steady_ms());
  }
}

} // namespace jindou::actors
