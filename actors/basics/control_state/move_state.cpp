#include "actors/basics/control_state/move_state.hpp"

#include "actors/basics/log.hpp"
#include "messages/system/numbers.hpp"

namespace jindou::actors {

namespace {

constexpr std::string_view complete_prefix = "complete ";

} // namespace

move_mark move_mark::parse(std::string_view value) {
  if (value.empty())
    return {};
  if (!value.starts_with(complete_prefix))
    return {move_phase::unfinished};
  const auto time
    = parse_number<std::int64_t>(value.substr(complete_prefix.size()));
  if (!time)
    return {move_phase::unfinished};
  return {move_phase::complete, *time};
}

std::string move_mark::value() const {
  if (phase == move_phase::complete)
    return std::string{complete_prefix} + std::to_string(completed_ms);
  return phase == move_phase::unfinished ? "unfinished" : "";
}

void move_state::follow(move_phase x) {
  auto before = phase_.exchange(x);
  if (x == before || x == move_phase::none)
    return;
  if (x == move_phase::complete) {
    // An ordinary start does not report a move that ended long ago.
    if (requested_ || before == move_phase::unfinished)
      log().info("[move-complete] the move from WuKongIM v2 is complete.{}",
                 requested_ ? " Stop v2, and restart this node without "
                              "node.receive-move."
                            : "");
  } else if (requested_) {
    log().info("[move-started] the move from WuKongIM v2 has started. It is "
               "complete when `jindou-move --final` succeeds.");
  } else {
    log().warn("[move-unfinished] the move from WuKongIM v2 into this store is "
               "unfinished, so the node rejects logins and API calls that "
               "write. Run `jindou-move --final`, or call POST "
               "/import/complete to accept the store as it is.");
  }
}

std::string move_state::not_ready() const {
  auto now = phase();
  if (requested_)
    return now == move_phase::complete ? "move-complete" : "receiving-move";
  return now == move_phase::unfinished ? "move-unfinished" : "";
}

} // namespace jindou::actors
