#include "actors/services/repairs/change_finisher.hpp"

#include "actors/basics/log.hpp"
#include "actors/chat/imports/reversed_chats.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"
#include "messages/text/visible_text.hpp"

#include <chrono>
#include <string>
#include <utility>

namespace jindou::actors {

namespace {

/// A round checks the changes from before the previous round. So a call has
/// this long to make its second step itself.
constexpr std::chrono::milliseconds finishing_interval{500};

/// Many changes at once wait for this many rounds: the time of a request.
constexpr std::size_t rounds_for_many_changes
  = limits::request_deadline / finishing_interval;

/// So many steps of sweeps in a round take about a tenth of the applier's time.
constexpr int sweep_steps_per_round = 32;

void log_chat_return(const channel_key& chat, chat_return outcome) {
  const auto id = visible(chat.id);
  if (outcome == chat_return::incomplete)
    log().warn("[imported-chat-not-returned] the chat {} was imported with its "
               "uids in the wrong order, and has a message that cannot be "
               "copied. Its users cannot read that message and the later ones",
               id);
  else if (outcome != chat_return::not_wanted)
    log().info(
      "[imported-chat-returned] the chat {} was imported with its uids "
      "in the wrong order. Its users can read it{}",
      id,
      outcome == chat_return::appended ? ", after the messages that they had"
                                       : "");
}

} // namespace

change_finisher::change_finisher(service_context& context, metrics_ptr stats)
    : context_(context), stats_(std::move(stats)) {
  // nop
}

waiting<void> change_finisher::run() {
  for (;;) {
    co_await run_round();
    co_await context_.sleep_for(finishing_interval);
  }
}

waiting<void> change_finisher::run_round() {
  auto call = context_.call();
  auto now = co_await applied_positions(call);
  if (!now)
    co_return context_.note_error(std::string{to_string(now.error())});
  auto all_done = true;
  for (group_id group = 1; !rounds_.empty() && group <= now->size(); ++group)
    if (needs_check(group) && !co_await check(call, group))
      all_done = false;
  if (co_await continue_sweeps(call) && all_done)
    context_.note_success();
  context_.set_backlog(sweeps_.size());
  rounds_.push_back(*std::move(now));
  if (rounds_.size() > rounds_for_many_changes)
    rounds_.pop_front();
}

/// The next round repeats a step that has failed.
waiting<bool> change_finisher::step(repair_pass& pass, node_call& call) {
  const auto before = pass.repaired();
  const auto done = co_await pass.step(call);
  stats_->add(counter::changes_repaired, pass.repaired() - before);
  if (!done)
    context_.note_error(std::string{to_string(done.error())});
  co_return static_cast<bool>(done);
}

/// It also forgets a group that this node no longer leads.
bool change_finisher::needs_check(group_id group) {
  if (context_.node().slots().cache_validity->leads(group))
    return checked_[group] != position_in(rounds_.back(), group);
  sweeps_.erase(group);
  checked_.erase(group);
  return false;
}

waiting<bool> change_finisher::check(node_call& call, group_id group) {
  repair_pass pass{group, position_in(rounds_.back(), group)};
  pass.limit_many_rows(position_in(rounds_.front(), group));
  while (!pass.ended())
    if (!co_await step(pass, call))
      co_return false;
  if (pass.needs_sweep())
    sweeps_.try_emplace(group, repair_pass::sweep(group));
  if (const auto& due = pass.reversed())
    co_return co_await return_chats(call, group, *due);
  if (!pass.skipped())
    checked_[group] = pass.up_to();
  co_return true;
}

waiting<bool> change_finisher::return_chats(node_call& call, group_id group,
                                            reversed_chats due) {
  result<void> done;
  for (std::size_t i = 0; done && i < due.chats.size(); ++i) {
    const auto outcome = co_await return_reversed_chat(call, due.chats[i]);
    if (outcome)
      log_chat_return(due.chats[i], *outcome);
    else
      done = outcome.error();
  }
  const std::vector<command::any> next{command::control_put{
    std::string{reversed_chats::position_name}, std::move(due.next)}};
  call.renew_deadline();
  if (done)
    done = first_error(co_await call.propose(data_owner::group(group), next));
  if (!done)
    context_.note_error(std::string{to_string(done.error())});
  co_return static_cast<bool>(done);
}

waiting<bool> change_finisher::continue_sweeps(node_call& call) {
  for (int n = 0; n < sweep_steps_per_round && !sweeps_.empty(); ++n) {
    auto i = sweeps_.upper_bound(last_swept_);
    if (i == sweeps_.end())
      i = sweeps_.begin();
    last_swept_ = i->first;
    if (!co_await step(i->second, call))
      co_return false;
    if (i->second.ended())
      sweeps_.erase(i);
  }
  co_return true;
}

} // namespace jindou::actors
