#include "actors/user/user.hpp"

#include "actors/log.hpp"
#include "actors/session/frame_encoder.hpp"
#include "actors/session/session_table.hpp"
#include "actors/steady_ms.hpp"
#include "messages/counter.hpp"
#include "messages/hash.hpp"
#include "messages/limits.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace jindou::actors {

user_actor::behavior_type user(user_pointer self, user_services_ptr services,
                               std::string uid) {
  self->state.start(self, std::move(services), std::move(uid));
  return {
    [self](const user_delivery_ptr& x) {
      self->guarded(x->content.events.size(),
                    [&] { self->state.on_delivery(x); });
    },
    [self](const subscribed& x) {
      self->guarded(0, [&] { self->state.on_subscribed(x); });
    },
    [self](const user_fetched& x) {
      self->guarded(0, [&] { self->state.on_fetched(x); });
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

void user_state::start(user_pointer self, user_services_ptr services,
                       std::string uid) {
  self_ = self;
  services_ = std::move(services);
  uid_ = std::move(uid);
  self->set_quarantine([this](std::string_view why) { on_failure(why); });
}

void user_state::on_idle() {
  if (self_->lease()->depth() != 0 || !sessions_.empty() || !tokens_.empty()
      || (marks_ && !marks_->empty()) || inspection::is_held(*self_->lease()))
    return work();
  if (!self_->lease()->retire()) // a delivery is on its way
    return;
  services_->forget(uid_, self_->lease().get());
  self_->quit();
}

void user_state::on_tick() {
  auto limit = services_->steady_ms()
               - std::chrono::milliseconds{limits::request_deadline}.count();
  for (auto& [request, x] : tokens_)
    if (x.since_ms < limit)
      x.order->answer->answer(errc::unknown);
  push_again();
  note_held();
  if (fetching_ && asked_ms_ < limit) // what waits for it is answered so
    return on_fetched({awaited_, 0, errc::unavailable, nullptr});
  work();
}

void user_state::push_again() {
  auto now = services_->steady_ms();
  for (auto& to : sessions_)
    for (auto& x : to->take_due(now - services_->retry_interval.count(), now,
                                services_->retry_max)) {
      services_->stats->add(counter::recvs_resent);
      services_->traces->resent(to->id(), x.id, x.attempts);
      to->send(std::move(x.frame), to);
    }
}

std::string user_state::on_status() const {
  auto waits_for = login_     ? "the record of a device"
                   : sending_ ? "its record"
                              : "nothing";
  return fmt::format("waits_for {}\nbatches_behind {}\nsubscribed {}\n",
                     waits_for, waiting_.size(), subscriptions_.size());
}

// -- messages -----------------------------------------------------------------

namespace {

/// A CONNECT is a batch of its own.
bool asks_in(const user_delivery& x) {
  auto& events = x.content.events;
  return !events.empty()
         && std::holds_alternative<connect_request>(events.front());
}

} // namespace

void user_state::on_delivery(const user_delivery_ptr& x) {
  if (asks_in(*x) && logins_waiting_ >= limits::logins_waiting_max) {
    refuse(login_of(x), errc::busy);
    x->answer(errc::none);
  } else {
    logins_waiting_ += asks_in(*x) ? 1 : 0;
    waiting_.push_back({x});
  }
  work();
}

void user_state::on_fetched(const user_fetched& x) {
  if (x.request != awaited_)
    return work(); // of a login that has been refused since
  fetching_ = false;
  fetch_error_ = x.error;
  if (x.error == errc::none) {
    have_flags_ = true;
    channel_flags_ = x.view->channel_flags;
    flags_version_ = x.version;
  }
  if (login_) {
    login_->view = x.view;
    run_login();
  } else if (sending_) {
    run_sending();
  }
  work();
}

void user_state::on_applied(const applied_ptr& x) {
  auto i = tokens_.find(x->request);
  if (i == tokens_.end()) {
    if (marks_)
      marks_->ended(x->request);
    return work();
  }
  auto token = std::move(i->second);
  tokens_.erase(i);
  auto verdict = x->error;
  if (verdict == errc::none && !x->results.empty())
    verdict = x->results.front().error;
  if (verdict == errc::none && token.order->level == device_level::master
      && !token.order->token.empty())
    kick_all(*token.order);
  if (verdict == errc::none)
    token.order->answer->answer({});
  else
    token.order->answer->answer(verdict);
  services_->set_token.ended(token.from->arrived_ns(), token.began_ns, 1,
                             is_fault(verdict) ? 1 : 0);
  token.from->answer(errc::none);
  work();
}

// -- the queue ----------------------------------------------------------------

/// Whether the rest of this turn may add to the batches that wait.
bool user_state::more_comes() const {
  return waiting_.size() < limits::turn_batches_max && self_->more_waits();
}

void user_state::work() {
  if (more_comes())
    return;
  while (!login_ && !sending_ && handle_next())
    continue;
  if (!login_ && !sending_) // who comes later asks anew
    fetch_error_ = errc::none;
  if (marks_ && marks_->ready())
    propose_marks();
}

/// Handles the next event or run of SENDs. False: there is none, or an operator
/// holds this user.
bool user_state::handle_next() {
  if (!retries_.empty()) {
    sending_ = std::move(retries_.back());
    retries_.pop_back();
    run_sending();
    return true;
  }
  if (!current_) {
    if (waiting_.empty())
      return false;
    take_next();
  }
  auto from = current_;
  auto& events = from->content.events;
  if (next_event_ == events.size()) {
    current_ = nullptr;
    from->answer(errc::none);
    return true;
  }
  auto pace = pace_of_next();
  if (pace == inspection::pace::none)
    return false;
  if (std::holds_alternative<wire::send_frame>(events[next_event_])) {
    collect_sends(pace);
    run_sending();
  } else {
    handle(from, events[next_event_++]);
  }
  return true;
}

void user_state::handle(const user_delivery_ptr& from,
                        const user_event& event) {
  auto& session = from->content.from;
  if (std::holds_alternative<connect_request>(event)) {
    --logins_waiting_;
    login_ = std::make_unique<login>(login_of(from));
    run_login();
  } else if (std::holds_alternative<wire::recvack_frame>(event)) {
    recv_acks(*from);
  } else if (std::holds_alternative<wire::ping_frame>(event)) {
    auto began = steady_ns();
    auto n = 1 + take_pings();
    answer_pings(session, n, *services_->stats);
    services_->ping.ended(from->arrived_ns(), began, n);
  } else if (std::holds_alternative<session_closed>(event)) {
    close_session(*from);
  } else if (auto* token = std::get_if<set_token>(&event)) {
    write_token(from, *token);
  } else if (auto* which = std::get_if<end_sessions>(&event)) {
    end(*which);
  } else if (auto* sub = std::get_if<sub_request>(&event)) {
    subscribe(from, *sub);
  }
}

/// Whether SENDs of the same session are next in the queue.
bool user_state::next_continues(const session_ptr& session) const {
  if (waiting_.empty())
    return false;
  auto& next = waiting_.front().x->content;
  return next.from == session && !next.events.empty()
         && std::holds_alternative<wire::send_frame>(next.events.front());
}

/// Takes the SENDs that follow each other, across the batches of one session.
void user_state::collect_sends(inspection::pace pace) {
  auto& session = current_->content.from;
  sending_ = std::make_unique<sending>();
  sending_->self = this;
  sending_->from = current_;
  sending_->who = session->identity();
  sending_->taken_us = steady_us();
  sending_->late = pace == inspection::pace::late;
  auto& frames = sending_->frames;
  for (;;) {
    auto& events = current_->content.events;
    for (; next_event_ < events.size(); ++next_event_) {
      auto* f = std::get_if<wire::send_frame>(&events[next_event_]);
      if (f == nullptr)
        return;
      frames.push_back(f);
    }
    if (pace != inspection::pace::free
        || frames.size() >= limits::frames_per_batch_max
        || !next_continues(session))
      return;
    take_next();
    sending_->more.push_back(current_);
  }
}

login user_state::login_of(const user_delivery_ptr& from) {
  login res;
  res.self = this;
  res.from = from;
  res.request = &std::get<connect_request>(from->content.events.front());
  return res;
}

void user_state::run_login() {
  auto res = services_->connect->run(*login_);
  if (res.what == step::kind::pending)
    return;
  auto done = std::exchange(login_, nullptr);
  if (res.what == step::kind::stop)
    refuse(*done, res.error);
}

void user_state::refuse(const login& x, errc why) {
  services_->stats->add(counter::logins_refused);
  auto& session = x.from->content.from;
  session->refuse(why, refusal_of(*services_, *x.request, *session, why));
  services_->logins.ended(x.from->arrived_ns(), steady_ns(), 1,
                          is_fault(why) ? 1 : 0);
}

void user_state::run_sending() {
  if (services_->on_send->run(*sending_).what == step::kind::pending)
    return;
  if (sending_->last)
    sending_->answer_all_but(current_);
  sending_ = nullptr;
}

// -- single events ------------------------------------------------------------

/// Takes the PINGs that come next in the same batch; returns how many.
std::size_t user_state::take_pings() {
  auto& events = current_->content.events;
  auto first = next_event_;
  while (next_event_ < events.size()
         && std::holds_alternative<wire::ping_frame>(events[next_event_]))
    ++next_event_;
  return next_event_ - first;
}

void user_state::close_session(const user_delivery& from) {
  auto began = steady_ns();
  auto& who = from.content.from;
  unsubscribe_all(who);
  services_->sessions->remove(who);
  std::erase(sessions_, who);
  services_->conn_close.ended(from.arrived_ns(), began);
  // Nobody is left to serve. A uid that a stranger made up must not stay, but
  // who comes back finds the rate as it was.
  if (sessions_.empty()
      && bucket_.full(services_->send_rate->get(), services_->steady_ms()))
    self_->send(user_actor{self_}, atom::idle::value);
}

/// Another device takes over: the words and the time are v2's.
void user_state::kick_all(const set_token& by) {
  for (auto& old : sessions_) {
    auto who = old->identity();
    if (who && who->device_flag == by.device_flag)
      old->close(wire::reason::connect_kick, "账号在其他设备上登录",
                 std::chrono::seconds{10});
  }
}

/// The flag of a visitor is what he says: it keeps none of his sessions.
void user_state::end(const end_sessions& which) {
  auto all = !which.device_flag || services_->is_visitor(uid_);
  for (auto& one : sessions_) {
    auto who = one->identity();
    if (all || (who && who->device_flag == *which.device_flag))
      one->close(which.why, {}, which.linger);
  }
  which.answer->answer({});
}

// -- the view of this user ----------------------------------------------------

std::uint64_t user_state::view_version() const {
  auto& versions = *services_->slots->versions;
  auto channel = hash_of_channel(channel_type::person, uid_);
  return versions.of(slot_of(hash_of_user(uid_)))
         + versions.of(slot_of(channel));
}

void user_state::fetch_view(int device_flag) {
  fetching_ = true;
  asked_ms_ = services_->steady_ms();
  auto request = awaited_ = ++last_request_;
  auto version = view_version();
  user_actor me{self_};
  auto answer
    = make_reply<user_view>([me, request, version](result<user_view> x) {
        user_fetched res{request, version, errc::none, nullptr};
        if (x)
          res.view = std::make_shared<const user_view>(*std::move(x));
        else
          res.error = x.error();
        caf::anon_send(me, std::move(res));
      });
  auto& ports = services_->slots->ports_of_hash(hash_of_user(uid_));
  auto with_tokens = device_flag >= 0 && services_->is_visitor(uid_);
  self_->send(ports.applier,
              std::make_shared<fetch_user>(
                fetch_user{uid_, device_flag, std::move(answer), with_tokens}));
}

} // namespace jindou::actors
