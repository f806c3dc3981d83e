#include "messages/system/crypto.hpp"

#include "messages/basics/assert.hpp"
#include "messages/text/hex.hpp"

#include <openssl/core_names.h>
#include <openssl/hmac.h>
#include <openssl/kdf.h>
#include <openssl/rand.h>

#include <array>
#include <memory>

namespace jindou {

namespace {

/// OpenSSL rejects a null pointer, which an empty view can have.
OSSL_PARAM kdf_input(const char* name, std::string_view x) {
  return OSSL_PARAM_construct_octet_string(
    name, const_cast<char*>(x.empty() ? "" : x.data()), x.size());
}

} // namespace

void fill_with_random(std::span<std::byte> to) {
  const auto has_random_bytes
    = RAND_bytes(reinterpret_cast<unsigned char*>(to.data()),
                 static_cast<int>(to.size()))
      == 1;
  JINDOU_ASSERT(has_random_bytes);
}

std::string random_bytes(std::size_t count) {
  std::string res(count, '\0');
  fill_with_random(std::as_writable_bytes(std::span{res}));
  return res;
}

std::string random_hex(std::size_t count) {
  return hex_of(as_bytes(random_bytes(count)));
}

std::string hmac_sha256(std::string_view secret, std::string_view text) {
  std::string res(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  const auto* done
    = HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
           reinterpret_cast<const unsigned char*>(text.data()), text.size(),
           reinterpret_cast<unsigned char*>(res.data()), &size);
  res.resize(done == nullptr ? 0 : size);
  return res;
}

std::string derived_key(std::string_view secret, std::string_view salt,
                        std::string_view label, std::size_t size) {
  const std::unique_ptr<EVP_KDF, void (*)(EVP_KDF*)> kind{
    EVP_KDF_fetch(nullptr, "HKDF", nullptr), EVP_KDF_free};
  const std::unique_ptr<EVP_KDF_CTX, void (*)(EVP_KDF_CTX*)> x{
    EVP_KDF_CTX_new(kind.get()), EVP_KDF_CTX_free};
  std::string digest = "SHA256";
  const std::array inputs{
    OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, digest.data(), 0),
    kdf_input(OSSL_KDF_PARAM_SALT, salt), kdf_input(OSSL_KDF_PARAM_KEY, secret),
    kdf_input(OSSL_KDF_PARAM_INFO, label), OSSL_PARAM_construct_end()};
  std::string res(size, '\0');
  const auto good
    = x && !secret.empty()
      && EVP_KDF_derive(x.get(), reinterpret_cast<unsigned char*>(res.data()),
                        size, inputs.data())
           == 1;
  return good ? res : "";
}

} // namespace jindou
