#pragma once

#include "messages/basics/errc.hpp"

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Reads the answer to `msg.veto`: a JSON array of `count` times `true`, which
/// lets a message pass, or `false`. Nothing else is understood.
std::optional<std::vector<errc>> read_verdicts(std::string_view body,
                                               std::size_t count);

} // namespace jindou::actors::webhooks
