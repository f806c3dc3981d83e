// Waits for a change of the member list on behalf of a shell command.

#include "actors/inspection/commands/cluster/member_commands.hpp"

#include <atomic>
#include <chrono>
#include <utility>

namespace jindou::actors::inspection {

using namespace std::chrono_literals;

void respond_when(response_poll poll, const request& asked,
                  const reply_ptr<table>& answer) {
  auto last = std::chrono::steady_clock::now() + 500ms >= asked.deadline;
  if (auto response = poll(last))
    return answer->answer(*std::move(response));
  asked.later(20ms, [poll = std::move(poll), asked, answer] {
    respond_when(poll, asked, answer);
  });
}

response_poll change_members(const node_parts& of, member_request what,
                             response_poll committed) {
  using verdict = result<std::string>;
  // The Raft host responds on another thread.
  auto slot = std::make_shared<std::atomic<std::shared_ptr<const verdict>>>();
  of.change(std::move(what), make_reply<std::string>([slot](verdict x) {
              slot->store(std::make_shared<const verdict>(std::move(x)));
            }));
  return [slot, next = std::move(committed)](bool last) {
    auto got = slot->load();
    if (!got && !last)
      return std::optional<table>{};
    if (got && *got && (*got)->empty())
      return next(last);
    return std::optional{ended(
      outcome::failed,
      got && *got ? **got
                  : "the change was not confirmed in time, but it can still "
                    "take effect. Check that a majority of the members is "
                    "alive, and run `member list` before you try again.")};
  };
}

} // namespace jindou::actors::inspection
