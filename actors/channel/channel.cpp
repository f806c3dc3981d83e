#include "actors/channel/channel.hpp"

#include "actors/inspection/hold.hpp"
#include "actors/log.hpp"
#include "messages/channel_id.hpp"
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

// -- life
// -----------------------------------------------------------------------

void channel_state::start(channel_pointer self, channel_services_ptr services,
                          channel_key key) {
  self_ = self;
  services_ = std::move(services);
  key_ = std::move(key);
  lists_key_ = {key_.type, std::string{without_command_suffix(key_.id)}};
  hash_ = hash_of_channel(key_.type, key_.id);
  self->set_quarantine([this](std::string_view why) { on_fault(why); });
}

void channel_state::on_idle() {
  if (self_->lease()->depth() != 0 || !in_flight_.empty() || gathered_
      || (listeners_ && !listeners_->empty())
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
      x->refuse(errc::unknown, [this] { return next_id(); });
  refuse_late(now, limit);
  for (auto* x : {order_.get(),
                  followed_.empty() ? nullptr : followed_.front().order.get()})
    if (x && x->stands_still(limit))
      std::get<channel_order>(x->from->content).answer->answer(errc::unknown);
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
    std::exchange(blocked_, nullptr)->refuse(errc::unavailable, [this] {
      return next_id();
    });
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
  auto waits_for = fetching_                       ? "its record and lists"
                   : order_ || !in_flight_.empty() ? "the log"
                                                   : "nothing";
  return fmt::format("members {}\ndenied {}\nallowed {}\nlisteners {}\n"
                     "waits_for {}\nbatches_in_log {}\nbatches_behind {}\n",
                     subscribers_.size(), denied_.size(), allowed_.size(),
                     listeners_ ? listeners_->size() : 0, waits_for,
                     in_flight_.size(), waiting_.size());
}

// -- messages -----------------------------------------------------------------

void channel_state::on_delivery(const channel_delivery_ptr& x) {
  waiting_.push_back({x});
  work();
}

void channel_state::on_applied(const applied_ptr& x) {
  if (order_ && order_->request == x->request)
    return on_order_part(*x);
  if (readers_ && readers_->under_way.contains(x->request))
    return on_conversations(*x);
  if (!followed_.empty() && followed_.front().under_way.contains(x->request))
    return on_effect(*x);
  auto same = [&](auto& f) { return f->request == x->request; };
  auto i = std::find_if(in_flight_.begin(), in_flight_.end(), same);
  if (x->request == 0 || i == in_flight_.end())
    return work();
  if (!x->results.empty() && chan_no_ == 0) {
    chan_no_ = x->results.front().chan_no;
    note_if_made_up();
  }
  for (auto& one : x->results)
    last_seq_ = std::max(last_seq_, one.seq);
  forget_readers();
  for (; i != in_flight_.end(); ++i) // those without records stand between
    if ((*i)->request == x->request)
      (*i)->settle(*x);
  finish_in_order();
}

void channel_state::on_channel(const channel_fetched& x) {
  fetching_ = false;
  fetch_error_ = x.error;
  if (x.error == errc::none && x.last_seq_only) {
    last_seq_ = std::max(last_seq_, x.view->last_seq);
    knows_last_seq_ = true;
  } else if (x.error == errc::none) {
    push_gathered(); // to those who were receivers then
    loaded_ = true;
    version_ = x.version;
    flags_ = x.view->flags;
    if (key_ == lists_key_) {
      chan_no_ = x.view->chan_no;
      last_seq_ = std::max(last_seq_, x.view->last_seq);
      knows_last_seq_ = true;
    }
    replace(subscribers_, x.view->subscribers);
    denied_.assign(x.view->denied);
    allowed_.assign(x.view->allowed);
    review_listeners();
  }
  if (order_ && order_->request == 0)
    resume_order(x.error);
  else if (blocked_)
    advance(std::exchange(blocked_, nullptr));
  else if (blocked_subscription_.x)
    begin_subscription(std::exchange(blocked_subscription_, {}));
  work();
}

/// Senders of one customer service channel whose standing is remembered.
static constexpr std::size_t persons_max = 1'000;

void channel_state::on_person(const person_fetched& x) {
  fetching_ = false;
  fetch_error_ = x.error;
  if (x.error == errc::none) {
    if (persons_.size() >= persons_max)
      persons_.clear(); // they are asked again
    persons_[x.sender] = {x.version, x.view};
  }
  if (blocked_)
    advance(std::exchange(blocked_, nullptr));
  work();
}

// -- the queue
// ------------------------------------------------------------------

/// Whether the rest of this turn may add to the batches that wait.
bool channel_state::more_comes() const {
  return waiting_.size() < limits::turn_batches_max && self_->more_waits();
}

void channel_state::work() {
  if (more_comes())
    return;
  take_waiting();
  send_proposal();
  push_gathered();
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
    switch (next.x->content.index()) {
    case 0:
      begin_submit(std::move(next));
      break;
    case 1:
      begin_order(std::move(next.x));
      break;
    case 2:
      begin_history(next.x);
      break;
    default:
      begin_subscription(std::move(next));
    }
  }
}

void channel_state::begin_submit(waiting_batch next) {
  auto x = std::make_unique<distribution>(*this, std::move(next.x));
  x->since_ms = next.since_ms;
  x->failed = next.failed;
  x->event = x->fan_out ? &services_->distributed : &services_->stored;
  advance(std::move(x));
}

void channel_state::advance(std::unique_ptr<distribution> x) {
  auto* batch = x.get();
  auto& chain = batch->fan_out ? services_->distribute : services_->store;
  step res;
  try {
    res = chain->run(*batch);
  } catch (const std::exception& e) {
    return try_again_or_set_aside(std::move(x), e.what());
  }
  if (res.what == step::kind::stop) {
    batch->refuse(res.error, [this] { return next_id(); });
    note_if_made_up();
  } else if (res.what == step::kind::pending && res.again) {
    blocked_ = std::move(x);
  } else if (res.what == step::kind::pending) {
    in_flight_.push_back(std::move(x));
  }
}

/// Anybody may name a channel. One that nobody has made or written to must not
/// stay for its idle time, but who comes back finds the rate as it was.
void channel_state::note_if_made_up() {
  self_->lease()->passing
    = chan_no_ == 0 && flags_ == 0
      && bucket_.full(services_->send_rate->get(), services_->steady_ms());
}

void channel_state::finish_in_order() {
  while (!in_flight_.empty() && in_flight_.front()->done)
    advance(in_flight_.pop_front());
  work();
}

/// Proposes what was prepared for it, as one.
void channel_state::send_proposal() {
  if (proposal_ends_.empty())
    return;
  propose_block(services_->slots->group_of_hash(hash_), proposal_request_,
                std::exchange(proposal_, nullptr), std::move(proposal_ends_));
  proposal_ends_.clear();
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

} // namespace jindou::actors
