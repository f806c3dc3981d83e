#pragma once

#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::test {

/// Returns the managed key of the `n`th picture of a user.
inline std::string picture_of(std::string_view uid, std::uint64_t n = 0) {
  const std::array<std::uint64_t, 2> random{n, 0};
  return as_managed_key(
    new_file_key(uid, {2, "a"}, "image/png", std::as_bytes(std::span{random})));
}

/// Names the hold that a chat has for the `n`th picture of ann.
inline keyed::hold_id picture_in(const channel_key& chat, std::uint64_t n = 0) {
  return {picture_of("ann", n), keyed::file_holder::of_chat(chat)};
}

/// Returns a message that names files. It points into its arguments.
inline command::append_message message_with_files(const channel_key& to,
                                                  std::string_view from,
                                                  const std::string& key_list) {
  command::append_message res;
  res.channel_type = to.type;
  res.channel_id = to.id;
  res.from_uid = from;
  res.payload = res.file_keys = key_list;
  res.flags = command::append_flags::file_keys;
  return res;
}

} // namespace jindou::test
