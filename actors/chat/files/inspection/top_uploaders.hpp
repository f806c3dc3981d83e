#pragma once

#include "actors/chat/files/inspection/space_ranking.hpp"
#include "actors/inspection/shell_call.hpp"

#include <chrono>
#include <cstdint>
#include <map>

namespace jindou::actors::inspection {

/// The runs of `files top` that wait for their next step. Only the thread of
/// the shell commands uses it.
struct open_rankings {
  struct waiting_run {
    space_ranking ranking;
    std::chrono::steady_clock::time_point until;
  };

  std::uint64_t last_number = 0;
  std::map<std::uint64_t, waiting_run> by_number;
};

/// Runs one step of `files top`. With many holds, the response has only the
/// progress and the command for the next step.
waiting<table> list_top_uploaders(shell_call& call, open_rankings& open);

} // namespace jindou::actors::inspection
