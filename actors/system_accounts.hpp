#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/command_parts.hpp"

#include <atomic>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Uids with which a back end speaks to people: no list shuts them out, and
/// anybody may write to them. Any thread.
class system_accounts {
public:
  /// They are kept as the allow list of `____system`, who needs none.
  static channel_key kept_in();

  /// `____system` always is one.
  bool contains(std::string_view uid) const;

  void add(const std::vector<std::string>& uids);

  /// Does what a command that was applied has done to their list, if anything.
  void follow(const command::any& x);

  /// In one step; `reset` removes all first.
  void change(bool reset, const std::vector<std::string>& more,
              const std::vector<std::string>& fewer);

private:
  mutable std::shared_mutex mx_;
  std::set<std::string, std::less<>> uids_;
  /// Most nodes have none; then a SEND takes no lock.
  std::atomic<bool> any_{false};
};

} // namespace jindou::actors
