#include "actors/chat/imports/api/imported_state.hpp"

#include "actors/chat/imports/api/import_form.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/limits.hpp"

#include <openssl/crypto.h>

namespace jindou::actors::http {

namespace {

command::device_put read_imported_device(json_fields& x, std::string uid) {
  command::device_put out;
  out.uid = std::move(uid);
  out.flag = static_cast<std::uint8_t>(x.number("device_flag", 0, UINT8_MAX));
  out.level = x.number("device_level", 0, UINT8_MAX) == 1 ? device_level::master
                                                          : device_level::slave;
  out.token = x.text("token", limits::wire_string_bytes_max);
  return out;
}

std::vector<channel_key> read_stored_channels(json_fields& x,
                                              std::string_view name) {
  const import_form form{x};
  auto rows = import_rows(x, name);
  std::vector<channel_key> out;
  out.reserve(rows.size());
  for (auto& row : rows)
    out.push_back(form.stored(read_stored_channel(row)));
  return out;
}

bool has_device(const user_view& stored, const command::device_put& x) {
  const auto& device = stored.asked_device;
  return device && device->level == x.level
         && device->token.size() == x.token.size()
         && CRYPTO_memcmp(device->token.data(), x.token.data(), x.token.size())
              == 0;
}

std::string stored_conversation_json(const conversation_view& x) {
  json_object out;
  out.text("channel_id", x.channel.id).number("channel_type", x.channel.type);
  if (x.read_to != 0)
    out.number("readed_to_msg_seq", x.read_to);
  if (x.deleted_at != 0)
    out.number("deleted_at_msg_seq", x.deleted_at);
  return out.end();
}

} // namespace

imported_state_request parse_imported_state(json_fields& x) {
  imported_state_request out;
  for (auto& row : import_rows(x, "users")) {
    auto& user = out.users.emplace_back();
    user.uid = needed_name(row, "uid");
    for (auto& device : row.objects("devices"))
      user.devices.push_back(read_imported_device(device, {}));
    x.refuse_if(user.devices.size() > UINT8_MAX + 1,
                "a user has at most 256 devices");
  }
  out.channels = read_stored_channels(x, "channels");
  out.histories = read_stored_channels(x, "histories");
  out.uids = x.names("uids");
  x.refuse_if(out.uids.size() > import_rows_max,
              "one call takes at most 10000 uids");
  return out;
}

std::vector<command::device_put> parse_imported_devices(json_fields& x) {
  auto rows = import_rows(x, "devices");
  std::vector<command::device_put> out;
  out.reserve(rows.size());
  for (auto& row : rows) {
    out.push_back(read_imported_device(row, needed_name(row, "uid")));
    x.refuse_if(out.back().uid == well_known::system_uid,
                "the system account has no token");
  }
  return out;
}

std::string user_state_json(const expected_user& user,
                            std::span<const user_view> views,
                            std::span<const conversation_view> chats,
                            std::span<const conversation_view> commands) {
  std::vector<unsigned> different;
  for (std::size_t i = 0; i < user.devices.size(); ++i)
    if (!has_device(views[i], user.devices[i]))
      different.push_back(user.devices[i].flag);
  json_object out;
  out.number("tokens", views.front().tokens.size());
  if (!different.empty())
    out.array("different_devices", different,
              [](unsigned flag) { return std::to_string(flag); });
  if (!chats.empty())
    out.array("chats", chats, stored_conversation_json);
  if (!commands.empty())
    out.array("commands", commands, stored_conversation_json);
  return out.end();
}

std::string channel_state_json(const channel_view& x) {
  namespace bits = command::channel_flags;
  json_object out;
  const auto flag = [&](std::string_view name, std::uint32_t bit) {
    if ((x.flags & bit) != 0)
      out.number(name, 1);
  };
  const auto list
    = [&](std::string_view name, const std::vector<std::string>& uids) {
        if (!uids.empty())
          out.array(name, uids, json_text);
      };
  out.number("exists", (x.flags & bits::exists) != 0 ? 1 : 0);
  flag("large", bits::large);
  flag("ban", bits::ban);
  flag("disband", bits::disband);
  flag("send_ban", bits::send_ban);
  flag("allow_stranger", bits::allow_stranger);
  flag("frozen", bits::frozen);
  list("subscribers", x.subscribers);
  list("denylist", x.denied);
  list("allowlist", x.allowed);
  return out.end();
}

std::string history_state_json(const channel_end& x) {
  return json_object{}
    .number("message_seq", x.last_seq)
    .number("message_id", x.last_id)
    .text("message_idstr", std::to_string(x.last_id))
    .end();
}

} // namespace jindou::actors::http
