#include "actors/basics/recording/change_recorder.hpp"

#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"
#include "messages/peers/member_list.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

change_recorder::change_recorder(traces_ptr to) : to_(std::move(to)) {
  // nop
}

void change_recorder::forward_to(std::shared_ptr<apply_observer> next) {
  owned_next_ = std::move(next);
  next_ = owned_next_.get();
}

void change_recorder::before_message(group_id group, record::log_index index) {
  if (auto* next = next_.load())
    next->before_message(group, index);
}

void change_recorder::before_change(subscriber_change x) {
  to_->listed(x);
  if (auto* next = next_.load())
    next->before_change(std::move(x));
}

/// The traces may cost the applier as many reads as one command does.
std::uint64_t change_recorder::replaced_list_max() const {
  const auto* next = next_.load();
  return next != nullptr ? next->replaced_list_max()
                         : limits::uids_per_command_max;
}

void change_recorder::on_replaced(group_id group) {
  to_->note_gap();
  if (auto* next = next_.load())
    next->on_replaced(group);
}

void change_recorder::on_command(const command::any& x) {
  const auto* put = std::get_if<command::control_put>(&x);
  if (put == nullptr || put->name != member_list::name)
    return;
  const auto list = decode_member_list(as_bytes(put->value));
  const auto leaves = list
                      && std::ranges::count(list->all, member_state::leaving,
                                            &listed_member::state)
                           != 0;
  if (std::exchange(member_leaves_, leaves) || leaves)
    to_->note_gap();
}

} // namespace jindou::actors
