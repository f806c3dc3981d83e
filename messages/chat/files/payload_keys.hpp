#pragma once

#include "messages/basics/result.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// Finds the keys of files in a payload. The node that proposes a message does
/// this, so the replicas parse no payload. Pure.
///
/// A *key list* has each key once, followed by a space. It is written to disk,
/// so its form must never change.
namespace jindou {

/// Returns the first `most` different keys, in their order. A key can stand
/// anywhere, also inside an address or with escaped characters.
std::vector<std::string> file_keys_in(std::string_view payload,
                                      std::size_t most);

/// Returns the list of the managed keys. It is cheap for a payload without any.
/// Errors: `too_large` beyond `managed_keys_per_message_max`.
result<std::string> managed_key_list_of(std::string_view payload);

std::string key_list_of(const std::vector<std::string>& keys);

/// Returns the keys of a list, which may come from a corrupt log. It leaves out
/// malformed keys, and those beyond `managed_keys_per_message_max`.
std::vector<std::string> split_key_list(std::string_view list);

} // namespace jindou
