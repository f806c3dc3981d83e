#pragma once

#include "actors/chat/history/api/message_json.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

/// Keeps the messages in a row of /conversation/sync small. Pure.
namespace jindou::actors::http {

/// Adds the member `payload_size` for each message whose payload or streams
/// exceed `bytes_max`, and removes such streams. Returns the size of the
/// payloads that exceed it. Shape: `members` has only the streams.
std::size_t mark_previews(std::span<const stored_message> all,
                          shown_streams& members, std::size_t bytes_max);

/// Replaces each payload that exceeds `bytes_max` with its preview.
std::vector<stored_message> with_previews(std::vector<stored_message> all,
                                          std::size_t bytes_max);

/// Returns how many of the last messages have a JSON text of about `bytes_max`
/// together. It is at least 1, unless there are none.
std::uint32_t newest_that_fit(std::span<const stored_message> all,
                              const shown_streams& members,
                              std::size_t bytes_max);

} // namespace jindou::actors::http
