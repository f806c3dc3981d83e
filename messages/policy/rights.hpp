#pragma once

#include "messages/policy/policy.hpp"

#include <array>
#include <string_view>

/// Names the decisions of the policy for a client. Pure.
namespace jindou::policy {

/// One member of `rights` in /channel/get.
struct named_right {
  std::string_view name;
  action what;
};

constexpr auto named_rights = std::to_array<named_right>({
  {"send", action::send},
  {"react", action::react},
  {"edit", action::edit},
  {"recall", action::recall},
  {"recall_any", action::recall_any},
  {"pin", action::pin},
  {"mention_all", action::mention_all},
  {"change_profile", action::change_profile},
  {"set_read_only", action::set_read_only},
  {"set_open", action::set_open},
  {"silence", action::silence},
  {"add_members", action::add_members},
  {"remove_members", action::remove_members},
  {"set_roles", action::set_roles},
  {"leave", action::leave},
  {"disband", action::disband},
});

/// Returns "allowed", or the reason why not. It adds the limits that are no
/// rights, but that a client can know in advance, such as a full group.
/// Shape: `facts` has `is_preview`, and all that `decide` needs.
std::string_view verdict_of(action what, const channel_key& chat,
                            std::string_view uid, chat_facts facts,
                            const option_values& options);

} // namespace jindou::policy
