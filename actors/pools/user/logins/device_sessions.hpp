#pragma once

#include "messages/pools/session.hpp"

#include <vector>

namespace jindou::actors {

struct kick_request;
struct user_services;

/// The logged-in sessions of one user on this node. A closed session stays in
/// the list until `remove` is called.
class device_sessions {
public:
  void add(const session_ptr& x) {
    all_.push_back(x);
  }

  void remove(const session_ptr& x) {
    std::erase(all_, x);
  }

  bool empty() const {
    return all_.empty();
  }

  /// Returns how many sessions would remain beside the new login `fresh`.
  std::size_t count_beside(const session_identity& fresh) const;

  /// Closes the sessions that conflict with the new login `fresh`.
  void make_way_for(const session_identity& fresh);

  /// Closes the sessions that match `which`.
  void end(const kick_request& which);

  /// Sends a message (RECV) again if the client has not acknowledged it in
  /// time, unless it has been deleted, purged, hidden or has expired since. An
  /// edited message is sent with its latest payload. The retries of a channel's
  /// messages end with the user's membership.
  void push_again(const user_services& services);

private:
  std::vector<session_ptr> all_;
};

} // namespace jindou::actors
