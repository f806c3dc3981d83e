#pragma once

#include "messages/users/erasure_job.hpp"

#include <string>
#include <string_view>

/// A *kept ban* is the ban of a user who was erased. It is the control
/// value `banned/KEY` in the user's Raft group, where KEY is
/// `erasure_key`. `fetch_user` reports it as the flag `ban`. It needs feature
/// level 4, because earlier releases ignore the value.
namespace jindou {

/// Returns the name of the control value.
inline std::string kept_ban_name(std::string_view uid) {
  return "banned/" + erasure_key(uid);
}

} // namespace jindou
