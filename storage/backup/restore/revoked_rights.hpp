#pragma once

#include "messages/basics/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::command {
struct any;
} // namespace jindou::command

/// Says which rights a log command takes away. Pure.
namespace jindou::storage::backup_log {

enum class change_kind : std::uint8_t {
  user_erased,
  group_erased,
  banned,
  send_banned,
  frozen,
  disbanded,
  purged,
  link_revoked,
  ban_ended_links,
  // The detail of these is a uid.
  removed,
  denied,
  disallowed,
  silenced,
  barred,
  declined,
  demoted,
  system_account_removed,
  // The detail of these is a name.
  turned_on,
  turned_off,
  group_blocked,
  manager_token_revoked,
  // Normal work causes many of these, and most take no right away.
  left,
  new_owner,
  new_observer,
  list_changed,
  token_replaced,
  manager_token_replaced,
};

constexpr auto change_kinds
  = static_cast<std::size_t>(change_kind::manager_token_replaced) + 1;

constexpr bool is_routine(change_kind x) {
  return x >= change_kind::left;
}

struct right_change {
  change_kind kind = change_kind::user_erased;
  /// A user is a channel of type 1 (person) whose id is the uid.
  channel_key subject;
  /// It is never a secret.
  std::string detail = {};
  /// False if the command gives the right back.
  bool revokes = true;
  /// True if a user sets or lifts a bar or a silence.
  bool by_user = false;
};

/// Shape: a `group_put` has only the changes of its steps.
std::vector<right_change> right_changes_of(const command::any& x);

/// Returns the change in words, such as "banned user ann".
std::string change_text(change_kind kind, const channel_key& subject,
                        const std::string& detail);

} // namespace jindou::storage::backup_log
