#include "messages/chat/files/file_tables.hpp"

#include "messages/chat/files/file_keys.hpp"

namespace jindou::keyed {

file_holder file_holder::of_chat(const channel_key& channel) {
  return {holder_kind::chat, channel_hash_of(channel)};
}

file_holder file_holder::of_profile(const channel_key& channel) {
  return {channel.type == channel_type::person ? holder_kind::user_profile
                                               : holder_kind::channel_profile,
          channel_hash_of(channel)};
}

} // namespace jindou::keyed
