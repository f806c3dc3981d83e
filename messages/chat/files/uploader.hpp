#pragma once

#include "messages/basics/ids.hpp"

#include <string>

namespace jindou {

/// The user who sends a file, and the channel for which its address was signed.
struct uploader {
  /// It is empty for a file of the back end.
  std::string uid;
  /// It has its stored id.
  channel_key channel;

  bool operator==(const uploader&) const = default;
};

} // namespace jindou
