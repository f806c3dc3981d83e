#pragma once

#include "actors/inspection/table.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "actors/inspection/trace_queries/why.hpp"

#include <string>
#include <string_view>

/// Builds one node's response to `why`. Pure.
namespace jindou::actors::inspection {

/// Returns the answer, the message, and a row for each connection of the user.
table why_table(const why_facts& x, const std::string& uid,
                const channel_key& channel, const clock_pair& now);

/// Changes the answer to "not remembered". `because` is the value of the fact
/// `unknown_because`.
void withdraw_answer(table& to, std::string_view because);

} // namespace jindou::actors::inspection
