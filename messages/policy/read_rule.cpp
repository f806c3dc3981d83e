#include "messages/policy/read_rule.hpp"

#include "messages/basics/channel_id.hpp"

namespace jindou {

bool is_for_listed_receivers(const channel_key& x) {
  return x.type == channel_type::temp && is_command_channel(x.id)
         && without_command_suffix(x.id).find_first_not_of("0123456789")
              == std::string_view::npos;
}

bool may_read(const channel_key& channel, std::string_view uid,
              reader_facts facts) {
  if (uid.empty())
    return false;
  auto id = without_command_suffix(channel.id);
  if (has_two_ends(channel)) {
    auto ends = split_channel_id(id);
    return ends && (ends->first == uid || ends->second == uid);
  }
  return facts.subscribed || facts.observer
         || visitor_in(channel.type, id) == uid
         || (facts.addressed && is_for_listed_receivers(channel));
}

bool needs_reader_facts(const channel_key& channel, std::string_view uid) {
  return may_read(channel, uid, {.subscribed = true, .addressed = true})
         != may_read(channel, uid);
}

std::string_view visitor_in(std::uint8_t type, std::string_view id) {
  if (type == channel_type::customer_service)
    return visitor_of(id);
  return type == channel_type::visitors ? id : std::string_view{};
}

} // namespace jindou
