#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"
#include "actors/chat/push/service/providers/signing_key.hpp"

/// The encryption of Web Push (RFC 8291). OpenSSL does all cryptography.
namespace jindou::actors::device_push::providers {

/// The longest text whose encrypted form has at most 4,096 bytes.
constexpr std::size_t web_text_bytes_max = 3'993;

/// Returns the request body for `text`, with a new key and a new salt. Returns
/// "" if the text is too long or the keys of the device are invalid.
std::string encrypt_for(const device& to, std::string_view text);

/// The same with a given key and salt, which must never be used twice. Pure.
std::string encrypt_with(const device& to, std::string_view text,
                         const signing_key& own, std::string_view salt);

} // namespace jindou::actors::device_push::providers
