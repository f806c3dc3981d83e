#include "actors/pools/channel/channel.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/recording/hold.hpp"
#include "actors/pools/channel/intake/channel_pace.hpp"
#include "actors/pools/channel/members/unopened.hpp"
#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace jindou::actors {

static void take_channel_delivery(channel_pointer self,
                                  const channel_delivery_ptr& x) {
  auto take = [&] { self->state.on_delivery(x); };
  auto* news = std::get_if<channel_news>(&x->content);
  if (news == nullptr || news->pushed)
    self->guarded(1, take);
  else // what nobody here gets keeps no channel alive
    self->reminded(take);
}

static void take_from_applier(channel_pointer self, applier_event x) {
  self->guarded(0, [&] {
    name_handler::take_in_order(self->state, std::move(x));
    self->state.work();
  });
}

static void take_applied(channel_pointer self, const applied_ptr& x) {
  take_from_applier(self, x);
}

channel_actor::behavior_type
channel(channel_pointer self, channel_services_ptr services, channel_key key) {
  self->state.start(self, std::move(services), std::move(key));
  self->handle_directly<take_channel_delivery, take_applied>();
  return {
    [self](const channel_delivery_ptr& x) { take_channel_delivery(self, x); },
    [self](const channel_fetched& x) { take_from_applier(self, x); },
    [self](const person_fetched& x) {
      self->guarded(0, [&] { self->state.on_person(x); });
    },
    [self](atom::tick) { self->reminded([&] { self->state.on_tick(); }); },
    [self](atom::idle) { self->guarded(0, [&] { self->state.on_idle(); }); },
    [self](atom::status) { // being asked is no activity
      self->reminded([&] { self->state.work(); });
      return self->state.on_status();
    },
    [self](const applied_ptr& x) { take_applied(self, x); },
  };
}

// -- life ---------------------------------------------------------------------

void channel_state::start(channel_pointer self, channel_services_ptr services,
                          channel_key key) {
  self_ = self;
  services_ = std::move(services);
  follower_.start(self, services_, std::move(key), *self->lease());
  self->set_quarantine([this](std::string_view why) { on_fault(why); });
}

void channel_state::on_idle() {
  if (self_->lease()->depth() != 0 || !in_flight_.empty()
      || follower_.pushes.has_gathered() || follower_.lists.has_listeners()
      || is_held(*self_->lease()) || !unnamed_.empty()
      || (pace_
          && !pace_->is_idle(pace_handler::pace_rules(*this),
                             services_->steady_ms())))
    return work();
  if (!self_->lease()->retire()) // a delivery is on its way
    return;
  services_->forget(directory_key(follower_.key()), self_->lease().get());
  self_->quit();
}

void channel_state::on_tick() {
  auto now = services_->steady_ms();
  auto limit
    = now - std::chrono::milliseconds{limits::request_deadline}.count();
  refuse_late(now, limit);
  follower_.drop_late(limit);
  // The host of a member has the same deadline, and withdraws what it gives up.
  // An answer in front of that could be overtaken by what the sender does next.
  if (services_->slots->barrier)
    limit -= 1'000;
  for (auto& x : in_flight_)
    if (x->since_ms < limit)
      x->refuse(errc::unknown, *services_);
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
  auto waits_for = follower_.reader.busy()         ? "its record and lists"
                   : order_ || !in_flight_.empty() ? "the log"
                                                   : "nothing";
  return fmt::format("{}waits_for {}\nbatches_in_log {}\nbatches_behind {}\n",
                     follower_.lists.describe(), waits_for, in_flight_.size(),
                     waiting_.size());
}

// -- messages -----------------------------------------------------------------

void channel_state::on_delivery(const channel_delivery_ptr& x) {
  if (std::holds_alternative<channel_news>(x->content))
    name_handler::take_in_order(*this, x);
  else if (std::holds_alternative<remote_push>(x->content))
    follower_.hold(x);
  else
    waiting_.push_back({x});
  work();
}

void channel_state::on_news(const channel_news& x) {
  if (x.request != 0)
    told_request_ = x.request;
  // A notification without entries or rows says that conversations may be gone.
  if (x.entries.empty() && !x.rows && opener_ && !opener_->busy()
      && !opener_->refused())
    opener_.reset();
  auto origin_of = [&](std::size_t place) -> connection_id {
    for (auto& one : in_flight_)
      if (one->request == x.request && place < one->first + one->ends.size())
        return one->origin;
    return 0;
  };
  try {
    follower_.take(x, origin_of);
  } catch (const std::exception&) {
    if (x.pushed)
      follower_.pushes.close_receivers(follower_.lists, nullptr);
    throw;
  }
  pace_handler::count_foreign(*this, x);
  note_if_made_up();
}

