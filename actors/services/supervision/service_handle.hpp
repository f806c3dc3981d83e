#pragma once

#include "actors/services/supervision/service_messages.hpp"

#include <cstddef>
#include <utility>

namespace jindou::actors {

/// Puts `x` into the mailbox of a service, or counts it as rejected.
bool send_to_service(service_status& to, service_request x);

/// Sends requests to the mailbox of a service. Any thread may use it, also
/// across restarts and after the node has stopped.
///
/// `f` gets the `Service` in a handler of its actor. Both functions drop `f`
/// and return false if the mailbox is full, or if the service is off or has
/// stopped. A `reply` that `f` holds then responds with `errc::lost`.
template <class Service>
class service_handle {
public:
  /// Makes a handle that drops everything.
  service_handle() = default;

  explicit service_handle(service_status_ptr to) : to_(std::move(to)) {
    // nop
  }

  /// For an event. While the service waits for its start or restart, the event
  /// stays in the mailbox.
  template <class F>
  bool tell(F f, std::size_t weight = 1) const {
    return send(std::move(f), weight, true);
  }

  /// For a request whose sender waits. It is dropped while the service is not
  /// running, so that the sender gets its error at once.
  template <class F>
  bool ask(F f, std::size_t weight = 1) const {
    return send(std::move(f), weight, false);
  }

  /// False if this node does not run the service.
  explicit operator bool() const {
    return to_ && to_->state != service_state::off;
  }

private:
  template <class F>
  bool send(F f, std::size_t weight, bool waits) const {
    auto run = [fun = std::move(f)](service& x) mutable {
      fun(static_cast<Service&>(x));
    };
    return to_ && send_to_service(*to_, {std::move(run), weight, waits});
  }

  service_status_ptr to_;
};

} // namespace jindou::actors
