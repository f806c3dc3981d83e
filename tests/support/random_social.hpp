#pragma once

#include "messages/chat/groups/social_rules.hpp"
#include "tests/support/managed_files.hpp"
#include "tests/support/twin_driver.hpp"

#include <algorithm>
#include <string>

namespace jindou::test {

/// Returns a random command that a change in several steps uses.
inline command::any random_step_command(random_commands& from,
                                        const channel_key& group,
                                        const std::string& uid) {
  switch (from.below(3)) {
  case 0:
    return command::flag_put{group, command::channel_flags::ban,
                             from.below(4) == 0};
  case 1:
    return command::pending_put{group, uid};
  default:
    return command::pending_drop{from.below(50), from.below(500)};
  }
}

/// Returns a random block, or a count of new contacts.
inline command::any random_privacy_command(random_commands& from,
                                           const std::string& uid,
                                           const std::string& other) {
  if (from.below(2) == 0)
    return command::block_put{uid, other, from.below(3) != 0, 2};
  return command::contacts_charge{uid, {other}, 2};
}

/// Returns a random command for one of a few reports.
inline command::any random_report_command(random_commands& from,
                                          const channel_key& group,
                                          const std::string& uid) {
  const auto id = std::to_string(from.below(3));
  const keyed::report_part_row message{.place = keyed::report_place::message,
                                       .uid = uid,
                                       .is_recalled = from.below(2) == 0};
  switch (from.below(8)) {
  case 0:
    return command::report_close{id, 1, std::string(from.below(2), 'x')};
  case 1:
    return command::report_expire{id, from.below(2) == 0 ? 0 : UINT64_MAX};
  case 4:
  case 5:
    return command::report_file{
      {.id = id,
       .reporter = uid,
       .parts = {{keyed::report_place::target, {}, {1, uid}}}},
      static_cast<std::uint32_t>(from.below(12)),
      {{message}}};
  case 6:
    return command::report_erase{id, uid};
  case 7:
    if (id == "0")
      return command::sanctions_keep{group, uid, UINT64_MAX};
    return command::removal_keep{group, uid, UINT64_MAX};
  default:
    return command::report_put{
      .id = id, .reporter = uid, .parts = {{.channel = group}, message}};
  }
}

/// Returns a random command for one of a few push tokens.
inline command::any random_push_command(random_commands& from,
                                        const std::string& uid) {
  const auto id = std::to_string(from.below(12));
  const auto flag = static_cast<std::uint8_t>(from.below(2));
  switch (from.below(6)) {
  case 4:
    return command::device_token_put{
      uid, flag, id, {}, std::string(token_hash_bytes, 'a')};
  case 5:
    return command::devices_log_out{uid, flag, from.below(2) == 0,
                                    from.below(4) == 0 ? "" : id};
  case 0:
    return command::push_claim{{id, uid, from.below(3)}};
  case 1:
    return command::push_drop{id, uid, from.below(3)};
  case 2:
    return command::push_options_put{
      {.uid = uid, .id = id, .token = id, .registered = from.below(3)},
      {.updates = true, .page = id}};
  default:
    return command::push_put{
      {.uid = uid, .id = id, .token = id, .registered = from.below(3)}};
  }
}

inline command::any whole_group_command(const channel_key& group,
                                        const std::string& uid, bool on) {
  const std::vector<command::any> steps{
    command::members_assign{group, {uid}}, command::alerts_put{group, on},
    command::staff_put{group, {uid}}, command::labels_put{group, uid}};
  return *command::with_steps({.channel = group, .alerts_again = on}, steps);
}

/// Returns a command that changes a flag. `uid` chooses which one.
inline command::any group_flag_command(const channel_key& group,
                                       const std::string& uid, bool on) {
  if (uid == "u2")
    return command::send_ban_put{group, on};
  if (uid == "u1")
    return command::flags_put{group,
                              command::channel_flags::public_read,
                              on ? UINT32_MAX : 0,
                              {},
                              on ? 5 : 0};
  return uid == "u0" ? command::any{command::finality_put{group, on}}
                     : command::group_freeze{group, !on};
}

inline command::any random_invite_command(random_commands& from,
                                          const channel_key& group,
                                          const std::string& by,
                                          const std::string& uid) {
  const auto on = from.below(2) != 0;
  const std::string secret = on ? "asks" : "joins";
  switch (from.below(7)) {
  case 0:
    return command::invite_drop{group, by, secret};
  case 1:
    return command::invite_join{group, uid, "joins"};
  case 2:
    return command::join_request_put{group, uid, "asks"};
  case 3:
    return command::join_request_end{group, by, uid, on};
  case 4:
    return command::bar_put{group, on ? by : "", uid, from.below(2) != 0};
  default:
    return command::invite_put{group, by, secret, {}, INT64_MAX, on};
  }
}

/// Returns a random command that decides who may enter a group or write in it.
inline command::any random_control_command(random_commands& from,
                                           const channel_key& group,
                                           const std::string& by) {
  const auto uid = "u" + std::to_string(from.below(4));
  const auto on = from.below(3) != 0;
  switch (std::min<std::size_t>(from.below(18), 16)) {
  case 16:
    return random_invite_command(from, group, by, uid);
  case 14:
    return whole_group_command(group, uid, on);
  case 15:
    return command::announcements_put{group, {{uid, from.below(100)}}};
  case 8:
    return command::staff_put{group, {uid, on ? by : ""}};
  case 6:
    return command::alerts_put{group, on};
  case 7:
    return command::members_assign{group, {uid}};
  case 10:
    return command::observers_add{group, {uid}};
  case 11:
    return command::observers_remove{group, {uid}};
  case 12:
    return group_flag_command(group, uid, on);
  case 13:
    return command::labels_put{group, on ? uid : ""};
  case 9:
    return command::group_rules_put{
      group,
      {static_cast<std::uint32_t>(from.below(128)),
       static_cast<std::uint32_t>(from.below(128))}};
  case 0:
    return command::group_disband{group, by};
  case 1:
  case 2:
    return command::group_settings{group, by, !on, on};
  case 3:
  case 4:
    return command::group_silence{group, by, uid, on};
  default:
    return command::group_join{group, uid};
  }
}

inline command::any random_fourth_level_command(random_commands& from,
                                                const channel_key& group,
                                                const std::string& uid) {
  const auto kind = from.below(7);
  if (kind == 6)
    return random_push_command(from, uid);
  if (kind == 0)
    return random_control_command(from, group, uid);
  if (kind == 1)
    return random_privacy_command(from, uid, "u2");
  return kind < 4 ? random_step_command(from, group, uid)
                  : random_report_command(from, group, uid);
}

/// Returns a random command for the logo of a group, or for its hold.
inline command::any random_file_command(random_commands& from,
                                        const channel_key& group) {
  const keyed::hold_id id{picture_of("ann", from.below(3)),
                          keyed::file_holder::of_profile(group)};
  switch (from.below(10)) {
  case 8:
    return command::hold_put{{id.key, keyed::file_holder::of_chat(group)}};
  case 9:
    return command::uses_recount{
      .chan_no = static_cast<std::uint32_t>(1 + from.below(4)),
      .seq = from.below(20),
      .keys = id.key + ' '};
  case 0:
    return command::holds_revoke{{id}, from.below(2) == 0};
  case 1:
    return command::holds_sweep{{{id, from.below(500)}}};
  case 2:
  case 3:
  case 4:
    return command::profile_put{group, {}, {.logo = id.key}};
  default:
    return command::hold_put{id, 5, {}, from.below(4) != 0, true};
  }
}

inline command::any random_flags(random_commands& from,
                                 const channel_key& group) {
  return command::channel_put{
    group, from.below(4) == 0 ? command::channel_flags::disband : 0};
}

inline command::any random_marks(random_commands& from,
                                 const channel_key& group) {
  auto uid = [&from] { return "u" + std::to_string(from.below(4)); };
  auto few = [&from] { return static_cast<std::uint32_t>(from.below(9)); };
  return command::marks_put{{{few(), uid(), few(), few()}},
                            {{uid(), group, few(), from.below(2) == 0}}};
}

/// Returns a command for the uploads or the reminders of a user.
inline command::any random_user_command(random_commands& from,
                                        const channel_key& group) {
  auto uid = [&from] { return "u" + std::to_string(from.below(4)); };
  if (from.below(4) == 0)
    return command::upload_refund{uid(), 0, from.below(9)};
  if (from.below(3) == 0)
    return command::reminders_put{{{uid(), group, 0, from.below(3)}},
                                  from.below(2) == 0};
  return command::upload_charge{uid(), from.below(9), 12, 3};
}

/// Returns a random command for a user group, a profile, a setting, marks or an
/// upload. Few users and groups take part, so that many commands succeed.
inline command::any random_social_command(random_commands& from) {
  auto uid = [&from] { return "u" + std::to_string(from.below(4)); };
  auto text = [&from] { return std::string(from.below(3), 'x'); };
  const auto owner = "u" + std::to_string(from.below(2));
  const auto group = new_user_group(owner, std::to_string(from.below(2)));
  switch (from.below(19)) {
  case 0:
    return command::group_create{group, owner, owner, {owner, uid()}, 1};
  case 1:
  case 2:
    return command::group_add{group, uid(), {uid(), uid()}, 4};
  case 3:
    return command::group_remove{group, uid(), {uid()}};
  case 4:
  case 5:
    return command::role_put{group, uid(), uid(),
                             static_cast<keyed::member_role>(from.below(3))};
  case 6:
    return command::members_add{
      group, command::list::subscriber, from.below(2) == 0, {uid(), uid()}};
  case 7:
    return random_flags(from, group);
  case 8:
    return command::profile_put{group, uid(), {text()}, from.below(3)};
  case 9:
    return random_user_command(from, group);
  case 10:
    return random_marks(from, group);
  case 11:
    if (from.below(4) == 0)
      return command::draft_put{{uid(), group, {}, {}, text()}, from.below(3)};
    return command::settings_put{uid(), group, from.below(2) == 0, {}, text()};
  case 12:
    return from.below(8) == 0
             ? command::invitations_charge{uid(), group, {uid()}, 2}
             : random_file_command(from, group);
  default:
    return random_fourth_level_command(from, group, uid());
  }
}

} // namespace jindou::test
