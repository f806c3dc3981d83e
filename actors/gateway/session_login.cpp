// The steps of a `client_session` from its handshake to its login.

#include "actors/gateway/client_session.hpp"
#include "messages/metrics/counter.hpp"

#include <poll.h>
#include <utility>

namespace jindou::actors {

namespace {

bool has_hung_up(const descriptor& socket) {
  pollfd x{socket.get(), POLLRDHUP, 0};
  return ::poll(&x, 1, 0) > 0;
}

} // namespace

void client_session::follow(client_handshake::step x) {
  using action = client_handshake::step::action;
  switch (x.next) {
  case action::close:
    return shut();
  case action::write:
    return arm_write();
  case action::read:
    arm_read();
    break;
  case action::wait:
    loop_->logins().enqueue(self());
    break;
  case action::log_in:
    log_in(std::move(x.login), x.rejection);
  }
  react(std::move(x.reaction));
}

void client_session::log_in(client_input::parsed_connect x, errc rejection) {
  deadline_ms_ = handshake_->deadline_ms();
  handshake_ = nullptr;
  phase_ = phase::connecting;
  loop_->stats().add(counter::frames_in);
  const auto needs_response = x.json_rpc;
  if (rejection == errc::none)
    login_ticket_ = loop_->logins().begin_login();
  if (!ask_login(std::move(x), rejection)) {
    note_violation("missing or invalid uid");
    shut();
  } else if (rejection != errc::none && !needs_response) {
    shut();
  }
}

/// In a storm, a client that has closed its side has given up. Its login would
/// waste time, and could replace the session of its next attempt.
void client_session::end_wait(bool admitted) {
  if (!handshake_)
    return;
  if (!admitted)
    loop_->complain(counter::logins_shed, link_.transport,
                    "too many clients log in at once");
  const auto continues
    = admitted && loop_->reading()
      && (!loop_->logins().in_storm() || !has_hung_up(socket_));
  follow(continues ? handshake_->admit() : handshake_->reject());
}

} // namespace jindou::actors
