#include "messages/chat/streams/stream_commands.hpp"

#include "messages/chat/history/sent_id.hpp"
#include "messages/log/commands/command_parts.hpp"

namespace jindou::command {

event_put event_for(const channel_key& channel, message_seq seq,
                    const append_message& x) {
  event_put res;
  res.channel = channel;
  res.client_msg_no = x.client_msg_no;
  res.sent_id = sent_id_of(channel, x);
  res.from_uid = x.from_uid;
  res.message_id = x.message_id;
  res.owner_seq = static_cast<std::uint32_t>(seq);
  return res;
}

} // namespace jindou::command
