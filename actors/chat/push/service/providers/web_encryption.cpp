#include "actors/chat/push/service/providers/web_encryption.hpp"

#include "messages/system/crypto.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>

#include <array>

namespace jindou::actors::device_push::providers {

namespace {

using namespace std::string_view_literals;

constexpr int salt_bytes = 16;
constexpr int gcm_tag_bytes = 16;

unsigned char* buffer_of(std::string& x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

/// Returns the record in AES-128-GCM with its tag, or "" if a step has failed.
std::string sealed_record(std::string key, std::string nonce,
                          std::string record) {
  const std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX*)> x{
    EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
  auto size = static_cast<int>(record.size());
  record.resize(record.size() + gcm_tag_bytes);
  auto* begin = buffer_of(record);
  auto* tag = begin + size;
  const auto good
    = x && !key.empty() && !nonce.empty()
      && EVP_EncryptInit_ex(x.get(), EVP_aes_128_gcm(), nullptr, buffer_of(key),
                            buffer_of(nonce))
           == 1
      && EVP_EncryptUpdate(x.get(), begin, &size, begin, size) == 1
      && EVP_EncryptFinal_ex(x.get(), tag, &size) == 1
      && EVP_CIPHER_CTX_ctrl(x.get(), EVP_CTRL_GCM_GET_TAG, gcm_tag_bytes, tag)
           == 1;
  ERR_clear_error();
  return good ? record : "";
}

} // namespace

std::string encrypt_for(const device& to, std::string_view text) {
  const auto own = signing_key::create_p256();
  return own ? encrypt_with(to, text, *own, random_bytes(salt_bytes)) : "";
}

std::string encrypt_with(const device& to, std::string_view text,
                         const signing_key& own, std::string_view salt) {
  if (text.size() > web_text_bytes_max || to.auth.size() != 16)
    return {};
  const auto label = std::string{"WebPush: info\0"sv} + to.p256dh + own.point();
  const auto secret
    = derived_key(own.shared_secret(to.p256dh), to.auth, label, 32);
  // The byte 2 marks the last record.
  const auto record = sealed_record(
    derived_key(secret, salt, "Content-Encoding: aes128gcm\0"sv, 16),
    derived_key(secret, salt, "Content-Encoding: nonce\0"sv, 12),
    std::string{text} + '\2');
  if (record.empty())
    return {};
  // The record size 4,096 and the length of the key, which is 65.
  constexpr auto sizes = "\x00\x00\x10\x00\x41"sv;
  return std::string{salt}.append(sizes).append(own.point()).append(record);
}

} // namespace jindou::actors::device_push::providers
