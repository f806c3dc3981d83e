#include "messages/chat/groups/commands/social_commands.hpp"

#include "messages/catalog/command.hpp"

#include <algorithm>
#include <utility>

namespace jindou::command {

namespace {

std::optional<any> list_command_in(const any& x) {
  if (const auto* made = std::get_if<group_create>(&x))
    return members_add{made->channel, list::subscriber, false, made->uids};
  if (const auto* add = std::get_if<group_add>(&x))
    return members_add{add->channel, list::subscriber, false, add->uids};
  if (const auto* add = std::get_if<members_assign>(&x))
    return members_add{add->channel, list::subscriber, false, add->uids};
  if (const auto* remove = std::get_if<group_remove>(&x))
    return members_remove{remove->channel, list::subscriber, remove->uids};
  if (const auto* block = std::get_if<block_put>(&x)) {
    if (block->blocked)
      return members_add{block->channel(), list::deny, false, {block->target}};
    return members_remove{block->channel(), list::deny, {block->target}};
  }
  if (const auto* join = std::get_if<group_join>(&x))
    return members_add{join->channel, list::subscriber, false, {join->uid}};
  if (const auto* join = std::get_if<invite_join>(&x))
    return members_add{join->channel, list::subscriber, false, {join->uid}};
  if (const auto* end = std::get_if<join_request_end>(&x);
      end != nullptr && end->approved)
    return members_add{end->channel, list::subscriber, false, {end->uid}};
  if (const auto* end = std::get_if<group_disband>(&x))
    return channel_disband{end->channel};
  const auto* silence = std::get_if<group_silence>(&x);
  if (silence == nullptr)
    return std::nullopt;
  if (silence->silenced)
    return members_add{silence->channel, list::deny, false, {silence->uid}};
  return members_remove{silence->channel, list::deny, {silence->uid}};
}

} // namespace

std::uint32_t group_settings::applied_to(std::uint32_t flags) const {
  for (const auto& [on, flag] : {std::pair{read_only, channel_flags::read_only},
                                 std::pair{open, channel_flags::open}})
    if (on)
      flags = *on ? flags | flag : flags & ~flag;
  return flags;
}

std::uint32_t group_freeze::applied_to(std::uint32_t flags) const {
  return frozen ? flags | channel_flags::frozen
                : flags & ~channel_flags::frozen;
}

std::uint32_t finality_put::applied_to(std::uint32_t flags) const {
  return on ? flags | channel_flags::final_messages
            : flags & ~channel_flags::final_messages;
}

std::uint32_t flags_put::applied_to(std::uint32_t flags) const {
  if (slow_seconds)
    flags = *slow_seconds != 0 ? flags | channel_flags::slowed
                               : flags & ~channel_flags::slowed;
  return (flags & ~mask) | (values & mask) | channel_flags::exists;
}

std::span<const any> as_list_commands(std::span<const any> all,
                                      std::vector<any>& copy) {
  copy.clear();
  const auto is_replaced = [](const any& x) {
    return std::holds_alternative<group_put>(x) || list_command_in(x);
  };
  if (std::ranges::none_of(all, is_replaced))
    return all;
  for (const auto& x : all)
    if (const auto* put = std::get_if<group_put>(&x))
      for (const auto& step : steps_of(*put))
        copy.push_back(list_command_in(step).value_or(step));
    else
      copy.push_back(list_command_in(x).value_or(x));
  return copy;
}

} // namespace jindou::command
