#pragma once

#include "actors/pools/user/logins/login.hpp"
#include "actors/pools/user/sending.hpp"
#include "actors/pools/user/user_options.hpp"

namespace jindou::actors {

/// The handlers for the rules of `[moderation]`. Each is in its chain only if
/// an option needs it.
class moderation_handler {
public:
  /// Rejects a login beyond `moderation.user-connections-max`.
  static step limit_connections(login& x);

  /// Rejects a login if its user logs in too often. Each login costs a key
  /// agreement, and gives its connection a new burst of frames.
  static step limit_logins(login& x);

  /// Rejects the SENDs that break a rule. For a mention of all, it waits until
  /// it has read the sender's role.
  static step check_sends(sending& x);

private:
  static void ask_for_role(sending& x);
};

/// Counts a large message as several SENDs. The first of a batch always passes,
/// whatever the burst, unless the deliveries of earlier ones are not paid yet.
void charge_large_sends(const user_services& services, std::string_view uid,
                        token_bucket& sends, std::vector<submit_item>& items);

} // namespace jindou::actors
