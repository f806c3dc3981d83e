#include "storage/backup/offsite/age/primitives.hpp"

#include "messages/basics/assert.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <openssl/evp.h>

#include <array>

namespace jindou::storage::offsite {

namespace {

template <class T>
using openssl_owner = std::unique_ptr<T, void (*)(T*)>;

const unsigned char* raw_input(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

unsigned char* raw_output(std::string& x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

openssl_owner<EVP_PKEY> x25519_pair(std::string_view secret) {
  return {EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr,
                                       raw_input(secret), secret.size()),
          EVP_PKEY_free};
}

/// Encrypts or decrypts `text` into `to`. Returns null after a failure.
openssl_owner<EVP_CIPHER_CTX> run_chacha(std::string_view key,
                                         std::string_view nonce,
                                         std::string_view text,
                                         unsigned char* to, bool encrypts) {
  openssl_owner<EVP_CIPHER_CTX> res{EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
  auto size = 0;
  if (!res || key.size() != age_key_bytes
      || EVP_CipherInit_ex(res.get(), EVP_chacha20_poly1305(), nullptr,
                           raw_input(key), raw_input(nonce), encrypts ? 1 : 0)
           != 1
      || (!text.empty()
          && EVP_CipherUpdate(res.get(), to, &size, raw_input(text),
                              static_cast<int>(text.size()))
               != 1))
    res.reset();
  return res;
}

} // namespace

std::string x25519_public_key(std::string_view secret) {
  const auto pair = x25519_pair(secret);
  std::string res(age_key_bytes, '\0');
  auto size = res.size();
  if (!pair
      || EVP_PKEY_get_raw_public_key(pair.get(), raw_output(res), &size) != 1)
    return {};
  return res;
}

std::string x25519_shared_key(std::string_view secret, std::string_view peer) {
  const auto own = x25519_pair(secret);
  const openssl_owner<EVP_PKEY> other{
    EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, nullptr, raw_input(peer),
                                peer.size()),
    EVP_PKEY_free};
  if (!own || !other)
    return {};
  const openssl_owner<EVP_PKEY_CTX> agreement{
    EVP_PKEY_CTX_new(own.get(), nullptr), EVP_PKEY_CTX_free};
  std::string res(age_key_bytes, '\0');
  auto size = res.size();
  // OpenSSL rejects a result of zeros, as age demands.
  if (!agreement || EVP_PKEY_derive_init(agreement.get()) != 1
      || EVP_PKEY_derive_set_peer(agreement.get(), other.get()) != 1
      || EVP_PKEY_derive(agreement.get(), raw_output(res), &size) != 1)
    return {};
  return res;
}

bool aead_seal(std::string_view key, std::string_view nonce,
               std::string_view plain, std::string& out) {
  const auto at = out.size();
  out.resize(at + plain.size() + aead_tag_bytes);
  const auto state = run_chacha(key, nonce, plain, raw_output(out) + at, true);
  auto* tag = raw_output(out) + at + plain.size();
  auto size = 0;
  return state && EVP_CipherFinal_ex(state.get(), tag, &size) == 1
         && EVP_CIPHER_CTX_ctrl(state.get(), EVP_CTRL_AEAD_GET_TAG,
                                aead_tag_bytes, tag)
              == 1;
}

std::optional<std::string>
aead_open(std::string_view key, std::string_view nonce, std::string_view text) {
  if (text.size() < aead_tag_bytes)
    return std::nullopt;
  std::string res(text.size() - aead_tag_bytes, '\0');
  std::string tag{text.substr(res.size())};
  const auto state = run_chacha(key, nonce, text.substr(0, res.size()),
                                raw_output(res), false);
  auto size = 0;
  if (!state
      || EVP_CIPHER_CTX_ctrl(state.get(), EVP_CTRL_AEAD_SET_TAG, aead_tag_bytes,
                             tag.data())
           != 1
      || EVP_CipherFinal_ex(state.get(), raw_output(tag), &size) != 1)
    return std::nullopt;
  return res;
}

running_hash::running_hash() : state_(EVP_MD_CTX_new(), EVP_MD_CTX_free) {
  const auto began
    = state_ && EVP_DigestInit_ex(state_.get(), EVP_sha256(), nullptr) == 1;
  JINDOU_ASSERT(began);
}

void running_hash::add(std::string_view more) {
  EVP_DigestUpdate(state_.get(), more.data(), more.size());
}

std::string running_hash::hex() const {
  const running_hash copy;
  std::array<unsigned char, 32> res{};
  EVP_MD_CTX_copy_ex(copy.state_.get(), state_.get());
  EVP_DigestFinal_ex(copy.state_.get(), res.data(), nullptr);
  return hex_of(std::as_bytes(std::span{res}));
}

std::string content_hash(std::string_view text) {
  return hex_of(wire::sha256(as_bytes(text)));
}

} // namespace jindou::storage::offsite
