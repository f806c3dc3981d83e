#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/conversations/api/newest_conversations.hpp"
#include "actors/chat/conversations/api/settings_requests.hpp"
#include "actors/chat/files/api/file_requests.hpp"
#include "actors/chat/groups/api/channel_requests.hpp"
#include "actors/chat/groups/api/group_request.hpp"
#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/chat/history/api/command_requests.hpp"
#include "actors/chat/history/api/edits/edit_requests.hpp"
#include "actors/chat/history/api/edits/message_extras.hpp"
#include "actors/chat/history/api/edits/update_feed.hpp"
#include "actors/chat/history/api/history_page.hpp"
#include "actors/chat/history/api/outgoing.hpp"
#include "actors/chat/history/api/send_requests.hpp"
#include "actors/chat/history/api/wanted_messages.hpp"
#include "actors/chat/imports/api/import_requests.hpp"
#include "actors/chat/imports/api/imported_state.hpp"
#include "actors/chat/marks/api/mark_requests.hpp"
#include "actors/chat/pins/api/pin_requests.hpp"
#include "actors/chat/reactions/api/reaction_requests.hpp"
#include "actors/chat/streams/api/stream_json.hpp"
#include "actors/chat/users/api/profile_requests.hpp"
#include "actors/chat/users/api/user_requests.hpp"
#include "actors/http/api/json/json_member.hpp"
#include "actors/http/api/node/connection_list.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/limits.hpp"
#include "tests/fuzz/target.hpp"

#include <concepts>

// The body of every endpoint. What is taken becomes commands that the log can
// hold, and batches whose names are within bounds.

