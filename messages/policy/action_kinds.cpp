// The functions of policy.hpp that need no facts.

#include "messages/basics/channel_id.hpp"
#include "messages/policy/policy.hpp"
#include "messages/policy/read_rule.hpp"

namespace jindou::policy {

namespace {

bool is_pinning(action x) {
  return x == action::pin || x == action::unpin;
}

} // namespace

bool admits_watchers(action what) {
  return what == action::watch || what == action::send || what == action::edit
         || what == action::react || what == action::recall;
}

/// The peer of a one-to-one chat sees a pin, so a blocked user cannot add one.
bool is_writing(action what, const channel_key& chat) {
  return (what >= action::send && what <= action::upload)
         || (is_pinning(what) && chat.type == channel_type::person);
}

bool is_managing(action what, const channel_key& chat) {
  return what >= action::recall_any
         || (is_pinning(what) && chat.type != channel_type::person);
}

std::string_view peer_of(const channel_key& chat, std::string_view uid) {
  const auto id = without_command_suffix(chat.id);
  if (!has_two_ends(chat)) {
    const auto visitor = visitor_in(chat.type, id);
    return visitor == uid ? std::string_view{} : visitor;
  }
  const auto ends = split_channel_id(id);
  if (!ends)
    return {};
  return ends->first == uid ? ends->second : ends->first;
}

} // namespace jindou::policy
