#pragma once

#include "messages/pools/session.hpp"

#include <vector>

namespace jindou::actors {

struct kick_request;
struct user_services;

/// The established sessions of one user, and what ends them. One that is closed
/// stays until it is removed.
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

  /// Closes those that cannot stay beside a new login.
  void make_way_for(const session_identity& fresh);

  /// Closes those that are named.
  void end(const kick_request& which);

  /// Writes the RECVs once more whose RECVACK is overdue.
  void push_again(const user_services& services);

private:
  std::vector<session_ptr> all_;
};

} // namespace jindou::actors
