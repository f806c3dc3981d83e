#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/policy/sanctions.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou {

struct sanctioned_user {
  std::string uid;
  policy::imposed_sanction sanction;
};

/// Asks for the bars and the silences that some users have in a group. The
/// response has the order of `uids`.
struct fetch_sanctions {
  /// The applier checks this many users in a few milliseconds.
  static constexpr std::size_t uids_max = 1'000;

  channel_key channel;
  /// If it is empty, the response has all bars of users who are not erased, and
  /// the first `group_silence::silenced_max` silences, each sorted by uid.
  std::vector<std::string> uids = {};
  reply_ptr<std::vector<sanctioned_user>> answer = {};
};

} // namespace jindou
