#pragma once

// What most sources include, read once for all of them. `make lint` does
// without it, so that each file shows that it includes what it needs.

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <charconv>
#include <deque>
#include <filesystem>
#include <fstream>
#include <optional>
#include <span>
#include <variant>

// Every unit that logs would compile all of the formatter, 76 KB of code, which
// other versions of fmt keep in their library; fmt.cpp has it once.
#if FMT_VERSION == 90100
extern template void fmt::detail::vformat_to(fmt::detail::buffer<char>&,
                                             fmt::string_view, fmt::format_args,
                                             fmt::detail::locale_ref);
#endif
