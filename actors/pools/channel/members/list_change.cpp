#include "actors/pools/channel/members/list_change.hpp"

#include "actors/pools/channel/members/list_effects.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::actors {

errc list_change::propose_part(group_id group, const propose_fun& send) {
  if (late_)
    return errc::unknown;
  TRY(part, proposal_of(group, std::span{change().commands}.subspan(proposed_),
                        limits::flush_bytes_max - limits::command_bytes_max));
  proposed_ += part->ends.size();
  part->deadline = change().deadline;
  request_ = send(std::move(part));
  return errc::none;
}

bool list_change::has_more_parts() const {
  return proposed_ < change().commands.size();
}

std::span<const command::any> list_change::last_applied(std::size_t n) const {
  return std::span{change().commands}.subspan(results_.size() - n, n);
}

void list_change::name_resets(const std::function<std::uint64_t()>& next_id) {
  command::members_add* reset = nullptr;
  for (auto& x : std::get<channel_order>(from_->content).commands) {
    auto* add = std::get_if<command::members_add>(&x);
    if (add == nullptr || add->reset) {
      reset = add;
    } else if (reset != nullptr && reset->list == add->list) {
      if (reset->reset_id == 0)
        reset->reset_id = next_id();
      add->reset_id = reset->reset_id;
    }
  }
}

bool list_change::needs_muted() const {
  return proposed_ == 0
         && replaces_deny_list(change().channel, change().commands);
}

void list_change::plan_effects(message_seq last_seq,
                               const group_of_user& group_of) {
  auto failed = [](auto& x) { return x.error != errc::none; };
  if (std::ranges::none_of(results_, failed))
    for (auto& x : effects_of(change().channel, change().commands, last_seq,
                              group_of, muted_))
      effects_.add(std::move(x));
}

/// A late conversation change could undo that of a later call, so it has the
/// deadline too. The leader then finishes the change from the current lists.
/// A long list is exempt, because it must succeed on a slow machine too.
bool list_change::propose_effects(const propose_fun& send) {
  constexpr std::size_t short_commands_max = 2; // the record and one list
  const auto is_long = change().commands.size() > short_commands_max;
  const auto send_in_time = [&](propose_ptr x) {
    x->deadline = is_long ? no_write_deadline : change().deadline;
    return send(std::move(x));
  };
  if (!effects_.fill(send_in_time))
    outcome_ = errc::too_large;
  return !effects_.empty();
}

/// If a Raft group rejects its conversation changes, only the users of that
/// group are affected. The changes for other groups continue.
bool list_change::settle(const applied_batch& x, std::int64_t now_ms) {
  if (part_in_flight() && x.request == request_) {
    request_ = 0;
    results_.insert(results_.end(), x.results.begin(), x.results.end());
  } else if (effects_.awaits(x.request)) {
    effects_.take(x.request);
  } else {
    return false;
  }
  since_ms_ = now_ms;
  if (x.error != errc::none)
    outcome_ = x.error;
  return true;
}

/// Each command in the pending proposal extends the request timeout by 100 ms,
/// because a member list can be long and a disk can be slow.
void list_change::answer_if_late(std::int64_t limit_ms) {
  constexpr std::int64_t ms_per_command = 100;
  auto commands = static_cast<std::int64_t>(proposed_ - results_.size());
  if (since_ms_ + commands * ms_per_command >= limit_ms)
    return;
  late_ = true;
  change().answer->answer(errc::unknown);
}

void list_change::answer(errc failure) {
  if (auto e = failure == errc::none ? outcome_ : failure; e != errc::none)
    change().answer->answer(e);
  else
    change().answer->answer(std::move(results_));
  from_->answer(errc::none);
}

} // namespace jindou::actors
