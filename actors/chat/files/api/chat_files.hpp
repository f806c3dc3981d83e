#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/basics/ids.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// The size of each file by its key. The size of an older key is not known.
using sized_files = std::map<std::string, std::optional<std::uint64_t>>;

/// Returns those of `keys` whose files the readers of `channel` may get. A
/// managed key needs a live hold. An older one must have been made for
/// `channel`, or have been forwarded to it.
waiting<result<sized_files>> files_of_channel(node_call& call,
                                              channel_key channel,
                                              std::vector<std::string> keys);

} // namespace jindou::actors::http
