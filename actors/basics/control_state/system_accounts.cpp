#include "actors/basics/control_state/system_accounts.hpp"

#include "messages/catalog/command.hpp"

#include <mutex>

namespace jindou::actors {

channel_key system_accounts::kept_in() {
  return {channel_type::person, std::string{well_known::system_uid}};
}

bool system_accounts::contains(std::string_view uid) const {
  if (uid == well_known::system_uid)
    return true;
  if (!any_.load(std::memory_order_acquire))
    return false;
  std::shared_lock guard{mx_};
  return uids_.contains(uid);
}

void system_accounts::add(const std::vector<std::string>& uids) {
  change(false, uids, {});
}

void system_accounts::follow(const command::any& x) {
  auto is_theirs = [](auto* one) {
    return one != nullptr && one->list == command::list::allow
           && one->channel == kept_in();
  };
  if (auto* more = std::get_if<command::members_add>(&x); is_theirs(more))
    change(more->reset, more->uids, {});
  if (auto* fewer = std::get_if<command::members_remove>(&x); is_theirs(fewer))
    change(false, {}, fewer->uids);
  if (is_theirs(std::get_if<command::members_clear>(&x)))
    change(true, {}, {});
}

void system_accounts::change(bool reset, const std::vector<std::string>& more,
                             const std::vector<std::string>& fewer) {
  std::lock_guard guard{mx_};
  if (reset)
    uids_.clear();
  uids_.insert(more.begin(), more.end());
  for (auto& uid : fewer)
    uids_.erase(uid);
  any_ = !uids_.empty();
}

} // namespace jindou::actors