namespace jindou::fuzz {

namespace http_body_target {
namespace {

using namespace actors::http;

void check_name(const std::string& x) {
  require(x.size() <= limits::name_bytes_max);
  require(x.find('\0') == std::string::npos);
}

void check_names(const std::vector<std::string>& all) {
  for (auto& x : all) {
    check_name(x);
    require(!is_blank(x));
  }
}

void check(const api_error& x) {
  require(!x.text.empty() && x.text.size() < 1'024);
}

void check(const channel_key& x) {
  check_name(x.id);
}

void check_command(const command::any& x) {
  byte_vector record;
  require(command::encode(x, record) == errc::none);
  auto read = command::decode(record);
  require(read && *read == x);
}

void check(const channel_order& x) {
  check(x.channel);
  for (auto& one : x.commands) {
    if (auto* added = std::get_if<command::members_add>(&one))
      check_names(added->uids);
    if (auto* removed = std::get_if<command::members_remove>(&one))
      check_names(removed->uids);
    check_command(one);
  }
}

void check(const channel_request& x) {
  check(x.order);
  if (!x.order.channel.id.empty())
    check(keeping_omitted_bans(x));
}

void check(const user_token_request& x) {
  check_name(x.uid);
  require(!is_blank(x.uid));
}

void check(const submit_batch& x, const send_request& from) {
  require(x.items.size() == 1 && !x.channel.id.empty());
  require(x.items.front().payload == from.payload);
}

void check(const send_request& x) {
  check_name(x.from_uid);
  check_names(x.subscribers);
  require(x.payload.size() <= limits::payload_bytes_max);
  check(submit_of(x), x);
  check(submit_to(x, "someone", "n"), x);
}

void check(const sync_request& x) {
  check_name(x.login_uid);
  auto range = range_of(x);
  require(!range || range->limit <= limits::history_rows_max);
}

void check(const std::vector<std::string>& x) {
  check_names(x);
}

void check(const std::string& x) {
  check_name(x);
  require(!is_blank(x));
}

void check(const device_quit_request& x) {
  check(x.uid);
}

void check(const command_sync_request& x) {
  check(x.uid);
  require(x.limit > 0 && x.limit <= limits::history_rows_max);
}

void check(const conversation_sync_request& x) {
  check(x.uid);
  conversation_view group{{2, "g"}, 3, 2, 1};
  require(shown_after(x, group, 9) >= group.deleted_at);
  newest_conversations some{x, 1};
  some.add(group, {9, 9});
  auto found = some.take();
  keep_page(found, x, 1);
  require(found.size() <= 1);
}

void check(const conversations_asked& x) {
  check(x.uid);
  require(!x.channels.empty() && x.msg_count > 0);
}

void check(const conversation_request& x) {
  check(x.uid);
  require(!x.channel.id.empty() && x.channel.type != 0);
  require(read_to_leave(x.unread, 9) <= 9);
}

void check(const command::event_put& x) {
  check_command(x);
  require(compact_json(x.payload) == x.payload);
  auto shown = streams_json(x.client_msg_no, {x.event}, stream_detail::full);
  require(!compact_json(shown).empty());
}

void check(const imported_state_request& x) {
  for (const auto& user : x.users) {
    const std::vector<user_view> views(user.devices.size() + 1);
    require(!compact_json(user_state_json(user, views, {}, {})).empty());
  }
}

void check(const imported_history& x) {
  auto range = x.overlap();
  require(range.last - range.first == x.messages.size());
  for (auto& one : x.messages)
    check_command(one.command_for(x.channel));
}

void check(const imported_conversations& x) {
  for (const auto& one : x.rows)
    check_command(one);
}

void check(const marks_request& x) {
  check(x.uid);
  require(x.marks.size() <= marks_request::marks_max);
  for (const auto& mark : x.marks)
    require(mark.delivered_seq >= mark.read_seq);
}

void check(const reaction_sync_request& x) {
  check_name(x.login_uid);
  require(x.limit >= 1);
}

void check(const upload_request& x) {
  check(x.uid);
  require(x.content_type.find_first_of("\r\n") == std::string::npos);
  const byte_vector random(file_key_part_bytes);
  const auto key = new_file_key(x.uid, x.channel, x.content_type, random);
  require(shown_type_of(key, x.channel).has_value());
}

void check(const link_request& x) {
  for (const auto& file : x.files)
    if (shown_type_of(file.key, x.channel))
      require(file.key.find_first_of("%?#") == std::string::npos
              && std::ranges::count(file.key, '/') == 2);
}

void check(const event_sync_request& x) {
  require(!compact_json(event_sync_json(x, {})).empty());
}

void check(const wanted_messages& x) {
  check_names(x.client_msg_nos);
}

void check(const edit_request& x) {
  check(x.request_id);
  require(!x.payload.empty() && x.payload.size() <= limits::payload_bytes_max);
}

void check(const delete_request& x) {
  check(x.wanted);
  require(x.wanted.seqs.size() + x.wanted.ids.size() <= deletions_max);
}

void check(const extras_request& x) {
  check_name(x.login_uid);
  require(x.limit >= 1 && x.limit <= 100);
}

void check(const feed_request& x) {
  check(x.login_uid);
  require(actors::name_before(x.login_uid) < x.login_uid);
  require(actors::name_before(x.channel.id) < x.channel.id);
  require(!compact_json(feed_json(x, {}, {}, {})).empty());
}

void check(const connection_request& x) {
  check(x.uid);
}

void check(const channels_request& x) {
  check_name(x.uid);
  require(x.channels.size() <= social_rows_max);
}

void check(const members_request& x) {
  check(x.channel);
  require(x.limit >= 1 && x.limit <= social_rows_max);
}

void check(const settings_request& x) {
  check_command(x.put);
}

void check(const pins_request& x) {
  check_name(x.login_uid);
}

/// A request that is its command.
template <std::convertible_to<command::any> Command>
void check(const Command& x) {
  check_command(x);
}

void check(const group_request& x) {
  require((x.flags_on & x.flags_off) == 0);
}

template <class T>
void check(const std::vector<T>& all) {
  for (auto& x : all)
    check(x);
}

template <class T>
void check(const result<T, api_error>& x) {
  if (x)
    check(*x);
  else
    check(x.error());
}

template <auto Parse>
void parse(std::string_view body) {
  check(parse_body(Parse, body));
}

using parser = void (*)(std::string_view);
constexpr parser parsers[] = {parse<parse_user_token>,
                              parse<parse_channel>,
                              parse<parse_channel_flags>,
                              parse<parse_channel_delete>,
                              parse<parse_subscriber_add>,
                              parse<parse_subscriber_remove>,
                              parse<parse_subscriber_remove_all>,
                              parse<deny_list<parse_list_remove>>,
                              parse<allow_list<parse_list_add>>,
                              parse<deny_list<parse_list_set>>,
                              parse<deny_list<parse_list_clear>>,
                              parse<parse_send>,
                              parse<parse_send_batch>,
                              parse<parse_sync>,
                              parse<parse_device_quit>,
                              parse<parse_command_sync>,
                              parse<parse_command_ack>,
                              parse<parse_conversation_sync>,
                              parse<parse_conversations_asked>,
                              parse<parse_conversation_request>,
                              parse<parse_marks>,
                              parse<parse_receipts>,
                              parse<parse_uid>,
                              parse<parse_names>,
                              parse<parse_event>,
                              parse<parse_event_sync>,
                              parse<parse_imported_streams>,
                              parse<parse_imported_histories>,
                              parse<parse_imported_conversations>,
                              parse<parse_wanted_messages>,
                              parse<parse_wanted_message>,
                              parse<parse_connection>,
                              parse<parse_temp_subscribers>,
                              parse<parse_removed_conversations>,
                              parse<parse_imported_devices>,
                              parse<parse_imported_state>,
                              parse<parse_upload>,
                              parse<parse_link>,
                              parse<parse_profile>,
                              parse<parse_channels>,
                              parse<parse_reaction>,
                              parse<parse_reaction_sync>,
                              parse<parse_members>,
                              parse<parse_group_create>,
                              parse<parse_group_add>,
                              parse<parse_group_remove>,
                              parse<parse_group_silence>,
                              parse<parse_group_settings>,
                              parse<parse_group_join>,
                              parse<parse_role>,
                              parse<parse_settings>,
                              parse<parse_pin>,
                              parse<parse_pins>,
                              parse<parse_edit>,
                              parse<parse_delete>,
                              parse<parse_feed>,
                              parse<parse_extras>};

void run(byte_span input) {
  auto [which, body] = choose(input, std::size(parsers));
  parsers[which](as_text(body));
}

inputs seeds() {
  constexpr std::string_view bodies[] = {
    R"({"uid":"u1","token":"t","device_flag":1,"device_level":1})",
    R"({"channel_id":"g","channel_type":2,"large":1,"ban":0,"reset":1,)"
    R"("subscribers":["a","b"],"uids":["c",null," "]})",
    R"({"from_uid":"a","channel_id":"b","channel_type":1,"payload":"aGk=",)"
    R"("header":{"no_persist":1,"red_dot":1,"sync_once":1},"expire":3,)"
    R"("client_msg_no":"n","stream_no":"","subscribers":[]})",
    R"({"login_uid":"a","channel_id":"b","channel_type":1,"message_id":"7",)"
    R"("emoji":"\ud83d\udc4d","seq":3,"limit":5})",
    R"({"from_uid":"a","subscribers":["b","c"],"payload":"aGk="})",
    R"({"login_uid":"a","channel_id":"b","channel_type":1,"limit":20,)"
    R"("start_message_seq":1,"end_message_seq":9,"pull_mode":1})",
    R"({"uid":"u","msg_count":5,"version":1,"last_msg_seqs":"a:1:7|v|s:3:5",)"
    R"("cursor":"","extra_version":3,)"
    R"("exclude_channel_types":[9],"page":1,"unread":-1,"last_message_seq":4,)"
    R"("channel_id":"a","channel_type":1,)"
    R"("channels":[{"channel_id":"g","channel_type":2}]})",
    R"({"login_uid":"a","channel_id":"team","channel_type":2,"size":5,)"
    R"("content_type":"image/png; a=b","names":{"k":"n"},"keys":["k",")"
    "a6e5d57cbdaac8d6eb3f29ba0a689a2e/32cee6ef5c2f09fa72789f1d768def43/"
    R"(303132333435363738393a3b3c3d3e3f.png"]})",
    R"({"uid":"u","channels":[{"channel_id":"a","channel_type":1,)"
    R"("read_seq":2,"delivered_seq":3}]})",
    R"(["a","b"])",
    R"({"uid":"a","login_uid":"a","channel_id":"g","channel_type":2,)"
    R"("request_id":"r","subscribers":["b"],"name":"n","logo":"l","extra":{},)"
    R"("member_uid":"b","role":2,"mute":1,"stick":0,"draft":"d","after":"a"})",
    R"({"login_uid":"a","channel_id":"b","channel_type":1,"message_id":"7",)"
    R"("expected_version":"0","expected_content_epoch":"0","request_id":"r",)"
    R"("payload":"aGk=","message_seqs":[1],"update_cursor":""})",
    R"({"channel_id":"g","channel_type":2,"client_msg_no":"n","event_id":"e",)"
    R"("event_type":"stream.close","uid":"u","conn_id":1,"message_ids":[1],)"
    R"("payload":{"end_reason":"1","snapshot":{"kind":"text","text":"a"}}})",
    R"({"channels":[{"channel_id":"g","channel_type":2,"messages":[)"
    R"({"message_seq":1,"reactions":[{"uid":"u","emoji":"x"}],)"
    R"("message_idstr":"5","timestamp":1}]}],"events":[{"channel_id":"g",)"
    R"("client_msg_no":"n","status":"open","snapshot":"[1]"}],)"
    R"("conversations":[{"uid":"u","channel_id":"g","type":1}],"from_v2":1})",
    R"({"devices":[{"uid":"u","token":"t","device_flag":1,"device_level":1}],)"
    R"("users":[{"uid":"u","devices":[{"token":"t","device_flag":1}]}],)"
    R"("histories":[{"channel_id":"g","channel_type":2}]})",
    R"({"channel_id":"a\u0000\ud83d\ude00","CHANNEL_TYPE":1e2,"uids":[[]]})"};
  inputs res;
  for (unsigned which = 0; which < std::size(parsers); ++which)
    for (auto body : bodies)
      res.push_back(chosen(which, as_bytes(body)));
  return res;
}

} // namespace
} // namespace http_body_target

const target http_body{"http_body", http_body_target::run,
                       http_body_target::seeds};

} // namespace jindou::fuzz
