#pragma once

#include "actors/pools/user/logins/login.hpp"
#include "actors/pools/user/sending.hpp"

/// Records rejected logins and SENDs in the user history.
namespace jindou::actors {

void record_rejected_login(const user_services& services, const login& x,
                           errc why);

/// Records that the name in the JWT of a login matches the word list.
void record_rejected_name(const user_services& services, const session& from,
                          std::uint32_t word_line);

/// Records the messages that the user actor has rejected.
void record_rejected_sends(const user_services& services, const sending& x);

/// Records the messages that the channel actor has rejected.
void record_rejected_sends(const user_services& services, const session& from,
                           const submit_batch& x);

} // namespace jindou::actors
