#include "actors/gateway/logins/connection_gate.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

connection_gate::connection_gate(shared_options config, std::size_t files_max)
    : config_(std::move(config)), files_max_(files_max) {
  // nop
}

bool connection_gate::enter(const origin& from) {
  std::lock_guard guard{mx_};
  if (count_ >= std::min(config_->gateway.connections_max, files_max_)
      || !enter_address(from))
    return false;
  ++count_;
  return true;
}

bool connection_gate::move(const origin& from, const origin& to) {
  if (from == to)
    return true;
  std::lock_guard guard{mx_};
  if (!enter_address(to))
    return false;
  leave_address(from);
  return true;
}

void connection_gate::leave(const origin& from) {
  std::lock_guard guard{mx_};
  leave_address(from);
  --count_;
  if (empty())
    emptied_.notify_all();
}

bool connection_gate::enter_address(const origin& from) {
  if (!from)
    return true;
  auto most = config_->gateway.connections_per_ip_max; // 0: no bound
  auto& open = by_address_[*from];
  if (most != 0 && open >= most)
    return false;
  ++open;
  return true;
}

void connection_gate::leave_address(const origin& from) {
  if (!from)
    return;
  if (auto at = by_address_.find(*from);
      at != by_address_.end() && --at->second == 0)
    by_address_.erase(at);
}

void connection_gate::owe(std::size_t n) {
  std::lock_guard guard{mx_};
  owed_ += n;
}

void connection_gate::settle(std::size_t n) {
  std::lock_guard guard{mx_};
  owed_ -= n;
  if (empty())
    emptied_.notify_all();
}

bool connection_gate::wait_until_empty(
  std::chrono::steady_clock::time_point deadline) {
  std::unique_lock guard{mx_};
  return emptied_.wait_until(guard, deadline, [this] { return empty(); });
}

std::size_t connection_gate::count() const {
  std::lock_guard guard{mx_};
  return count_;
}

} // namespace jindou::actors
