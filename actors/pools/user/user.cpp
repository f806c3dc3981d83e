#include "actors/pools/user/user.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/pools/proposals.hpp"
#include "actors/pools/user/read_marks.hpp"
#include "actors/pools/user/responses.hpp"
#include "actors/sessions/jwt/token.hpp"
#include "actors/sessions/presence/kick_rules.hpp"
#include "actors/sessions/presence/member_sessions.hpp"
#include "actors/sessions/session_table.hpp"
#include "actors/sessions/stored_token.hpp"
#include "messages/basics/hash.hpp"
#include "messages/catalog/command.hpp"
#include "messages/dialects.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/guests.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace jindou::actors {

void add_memory_of(const user_batch& x, scheduling::memory_hints& to) {
  constexpr std::size_t hot_session_bytes = 192;
  to.add(x.events.data(), sizeof(user_event));
  to.add(x.bytes.data(), 1);
  to.add(x.bytes.count_address(), 2 * sizeof(void*));
  if (!x.from)
    return;
  to.add_shared(x.from.get(), hot_session_bytes);
  to.add_shared(x.from->addresses.identity.load(std::memory_order_relaxed),
                session_identity::hot_bytes);
}

static void take_user_delivery(user_pointer self, const user_delivery_ptr& x) {
  self->guarded(x->content.events.size(), [&] { self->state.on_delivery(x); });
}

