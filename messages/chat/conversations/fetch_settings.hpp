#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/conversations/settings_tables.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou {

/// Asks for the settings of a user.
/// Shape: the response has the rows of those `channels` that have settings.
struct fetch_settings {
  /// The applier looks up this many channels in about a millisecond.
  static constexpr std::size_t channels_max = 500;

  std::string uid;
  std::vector<channel_key> channels;
  reply_ptr<std::vector<keyed::settings_row>> answer;
};

} // namespace jindou
