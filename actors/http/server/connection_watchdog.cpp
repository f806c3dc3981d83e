// The time limit of whatever an `http_connection` waits for.

#include "actors/http/server/http_connection.hpp"

namespace jindou::actors::http {

void http_connection::watch(std::chrono::milliseconds limit) {
  timed_out_ = false;
  await_expiry(limit);
}

/// Ends what is waited for when the time is up, and again until it has ended: a
/// read that has just come to its end begins another one.
void http_connection::await_expiry(std::chrono::milliseconds limit) {
  watchdog_.expires_after(limit);
  watchdog_.async_wait([weak = weak_from_this()](error_code ec) {
    auto self = weak.lock();
    // A watch that was renewed in the last moment may still come here.
    if (ec || !self
        || self->watchdog_.expiry() > std::chrono::steady_clock::now())
      return;
    if (!self->keeps_pace_ || !self->keeps_pace_()) {
      self->timed_out_ = true;
      self->socket_.cancel(ec);
    }
    self->await_expiry(std::chrono::seconds{1});
  });
}

void http_connection::unwatch() {
  watchdog_.expires_at(std::chrono::steady_clock::time_point::max());
}

} // namespace jindou::actors::http
