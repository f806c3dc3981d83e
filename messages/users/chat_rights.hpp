#pragma once

#include "messages/basics/rejection_cause.hpp"
#include "messages/users/social_rules.hpp"

#include <string_view>
#include <vector>

/// Says what a user may do in a chat, and why not. It has no rule of its own:
/// it names the results of the functions that enforce the rules. Pure.
namespace jindou {

struct option_values;

/// What decides the rights of one user in one chat.
struct right_facts {
  /// The stored id.
  channel_key channel;
  member_facts member = {};
  /// The result for a SEND, without the deny list of the peer.
  ruling writing = {};
};

/// One member of `rights` in /channel/get.
struct chat_right {
  std::string_view name;
  /// "allowed", or the reason why not.
  std::string_view verdict;
};

/// True if `client-api.groups-on` keeps users from managing this group. It does
/// not concern a group whose back end has given it roles.
bool is_turned_off(const member_facts& group, bool groups_on);

/// Returns all rights, always in the same order.
std::vector<chat_right> rights_in_chat(const right_facts& x,
                                       const option_values& options);

} // namespace jindou
