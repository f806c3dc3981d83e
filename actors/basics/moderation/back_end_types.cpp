#include "actors/basics/moderation/back_end_types.hpp"

#include "actors/basics/moderation/lenient_types.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/dialects.hpp"
#include "messages/wire/strict_payload.hpp"

namespace jindou::moderation {

bool is_trusted_type(const option_values& config, std::uint16_t type) {
  return !config.client_api.addr.empty()
         && (type == card_type || type == group_line_type);
}

errc check_back_end_types(const option_values& config, std::string_view payload,
                          std::string_view commands) {
  const auto type = find_lenient_type(payload, [&config](std::uint16_t x) {
    return x == wire::command_payload_type
             ? !has_rule(config, dialect_rule::clients_send_any_command)
             : is_trusted_type(config, x);
  });
  if (!type)
    return errc::none;
  if (*type != wire::command_payload_type)
    return errc::reserved_type;
  for (const auto list : {commands, std::string_view{"markRead"}})
    if (wire::check_payload(payload, list) == wire::payload_check::good)
      return errc::none;
  return errc::forbidden_payload;
}

} // namespace jindou::moderation