void channel_state::on_applied(const applied_ptr& x) {
  if (order_ && order_->settle(*x, services_->steady_ms())) {
    settle_order(*x);
  } else if (!followed_.empty()
             && followed_.front()->settle(*x, services_->steady_ms())) {
    propose_effects();
  } else if (blocked_ && blocked_->settle_contact(*x)) {
    resume();
  } else if (opener_ && opener_->settle(*x)) {
    if (blocked_ && !opener_->busy())
      resume();
  } else {
    settle_submits(x);
  }
  // The first message of a chat has made all conversations that there will be.
  if (opener_ && !opener_->busy() && !makes_conversations())
    opener_.reset();
}

void channel_state::on_channel(const channel_fetched& x) {
  follower_.take(x);
  if (x.view && !x.last_seq_only)
    self_->lease()->lists_mark = lists_mark_of(x.version);
  resume();
}

void channel_state::on_person(const person_fetched& x) {
  follower_.reader.settle(x);
  resume();
  work();
}

// -- the queue ----------------------------------------------------------------

void channel_state::work() {
  if (waiting_.size() < limits::turn_batches_max && self_->more_waits())
    return;
  name_handler::take_named(*this);
  if (blocked_ && blocked_->waits_for_order)
    resume();
  if (!name_handler::awaits_change(*this))
    take_waiting();
  send_proposal();
  follower_.flush();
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
    if (pace_of(*self_->lease()) == pace::none)
      return;
    auto next = line.pop_front();
    if (std::holds_alternative<submit_batch>(next.x->content)) {
      auto x = std::make_unique<distribution>(*this, follower_.key(),
                                              std::move(next.x));
      x->since_ms = next.since_ms;
      x->failed = next.failed;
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
  log().error("[event-failed] a channel actor failed to handle an event and "
              "continues with the next one: {}",
              why);
  send_proposal(); // what stood before the event that failed
  follower_.pushes.flush(follower_.lists);
  if (order_ && !order_->part_in_flight())
    finish_order(errc::quarantined);
  // The queue goes on behind the event that failed.
  self_->send(channel_actor{self_}, atom::idle::value);
}

/// Numbers a proposal, unless that was done while it was built.
propose_fun channel_state::proposer(bool only_unopened) {
  return [this, only_unopened](propose_ptr x) {
    auto request = x->request == 0 ? ++last_request_ : x->request;
    x->request = request;
    x->from = channel_actor{self_};
    auto& ports = services_->slots->groups[x->group];
    if (only_unopened)
      propose_unopened(ports, x);
    else
      self_->send(ports.host, std::move(x));
    return request;
  };
}

/// Anybody may name a channel. One that nobody has made or written to must not
/// stay for its idle time, but who comes back finds the rate as it was.
void channel_state::note_if_made_up() {
  self_->lease()->passing
    = follower_.chan_no() == 0 && follower_.lists.flags() == 0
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
  self_->send(services_->slots->ports_of_hash(follower_.hash()).applier,
              std::move(request));
  x->answer(errc::none);
}

/// Stops the queue until the view is there, as a batch of submits does.
void channel_state::begin_subscription(waiting_batch next) {
  auto& what = std::get<subscription>(next.x->content);
  // The end of a closed session must not depend on a read.
  if (!what.wanted && follower_.lists.remove_listener(what.session))
    return next.x->answer(errc::none);
  auto asks_lists = what.wanted || follower_.key().type != channel_type::data;
  auto view
    = asks_lists ? follower_.need_lists(next.x->arrived_ns()) : step::next();
  if (view.what == step::kind::stop)
    return next.x->answer(view.error);
  if (view.what == step::kind::pending) {
    blocked_subscription_ = std::move(next);
    return;
  }
  auto& lists = follower_.lists;
  // The commands of a public channel are not public, so they have no listeners.
  if (!follower_.owns_lists())
    what.verdict
      = lists.is_receiver(what.uid) ? errc::none : errc::not_subscribed;
  else
    what.verdict
      = what.wanted ? lists.subscribe(what) : lists.unsubscribe(what);
  if (what.wanted && what.verdict == errc::none && pace_)
    what.wait_ms = static_cast<std::uint32_t>(pace_->wait_ms_of(
      what.uid, pace_handler::pace_rules(*this), services_->steady_ms()));
  next.x->answer(errc::none);
  note_if_made_up();
}

} // namespace jindou::actors
