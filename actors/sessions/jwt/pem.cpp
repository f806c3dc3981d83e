#include "actors/sessions/jwt/pem.hpp"

#include "actors/basics/net/pem_blocks.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

#include <utility>

namespace jindou::actors::jwt {

namespace {

EVP_PKEY* key_of_pem_block(std::string_view label, const std::string& der) {
  const auto* at = reinterpret_cast<const unsigned char*>(der.data());
  const auto size = static_cast<long>(der.size());
  if (label == "PUBLIC KEY")
    return d2i_PUBKEY(nullptr, &at, size);
  if (label == "RSA PUBLIC KEY")
    return d2i_PublicKey(EVP_PKEY_RSA, nullptr, &at, size);
  const std::unique_ptr<X509, void (*)(X509*)> certificate{
    d2i_X509(nullptr, &at, size), X509_free};
  return certificate ? X509_get_pubkey(certificate.get()) : nullptr;
}

} // namespace

bool looks_like_pem(std::string_view text) {
  return text.find(pem_begin) != std::string_view::npos
         && text[text.find_first_not_of(" \t\r\n")] != '{';
}

result<public_keys, std::string> parse_pem(std::string_view text) {
  public_keys res;
  for (const auto& [label, der] : pem_blocks(text)) {
    if (label.ends_with("PRIVATE KEY"))
      return std::string{"it has a private key. Give the node only the public "
                         "key, which `openssl pkey -pubout` prints"};
    auto* found = key_of_pem_block(label, der);
    ERR_clear_error();
    if (found == nullptr)
      return "PEM block " + std::to_string(res.size() + 1)
             + " is not a complete public key or certificate";
    res.emplace_back(found, EVP_PKEY_free);
  }
  return res;
}

} // namespace jindou::actors::jwt