user_actor::behavior_type user(user_pointer self, user_services_ptr services,
                               std::string uid) {
  self->state.start(self, std::move(services), std::move(uid));
  self->handle_directly<take_user_delivery>();
  return {
    [self](const user_delivery_ptr& x) { take_user_delivery(self, x); },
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

user_state::user_state() = default;
user_state::~user_state() = default;

void user_state::start(user_pointer self, user_services_ptr services,
                       std::string uid) {
  self_ = self;
  services_ = std::move(services);
  uid_ = std::move(uid);
  slots_ = user_slots{uid_};
  self->keep_with_lease(services_);
  self->set_quarantine([this](std::string_view why) { on_failure(why); });
}

void user_state::on_idle() {
  if (self_->lease()->depth() != 0 || !sessions_.empty() || !tokens_.empty()
      || (marks_ && !marks_->empty()) || is_held(*self_->lease()))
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
  sessions_.push_again(*services_);
  if (is_held(*self_->lease()))
    queue_.note_held(services_->steady_ms());
  if (fetching_ && asked_ms_ < limit) // what waits for it is answered so
    return on_fetched({awaited_, 0, errc::unavailable, nullptr});
  work();
}

std::string user_state::on_status() const {
  auto waits_for = login_               ? "the record of a device"
                   : !sending_          ? "nothing"
                   : sending_->verdicts ? "the back end"
                                        : "its record";
  return fmt::format("waits_for {}\nbatches_behind {}\nsubscribed {}\n",
                     waits_for, queue_.size(), subscriptions_.size());
}

// -- messages -----------------------------------------------------------------

void user_state::on_delivery(const user_delivery_ptr& x) {
  auto elsewhere = services_->member && event_queue::is_login(*x)
                   && !services_->slots->cache_validity->serves();
  if (elsewhere || !queue_.push(x)) {
    refuse_login(*services_, login_of(this, x),
                 elsewhere ? errc::unavailable : errc::busy);
    x->answer(errc::none);
  }
  work();
}

void user_state::on_fetched(const user_fetched& x) {
  if (x.request != awaited_)
    return work(); // of a login that has been refused since
  fetching_ = false;
  fetch_error_ = x.error;
  if (x.view) { // none comes with the verdicts of the back end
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
    sessions_.end(
      kick_for_token(uid_, token.order->device_flag, token.order->device_id));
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

void user_state::work() {
  if (queue_.size() < limits::turn_batches_max && self_->more_waits())
    return;
  while (!login_ && !sending_ && handle_next())
    continue;
  // API calls do not wait for a veto. The veto handler itself may be the
  // caller.
  if (sending_ && sending_->verdicts && !is_held(*self_->lease()))
    while (auto call = queue_.take_call()) {
      for (const auto& event : call->content.events)
        handle(call, event);
      call->answer(errc::none);
    }
  if (!login_ && !sending_) // who comes later asks anew
    fetch_error_ = errc::none;
  if (marks_ && marks_->ready())
    if (auto request = propose_all(marks_->take(uid_)))
      marks_->began(*request);
}

/// Handles the next event or run of SENDs. False: there is none, or an operator
/// holds this user.
bool user_state::handle_next() {
  if (!retries_.empty()) {
    sending_ = std::move(retries_.front());
    retries_.pop_front();
    run_sending();
    return true;
  }
  auto* next = queue_.peek();
  if (next == nullptr)
    return false;
  auto pace = pace_of_next();
  if (pace == pace::none)
    return false;
  if (std::holds_alternative<wire::send_frame>(*next)) {
    collect_sends(pace);
    run_sending();
  } else {
    handle(queue_.current(), queue_.take());
  }
  return true;
}

/// Everybody has an answer in time, though an operator holds this user: what
/// is too late passes. SENDs are refused then, all else goes its way.
pace user_state::pace_of_next() const {
  using namespace std::chrono;
  auto pace = pace_of(*self_->lease());
  if (pace != pace::none || queue_.held_since_ms() == 0)
    return pace;
  auto waited = milliseconds{services_->steady_ms() - queue_.held_since_ms()};
  return waited > limits::request_deadline ? pace::late : pace;
}

void user_state::handle(const user_delivery_ptr& from,
                        const user_event& event) {
  auto& session = from->content.from;
  if (std::holds_alternative<connect_request>(event)) {
    login_ = std::make_unique<login>(login_of(this, from));
    run_login();
  } else if (auto* ack = std::get_if<wire::recvack_frame>(&event)) {
    recv_acks(*from, ack);
  } else if (std::holds_alternative<wire::ping_frame>(event)) {
    auto began = steady_ns();
    std::size_t n = 1;
    while (queue_.take_if<wire::ping_frame>() != nullptr)
      ++n;
    answer_pings(session, n, *services_->stats);
    services_->ping.ended(from->arrived_ns(), began, n);
  } else if (std::holds_alternative<session_closed>(event)) {
    close_session(*from);
  } else if (auto* token = std::get_if<set_token>(&event)) {
    write_token(from, *token);
  } else if (auto* which = std::get_if<end_sessions>(&event)) {
    end_named(*which);
  } else if (auto* sub = std::get_if<sub_request>(&event)) {
    subscribe(from, *sub);
  } else if (const auto* edit = std::get_if<charge_send>(&event)) {
    edit->answer->answer(admitted(edit->address, 1) == 1 ? result<void>{}
                                                         : errc::rate_limited);
  }
}

void user_state::run_login() {
  auto res = services_->connect->run(*login_);
  if (res.what == step::kind::pending)
    return;
  auto done = std::exchange(login_, nullptr);
  if (res.what == step::kind::stop)
    refuse_login(*services_, *done, res.error);
}

// -- single events ------------------------------------------------------------

void user_state::close_session(const user_delivery& from) {
  auto began = steady_ns();
  auto& who = from.content.from;
  unsubscribe_all(who);
  if (services_->sessions->remove(who)) {
    if (services_->member && !is_guest(uid_))
      services_->member->presence->log_out(*who);
    services_->report(*who, false);
  }
  sessions_.remove(who);
  services_->conn_close.ended(from.arrived_ns(), began);
  // Nobody is left to serve. A uid that a stranger made up must not stay, but
  // who comes back finds the rate as it was.
  if (sessions_.empty()
      && bucket_.full(services_->send_rate(), services_->steady_ms()))
    self_->send(user_actor{self_}, atom::idle::value);
}

/// Proposes commands to the group that keeps this user; returns the request
/// that `applied_batch` will name.
result<std::uint64_t>
user_state::propose_all(const std::vector<command::any>& commands,
                        std::optional<data_owner> owner,
                        write_deadline deadline) {
  auto group
    = services_->slots->group_of_owner(owner.value_or(data_owner::user(uid_)));
  auto x = proposal_of(group, commands);
  if (!x)
    return x.error();
  (*x)->request = ++last_request_;
  (*x)->from = user_actor{self_};
  (*x)->deadline = deadline;
  self_->send(services_->slots->groups[group].host, *std::move(x));
  return last_request_;
}

void user_state::write_token(const user_delivery_ptr& from,
                             const set_token& x) {
  auto request
    = propose_all({token_command(uid_, x)}, std::nullopt, x.deadline);
  if (!request)
    return x.answer->answer(request.error());
  tokens_[*request] = {from, &x, services_->steady_ms(), steady_ns()};
}

/// Takes a RECVACK and those behind it in its batch. That of a command from a
/// master device also says how far the user has read: it need not be told of
/// the command again.
void user_state::recv_acks(const user_delivery& from,
                           const wire::recvack_frame* first) {
  auto began = steady_ns();
  auto& session = *from.content.from;
  auto who = session.identity();
  std::uint64_t n = 0;
  for (auto* f = first; f; f = queue_.take_if<wire::recvack_frame>(), ++n) {
    if (f->flags.no_persist)
      continue;
    auto recv = session.acknowledge(static_cast<message_id>(f->message_id));
    if (!recv || !recv->mark || !who || who->level != device_level::master
        || !has_rule(*services_->config, dialect_rule::recvack_reads_commands))
      continue;
    if (!marks_)
      marks_ = std::make_unique<read_marks>();
    marks_->add(*recv->mark);
  }
  services_->stats->add(counter::recvacks, n);
  services_->recv_ack.ended(from.arrived_ns(), began, n);
}

/// The flag of a visitor is what he says: it keeps none of his sessions.
void user_state::end_named(const end_sessions& which) {
  auto x = which.why == wire::reason::unknown
             ? kick_for_revocation(uid_)
             : kick_request{.uid = uid_, .why = which.why, .text = which.text};
  x.device_id = which.device_id;
  if (!services_->is_visitor(uid_))
    x.flag = which.device_flag;
  sessions_.end(x);
  if (services_->member && x.device_id.empty())
    services_->member->presence->kick(std::move(x), which.answer);
  else
    which.answer->answer({});
}

// -- the view of this user ----------------------------------------------------

void user_state::fetch_view(int device_flag) {
  fetching_ = true;
  asked_ms_ = services_->steady_ms();
  auto request = awaited_ = ++last_request_;
  auto version = slots_.version(*services_->slots);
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
  auto question = std::make_shared<fetch_user>(
    fetch_user{uid_, device_flag, std::move(answer), with_tokens});
  question->with_revocation
    = login_ && services_->jwt
      && jwt::looks_like_jwt(login_->request->frame.token);
  if (login_)
    question->device_id = login_->request->frame.device_id;
  if (device_flag < 0 || !services_->member)
    return self_->send(ports.applier, std::move(question));
  services_->member->barrier->wait(
    make_reply<void>([to = ports.applier, question](result<void> passed) {
      if (passed)
        caf::anon_send(to, question);
      else
        question->answer->answer(passed.error());
    }));
}

} // namespace jindou::actors
