#pragma once

#include "storage/state/state.hpp"

#include <string>

namespace jindou::storage {

/// True if a message above `read_to` up to `newest` is unread for `uid`. It
/// reads no message.
/// Shape: `newest` is readable.
result<bool> has_unread(state& of, channel& in, const std::string& uid,
                        message_seq read_to, message_seq newest);

} // namespace jindou::storage
