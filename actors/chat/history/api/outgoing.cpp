#include "actors/chat/history/api/outgoing.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/system/crypto.hpp"

#include <array>
#include <memory>

namespace jindou::actors::http {

namespace {

/// Copies what the one message points into to a block of its own.
void add_message(submit_batch& to, const send_request& request,
                 std::string_view number) {
  byte_vector block;
  block.reserve(number.size() + request.topic.size() + request.payload.size());
  for (auto text : {number, std::string_view{request.topic},
                    std::string_view{request.payload}})
    block.insert(block.end(), as_bytes(text).begin(), as_bytes(text).end());
  to.frames = shared_bytes{std::move(block)};
  to.plain = to.frames;
  auto all = as_text(to.frames.span());
  submit_item item;
  item.flags = request.flags;
  item.setting = request.setting;
  item.expire = request.expire;
  item.client_msg_no = all.substr(0, number.size());
  item.topic = all.substr(number.size(), request.topic.size());
  item.payload = all.substr(number.size() + request.topic.size());
  item.replaced = request.sorted_checksum != 0;
  item.sent_checksum = request.sorted_checksum;
  to.items.push_back(item);
}

submit_batch batch_of(const send_request& request) {
  submit_batch out;
  out.from_uid = request.from_uid;
  out.system_device = true;
  out.once = request.once;
  out.keeps_unread = request.keep_unread;
  out.event = event_type::distribute;
  return out;
}

bool is_online_command(std::string_view id) {
  return id == well_known::online_command_channel;
}

/// A command goes to the command channel of the channel that is meant.
submit_batch to_channel(const send_request& request, channel_key named,
                        std::string_view number) {
  auto out = batch_of(request);
  out.channel_id = named.id;
  auto& key = out.channel;
  key = stored_channel(std::move(named), request.from_uid, channel_use::send);
  if (request.flags.sync_once && key.type != channel_type::temp
      && !is_online_command(key.id) && !is_command_channel(key.id))
    key.id = command_channel_id(key.id);
  add_message(out, request, number);
  return out;
}

submit_batch to_list(const send_request& request) {
  auto out = batch_of(request);
  out.channel.type = channel_type::temp;
  out.channel.id = request.flags.no_persist
                     ? std::string{well_known::online_command_channel}
                     : temp_channel_id(request.subscribers);
  out.channel_id = out.channel.id;
  out.receivers
    = std::make_shared<const std::vector<std::string>>(request.subscribers);
  add_message(out, request, request.client_msg_no);
  return out;
}

} // namespace

submit_batch submit_of(const send_request& request) {
  if (!request.subscribers.empty())
    return to_list(request);
  auto out = to_channel(request, {request.channel_type, request.channel_id},
                        request.client_msg_no);
  if (is_online_command(request.channel_id))
    out.items.front().flags.no_persist = true;
  return out;
}

submit_batch submit_to(const send_request& request, const std::string& uid,
                       const std::string& client_msg_no) {
  return to_channel(request, {channel_type::person, uid}, client_msg_no);
}

std::string random_number_text() {
  return random_hex(16) + '0';
}

} // namespace jindou::actors::http
