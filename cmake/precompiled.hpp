#pragma once

// The headers that most source files include. They are precompiled once for all
// files. `make lint` does not use this header, so it detects a file that lacks
// an include.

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

// Without this declaration, every source file that logs would compile the
// formatting code of fmt (76 KB). Other versions of fmt have that code in their
// library. For this version, fmt.cpp compiles it once.
#if FMT_VERSION == 90100
extern template void fmt::detail::vformat_to(fmt::detail::buffer<char>&,
                                             fmt::string_view, fmt::format_args,
                                             fmt::detail::locale_ref);
#endif
