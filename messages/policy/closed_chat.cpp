#include "messages/policy/closed_chat.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/dialects.hpp"
#include "messages/policy/policy.hpp"

namespace jindou::policy {

ruling of_bans(std::uint32_t user_flags) {
  namespace flag = command::channel_flags;
  if ((user_flags & flag::ban) != 0)
    return {errc::banned};
  if ((user_flags & flag::send_ban) == 0)
    return {};
  return {errc::send_banned, (user_flags & flag::muted_by_moderator) != 0
                               ? rejection_cause::muted
                               : rejection_cause::none};
}

ruling of_closed_chat(const channel_key& chat, std::uint32_t flags) {
  using namespace channel_type;
  if (const auto x = chat.type;
      x == info || x == customer_service || x == visitors || x == agent)
    return {};
  if ((flags & command::channel_flags::ban) != 0)
    return {errc::banned, rejection_cause::channel_banned};
  return {(flags & command::channel_flags::disband) != 0 ? errc::disbanded
                                                         : errc::none};
}

ruling of_send_ban(std::uint32_t flags) {
  if ((flags & command::channel_flags::chat_send_ban) == 0)
    return {};
  return {errc::send_banned, rejection_cause::channel_send_banned};
}

ruling of_closed_for_sender(const channel_key& chat, std::uint32_t flags,
                            bool is_trusted, const option_values& options) {
  if (!has_rule(options, dialect_rule::ban_spares_system)) {
    const auto closed = of_closed_chat(chat, flags);
    return closed != errc::none ? closed : of_send_ban(flags);
  }
  if ((flags & command::channel_flags::disband) != 0)
    return {errc::disbanded};
  const auto banned = of_send_ban(flags);
  return banned != errc::none || is_trusted ? banned
                                            : of_closed_chat(chat, flags);
}

ruling of_channel_type(std::uint64_t type, const option_values& options) {
  constexpr std::uint8_t thread = 13;
  if ((type != channel_type::agent_group && type != thread)
      || !has_rule(options, dialect_rule::reserved_types_are_rejected))
    return {};
  return {errc::unsupported, rejection_cause::reserved_channel_type};
}

} // namespace jindou::policy
