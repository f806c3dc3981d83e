#pragma once

#include "actors/inspection/table.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// Adds the push of a message to the response of `why`. Pure.
namespace jindou::actors::inspection {

/// Returns the sentence that explains a cause.
std::string push_sentence_of(std::string_view cause);

/// Adds the facts `push` and `push_cause`, and a sentence about the cause.
void add_push_answer(table& to, std::string_view answer,
                     std::string_view cause);

/// Explains the push of the message `seq` from the rows of `events`, which are
/// one user's events of pushes with the newest first. `channel` is spelled as
/// in these rows. Returns false if no row is about the message.
bool add_push_story(table& to, const table& events, const std::string& channel,
                    std::uint64_t seq);

} // namespace jindou::actors::inspection
