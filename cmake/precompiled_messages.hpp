#pragma once

// Precompiles the message types for the unity build, which compiles many source
// files as one unit. Every unit uses these types, so a change to them rebuilds
// everything anyway. A file-by-file build does not use this header, because its
// rebuilds are faster without it.

#include "messages/actors.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/cluster.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

/// Nothing calls these functions. They make clang instantiate large templates
/// in the precompiled header, and not again in each unit.
namespace jindou::precompiled {

inline std::string use_json(const std::string& text) {
  auto x = nlohmann::json::parse(text);
  x["a"] = {{"b", 1}, {"c", text}, {"d", true}, {"e", text.size()}};
  x.push_back(nlohmann::json::parse(std::string_view{text}));
  return x.dump() + x.value("a", text);
}

inline void use_log(const std::string& text) {
  spdlog::info("{} {} {} {} {}", text, text.size(), 1, 1U, "");
}

inline look_up_ptr use_variants(std::vector<command::any>& commands) {
  commands.emplace_back(command::control_drop{});
  return std::make_shared<look_up>(look_up{fetch_user{}});
}

} // namespace jindou::precompiled
