#include "tests/fuzz/log_records.hpp"

#include "messages/chat/groups/social_rules.hpp"
#include "tests/support/managed_files.hpp"

#include <algorithm>

namespace jindou::fuzz {

std::vector<command::any> some_commands() {
  namespace c = command;
  channel_key group{2, "g1"};
  const auto made = new_user_group("u1", "r");
  c::append_message message;
  message.message_id = 77;
  message.channel_type = 2;
  message.from_uid = "u1";
  message.client_msg_no = "n1";
  message.channel_id = "g1";
  message.topic = "t";
  message.payload = "hello";
  auto numbered = message;
  numbered.chan_no = 1;
  numbered.channel_id = {};
  byte_vector edited;
  c::encode(numbered, edited);
  return {
    message,
    numbered,
    c::channel_put{group, c::channel_flags::exists, false},
    c::channel_disband{group},
    c::members_add{group, c::list::subscriber, true, {"a", "b"}},
    c::members_remove{group, c::list::deny, {"a"}},
    c::members_clear{group, c::list::allow},
    c::user_put{"u1", "p"},
    c::device_put{"u1", 1, device_level::master, "token"},
    c::conversation_put{"u1", group, 0, 3, 2, c::conversation_put::mode::raise},
    c::conversation_drop{"u1", group},
    c::control_put{"name", "value"},
    c::conversations_open{group, 1, 4, {"u1", "u2"}},
    c::conversation_read{"u1", group, 3, 9},
    c::conversations_drop{group, {"u1", "u2"}},
    c::event_put{group,
                 "n",
                 event_effect::append,
                 {"k",
                  stream_status::open,
                  3,
                  4,
                  "i",
                  "t",
                  "v",
                  5,
                  "e",
                  "1",
                  {std::byte{6}}},
                 "s",
                 "f",
                 7,
                 "2",
                 1,
                 0},
    c::reaction_put{group, 1, 77, "u1", "x"},
    c::reaction_put{group, 1, 77, "u2", "y"},
    c::reaction_drop{group, 1, "u1"},
    c::message_edit{group, 1, 2, 5, 0, "r", 6, edited},
    c::messages_delete{group, {{1, 77, 2, 5, "u1", "n1"}}},
    c::user_drop{"u1"},
    c::sender_drop{group, "u1"},
    c::control_drop{"name"},
    c::table_put{22, 4, {std::byte{1}}},
    c::table_drop{22, {std::byte{1}}},
    c::allowed_drop{group, "u1"},
    c::flag_put{group, 2, true},
    c::pending_put{group, "u1"},
    c::pending_drop{1, 9},
    c::block_put{"u1", "u2", true, 1},
    c::contacts_charge{"u1", {"u2", "u3"}, 2},
    c::upload_charge{"u1", 5, 9, 2},
    c::upload_refund{"u1", 0, 3},
    c::reminders_put{{{"u1", group, 0, 5}}},
    c::report_put{.id = "r1", .reporter = "u1", .parts = {{.channel = group}}},
    c::report_file{{.id = "r1", .reporter = "u1"},
                   1,
                   {{{keyed::report_place::target, "u2"}}}},
    c::report_erase{"r1", "u2"},
    c::removal_keep{made, "u2", 9},
    c::sanctions_keep{made, "u2", 9},
    c::device_token_put{"u1", 1, "d", {}, std::string(token_hash_bytes, 'a')},
    c::devices_log_out{"u1", 1, true, "d", 12, "text"},
    c::bar_put{made, "u1", "u11", true},
    c::report_close{"r1", 4, "note"},
    c::report_expire{"r1", UINT64_MAX},
    c::push_put{{"u1", "i1", push_provider::apns, "token"}},
    c::push_options_put{{"u1", "i1"}, {true, true, "topic", "page"}},
    c::push_claim{{"i1", "u1", 1}},
    c::push_drop{"i1", "u1", 1},
    c::hold_put{test::picture_in(group), 5, "u1", true, true},
    c::holds_revoke{{test::picture_in(group)}, true},
    c::holds_sweep{{{test::picture_in(group), 1, c::sweep_result::expired}}},
    c::uses_recount{1, 1, 0, "u1", true, test::picture_of("ann") + ' '},
    c::invitations_charge{"u1", group, {"u2", "u3"}, 1},
    c::profile_put{{1, "u1"}, "u1", {"name", "logo", "{}"}, 1},
    c::group_create{made, "u1", "u1", {"u1", "u2"}, 1, {"name"}},
    c::group_add{made, "u1", {"u3"}, 3},
    c::role_put{made, "u1", "u2", keyed::member_role::administrator},
    c::group_settings{made, "u1", true, true},
    c::group_rules_put{made, {1, 32}},
    c::observers_add{made, {"u3", "u5"}},
    c::staff_put{made, {"u1", "u5", "u6"}},
    c::alerts_put{made, true},
    c::members_assign{made, {"u3", "u7"}},
    *c::with_steps({made}, std::vector<c::any>{c::members_assign{made, {"u8"}},
                                               c::labels_put{made, "c"}}),
    c::announcements_put{made, {{"u8", 1}}},
    c::observers_remove{made, {"u5"}},
    c::group_freeze{made, true},
    c::group_freeze{made, false},
    c::send_ban_put{made, true, 0},
    c::send_ban_put{made, false},
    c::finality_put{made, true},
    c::finality_put{made, false},
    c::flags_put{made, c::channel_flags::switches,
                 c::channel_flags::public_read},
    c::flags_put{made, c::channel_flags::readers_react, 0, "u1", 10},
    c::invite_put{made, "u1", "a", "", UINT64_MAX / 2, true},
    c::invite_put{made, "", "b", "t", UINT64_MAX / 2},
    c::invite_join{made, "u9", "b"},
    c::join_request_put{made, "u10", "a"},
    c::join_request_end{made, "u1", "u10", true},
    c::invite_drop{made, "u1", "a"},
    c::labels_put{made, "a b"},
    c::group_join{made, "u4"},
    c::group_silence{made, "u1", "u4", true},
    c::group_disband{made, "u2"},
    c::group_remove{made, "u1", {"u1"}},
    c::settings_put{"u1", group, true, false, "draft"},
    c::marks_put{{{1, "u1", 1, 2}}, {{"u1", group, 1, true}}},
    c::draft_put{{"u1", group, {}, {}, "draft"}, 1},
    c::pin_put{group, 1, 77, "u1"},
    c::activation_put{"u1", group},
    c::inbox_marks_put{"u1", group, 1, true, true},
    c::group_erase{made},
    c::group_erase_end{made, 1},
    c::import_extend{group, 1, 2, {{1, 77}}},
    c::quote_put{group, 1, 2, 77},
    c::vote_put{group, 1, "u1", 1, true},
    c::poll_close{group, 1, false},
    c::quote_drop{group, 1, 2, 3, 4, 0, {}},
    c::log_trim{3},
    c::message_expire{1, 1, 2, 77, "n1"},
    c::messages_hide{group, 0, ""},
    c::messages_remove{1, 1, {"n1"}}};
}

byte_vector stamped(byte_span body, record::head h) {
  byte_vector res(record::head_bytes + body.size());
  std::copy(body.begin(), body.end(), res.begin() + record::head_bytes);
  record::stamp(res, h);
  return res;
}

byte_vector body_of(const command::any& x) {
  byte_vector rec;
  require(command::encode(x, rec) == errc::none);
  auto body = byte_span{rec}.subspan(record::head_bytes);
  return {body.begin(), body.end()};
}

} // namespace jindou::fuzz
