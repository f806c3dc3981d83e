#include "actors/http/api/client/client_calls.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

constexpr client_field channel_fields[]{{"channel_id"}, {"channel_type"}};

constexpr client_field conversation_sync_fields[]{
  {"version"},
  {"last_msg_seqs", 256 << 10},
  {"msg_count", 100},
  {"only_unread"},
  {"exclude_channel_types", 256},
  {"page"},
  {"page_size", 100},
  {"cursor"},
};

constexpr client_field set_unread_fields[]{
  {"channel_id"}, {"channel_type"}, {"unread"}};

constexpr client_field mark_fields[]{{"channel_id"},
                                     {"channel_type"},
                                     {"read_seq"},
                                     {"delivered_seq"},
                                     {"channels", 100}};

constexpr client_field history_fields[]{
  {"channel_id"}, {"channel_type"}, {"start_message_seq"},  {"end_message_seq"},
  {"limit", 100}, {"pull_mode"},    {"event_summary_mode"},
};

// A search for `client_msg_nos` would read the whole channel.
constexpr client_field named_messages_fields[]{{"channel_id"},
                                               {"channel_type"},
                                               {"message_ids", 100},
                                               {"message_seqs", 100}};

constexpr client_field command_sync_fields[]{{"limit", 100}};

constexpr client_field command_ack_fields[]{{"last_message_seq"}};

constexpr client_field text_search_fields[]{
  {"channel_id"},      {"channel_type"}, {"payload"}, {"payload_types", 100},
  {"highlights", 100}, {"from_uid"},     {"topic"},   {"start_time"},
  {"end_time"},        {"limit", 100},   {"page"},
};

constexpr client_field edit_fields[]{
  {"channel_id"},       {"channel_type"},           {"message_id"},
  {"expected_version"}, {"expected_content_epoch"}, {"request_id"},
  {"payload"},
};

constexpr client_field feed_fields[]{
  {"channel_id"}, {"channel_type"},    {"update_cursor"},
  {"limit", 100}, {"include_deleted"},
};

constexpr client_field extras_fields[]{
  {"channel_id"}, {"channel_type"}, {"extra_version"}, {"limit", 100}};

constexpr client_field upload_fields[]{
  {"channel_id"}, {"channel_type"}, {"size"}, {"content_type"}};

constexpr client_field link_fields[]{
  {"channel_id"}, {"channel_type"}, {"keys", 100}, {"names"}};

constexpr client_field reaction_fields[]{
  {"channel_id"}, {"channel_type"}, {"message_id"}, {"emoji"}};

constexpr client_field reaction_feed_fields[]{
  {"channel_id"}, {"channel_type"}, {"seq"}, {"limit", 100}};

constexpr client_field profile_fields[]{{"channel_id"}, {"channel_type"},
                                        {"name"},       {"logo"},
                                        {"extra"},      {"hide_presence"}};

constexpr client_field channel_list_fields[]{{"channels", 100}};

constexpr client_field member_page_fields[]{
  {"channel_id"}, {"channel_type"}, {"after"}, {"limit", 100}};

constexpr client_field new_group_fields[]{
  {"request_id"}, {"subscribers", 500}, {"name"}, {"logo"}, {"extra"}};

// `reset` would remove the owner.
constexpr client_field member_change_fields[]{
  {"channel_id"}, {"channel_type"}, {"subscribers", 500}};

constexpr client_field role_fields[]{
  {"channel_id"}, {"channel_type"}, {"member_uid"}, {"role"}};

constexpr client_field settings_fields[]{
  {"channel_id"}, {"channel_type"}, {"mute"}, {"stick"}, {"draft"}};

/// Android requests each gap in the sequence numbers again.
constexpr std::string_view with_tombstones = R"("include_deleted":1)";

constexpr auto own_data = client_access::own_data;
constexpr auto named_channel = client_access::named_channel;

constexpr client_call all_client_calls[]{
  {"/route", own_data, "", {}},
  {"/conversation/sync", own_data, "uid", conversation_sync_fields},
  {"/conversations/clearUnread", named_channel, "uid", channel_fields},
  {"/conversations/setUnread", named_channel, "uid", set_unread_fields},
  {"/conversations/delete", named_channel, "uid", channel_fields},
  {"/message/readed", own_data, "uid", mark_fields},
  {"/channel/receipts", named_channel, "login_uid", channel_fields},
  {"/channel/messagesync", named_channel, "login_uid", history_fields,
   with_tombstones},
  {"/messages", named_channel, "login_uid", named_messages_fields,
   with_tombstones},
  {"/message/sync", own_data, "uid", command_sync_fields},
  {"/message/syncack", own_data, "uid", command_ack_fields},
  {"/message/search", client_access::optional_channel, "uid",
   text_search_fields, "", "/plugins/wk.plugin.search/usersearch"},
  {"/message/update", named_channel, "login_uid", edit_fields},
  {"/channel/messageupdates", named_channel, "login_uid", feed_fields},
  {"/message/extra/sync", named_channel, "login_uid", extras_fields},
  {"/file/limits", own_data, "", {}},
  {"/file/upload", named_channel, "login_uid", upload_fields},
  {"/file/link", named_channel, "login_uid", link_fields},
  {"/reaction/set", named_channel, "login_uid", reaction_fields},
  {"/reaction/sync", named_channel, "login_uid", reaction_feed_fields},
  {"/channel/profile", named_channel, "", profile_fields},
  {"/channel/get", own_data, "login_uid", channel_list_fields},
  {"/channel/members", named_channel, "", member_page_fields},
  {"/channel/create", own_data, "login_uid", new_group_fields},
  {"/channel/subscriber_add", named_channel, "", member_change_fields},
  {"/channel/subscriber_remove", named_channel, "", member_change_fields},
  {"/channel/role", named_channel, "", role_fields},
  {"/conversation/settings", named_channel, "uid", settings_fields},
  {"/message/delete", named_channel, "login_uid", named_messages_fields},
};

} // namespace

std::span<const client_call> client_calls() {
  return all_client_calls;
}

const client_call* find_client_call(std::string_view path) {
  const auto* found
    = std::ranges::find(all_client_calls, path, &client_call::path);
  return found == std::end(all_client_calls) ? nullptr : found;
}

} // namespace jindou::actors::http
