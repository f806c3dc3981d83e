#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstdint>
#include <string>

namespace jindou::actors {

struct changed_totals {
  /// A JSON object that is the same for all readers, and names no user.
  std::string json;
  /// The next call continues after this reaction number.
  std::uint32_t passed = 0;
  bool more = false;
};

/// Reads the totals of the reactions and the polls that have changed after a
/// reaction number.
waiting<result<changed_totals>>
read_changed_totals(node_call& call, channel_key channel, std::uint32_t after);

} // namespace jindou::actors
