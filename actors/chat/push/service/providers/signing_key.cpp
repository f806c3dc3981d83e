#include "actors/chat/push/service/providers/signing_key.hpp"

#include "actors/basics/json/base64url.hpp"
#include "actors/basics/json/json_tree.hpp"
#include "actors/basics/net/pem_blocks.hpp"
#include "actors/basics/net/trimmed.hpp"
#include "messages/system/files.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/obj_mac.h>
#include <openssl/param_build.h>

#include <algorithm>
#include <array>

namespace jindou::actors::device_push::providers {

namespace {

template <class T>
using held = std::unique_ptr<T, void (*)(T*)>;
using key_ptr = std::shared_ptr<EVP_PKEY>;

constexpr int scalar_bytes = 32;
constexpr std::size_t point_bytes = 65;

const unsigned char* octets(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

unsigned char* writable(std::string& x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

/// Takes over a key, which can be null. The next TLS call on this thread would
/// report the errors of OpenSSL as its own, so they are cleared.
key_ptr adopt(EVP_PKEY* x) {
  ERR_clear_error();
  return x == nullptr ? nullptr : key_ptr{x, EVP_PKEY_free};
}

/// Keeps leading zeros, which the formats of Web Push and JWT need.
std::string padded_bytes(const BIGNUM* x) {
  std::string res(scalar_bytes, '\0');
  return x != nullptr && BN_bn2binpad(x, writable(res), scalar_bytes) > 0 ? res
                                                                          : "";
}

std::string number_in(const EVP_PKEY* key, const char* name) {
  BIGNUM* x = nullptr;
  EVP_PKEY_get_bn_param(key, name, &x);
  return padded_bytes(held<BIGNUM>{x, BN_clear_free}.get());
}

/// Returns a key from which others copy the curve. To build the curve from its
/// name takes longer than to make a key.
EVP_PKEY* p256_model() {
  static const auto res
    = adopt(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  return res.get();
}

/// OpenSSL rejects a point that is not on the curve.
key_ptr public_key_of(std::string_view point) {
  const auto res = adopt(EVP_PKEY_new());
  const auto good
    = res && p256_model() != nullptr && point.size() == point_bytes
      && point[0] == 4 && EVP_PKEY_copy_parameters(res.get(), p256_model()) == 1
      && EVP_PKEY_set1_encoded_public_key(res.get(), octets(point), point_bytes)
           == 1;
  ERR_clear_error();
  return good ? res : nullptr;
}

key_ptr key_pair_of(std::string_view point, const BIGNUM* scalar) {
  const held<OSSL_PARAM_BLD> parts{OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free};
  if (point.size() != point_bytes || point[0] != 4 || !parts)
    return nullptr;
  OSSL_PARAM_BLD_push_utf8_string(parts.get(), OSSL_PKEY_PARAM_GROUP_NAME,
                                  SN_X9_62_prime256v1, 0);
  OSSL_PARAM_BLD_push_octet_string(parts.get(), OSSL_PKEY_PARAM_PUB_KEY,
                                   point.data(), point.size());
  OSSL_PARAM_BLD_push_BN(parts.get(), OSSL_PKEY_PARAM_PRIV_KEY, scalar);
  const held<OSSL_PARAM> all{OSSL_PARAM_BLD_to_param(parts.get()),
                             OSSL_PARAM_free};
  const held<EVP_PKEY_CTX> x{EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr),
                             EVP_PKEY_CTX_free};
  EVP_PKEY* res = nullptr;
  if (all && x && EVP_PKEY_fromdata_init(x.get()) == 1)
    EVP_PKEY_fromdata(x.get(), &res, EVP_PKEY_KEYPAIR, all.get());
  return adopt(res);
}

key_ptr key_of_scalar(std::string_view bytes) {
  const held<EC_GROUP> curve{EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1),
                             EC_GROUP_free};
  if (bytes.size() != scalar_bytes || !curve)
    return nullptr;
  const held<BIGNUM> scalar{BN_bin2bn(octets(bytes), scalar_bytes, nullptr),
                            BN_clear_free};
  const held<EC_POINT> point{EC_POINT_new(curve.get()), EC_POINT_free};
  if (!scalar || !point
      || BN_cmp(scalar.get(), EC_GROUP_get0_order(curve.get())) >= 0
      || EC_POINT_mul(curve.get(), point.get(), scalar.get(), nullptr, nullptr,
                      nullptr)
           != 1)
    return adopt(nullptr);
  std::string encoded(point_bytes, '\0');
  encoded.resize(EC_POINT_point2oct(curve.get(), point.get(),
                                    POINT_CONVERSION_UNCOMPRESSED,
                                    writable(encoded), point_bytes, nullptr));
  return key_pair_of(encoded, scalar.get());
}

/// Returns the lines that are neither empty nor comments, without indentation.
/// The two characters `\n` also end a line, as in environment variables.
std::string key_lines_of(std::string_view text) {
  std::string res;
  while (!text.empty()) {
    const auto end
      = std::min({text.find_first_of("\r\n"), text.find("\\n"), text.size()});
    const auto line = trimmed(text.substr(0, end));
    if (!line.empty() && !line.starts_with('#'))
      res.append(res.empty() ? "" : "\n").append(line);
    text.remove_prefix(end);
    text.remove_prefix(
      std::min<std::size_t>(text.starts_with('\\') ? 2 : 1, text.size()));
  }
  return res;
}

key_ptr key_of_pem(const std::string& lines) {
  for (const auto& [label, der] : pem_blocks(lines))
    if (label.ends_with("PRIVATE KEY")) {
      const auto* at = octets(der);
      return adopt(
        d2i_AutoPrivateKey(nullptr, &at, static_cast<long>(der.size())));
    }
  return nullptr;
}

/// Returns the key in the output of `web-push generate-vapid-keys --json`, in a
/// JWK, or in a JWK set with one key.
std::string key_text_in(const json_node& x) {
  const auto* set = x.find("keys");
  const auto& one
    = set != nullptr && set->items.size() == 1 ? set->items.front() : x;
  if (one.text_of("crv") == "P-256")
    return one.text_of("d").value_or("");
  return one.text_of("privateKey").value_or("");
}

/// Decodes hex, base64 or base64url. Returns "" for any other text.
std::string scalar_in(std::string line) {
  if (line.size() == std::size_t{2} * scalar_bytes) {
    std::string res(scalar_bytes, '\0');
    const auto good = OPENSSL_hexstr2buf_ex(writable(res), res.size(), nullptr,
                                            line.c_str(), '\0');
    ERR_clear_error();
    return good == 1 ? res : "";
  }
  std::ranges::replace(line, '+', '-');
  std::ranges::replace(line, '/', '_');
  std::erase(line, '=');
  return from_base64url(line).value_or("");
}

bool is_on_p256(const EVP_PKEY* key) {
  std::array<char, 32> name{};
  return EVP_PKEY_get_group_name(key, name.data(), name.size(), nullptr) == 1
         && std::string_view{name.data()} == SN_X9_62_prime256v1;
}

/// Converts a signature from DER to the 64 bytes that ES256 demands.
std::string halves_of(const std::string& der) {
  const auto* at = octets(der);
  const held<ECDSA_SIG> x{
    d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der.size())), ECDSA_SIG_free};
  return x ? padded_bytes(ECDSA_SIG_get0_r(x.get()))
               + padded_bytes(ECDSA_SIG_get0_s(x.get()))
           : "";
}

} // namespace

bool is_p256_point(std::string_view bytes) {
  return public_key_of(bytes) != nullptr;
}

signing_key::signing_key(key_ptr key) : key_(std::move(key)) {
  if (EVP_PKEY_is_a(key_.get(), "EC") != 1)
    return;
  point_.resize(point_bytes);
  std::size_t size = 0;
  EVP_PKEY_get_octet_string_param(key_.get(),
                                  OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY,
                                  writable(point_), point_bytes, &size);
  point_.resize(size);
}

std::optional<signing_key> signing_key::create_p256() {
  const held<EVP_PKEY_CTX> x{
    EVP_PKEY_CTX_new_from_pkey(nullptr, p256_model(), nullptr),
    EVP_PKEY_CTX_free};
  EVP_PKEY* res = nullptr;
  if (x && EVP_PKEY_keygen_init(x.get()) == 1)
    EVP_PKEY_keygen(x.get(), &res);
  if (auto key = adopt(res))
    return signing_key{std::move(key)};
  return std::nullopt;
}

std::string signing_key::create_p256_text() {
  const auto x = create_p256();
  return x ? x->private_text() : "";
}

result<signing_key, std::string>
signing_key::parse_p256(std::string_view text) {
  const auto utf8 = decoded_text(text);
  const auto object = parse_object(utf8);
  const auto lines = key_lines_of(object ? key_text_in(*object) : utf8);
  auto key = lines.find(pem_begin) == std::string::npos
               ? key_of_scalar(scalar_in(lines))
               : key_of_pem(lines);
  if (!key || !is_on_p256(key.get()))
    return std::string{
      "it has no private P-256 key. The key must be PEM "
      "without a password, a JWK, or 32 bytes in base64url or hex"};
  return signing_key{std::move(key)};
}

result<signing_key, std::string> signing_key::parse_rsa(std::string_view text) {
  auto key = key_of_pem(key_lines_of(text));
  if (!key || EVP_PKEY_is_a(key.get(), "RSA") != 1)
    return std::string{"it has no private RSA key in PEM"};
  return signing_key{std::move(key)};
}

std::string signing_key::public_text() const {
  return to_base64url(point_);
}

std::string signing_key::private_text() const {
  return to_base64url(number_in(key_.get(), OSSL_PKEY_PARAM_PRIV_KEY));
}

std::string signing_key::fingerprint() const {
  const auto hash = wire::sha256(as_bytes(point_));
  return hex_of(byte_span{hash}.first(8));
}

std::string signing_key::sign_jwt(std::string_view header,
                                  std::string_view claims) const {
  const auto text = to_base64url(header) + '.' + to_base64url(claims);
  const held<EVP_MD_CTX> x{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  auto size = static_cast<std::size_t>(EVP_PKEY_get_size(key_.get()));
  std::string signature(size, '\0');
  if (!x
      || EVP_DigestSignInit_ex(x.get(), nullptr, "SHA256", nullptr, nullptr,
                               key_.get(), nullptr)
           != 1
      || EVP_DigestSign(x.get(), writable(signature), &size, octets(text),
                        text.size())
           != 1) {
    ERR_clear_error();
    return {};
  }
  signature.resize(size);
  return text + '.'
         + to_base64url(point_.empty() ? signature : halves_of(signature));
}

std::string signing_key::shared_secret(std::string_view peer) const {
  const auto other = public_key_of(peer);
  const held<EVP_PKEY_CTX> x{
    EVP_PKEY_CTX_new_from_pkey(nullptr, key_.get(), nullptr),
    EVP_PKEY_CTX_free};
  std::string res(scalar_bytes, '\0');
  auto size = res.size();
  // The point lies on the curve, and P-256 has no small subgroup. So the full
  // check of OpenSSL, which costs as much as the derivation, adds nothing.
  const auto good = other && x && EVP_PKEY_derive_init(x.get()) == 1
                    && EVP_PKEY_derive_set_peer_ex(x.get(), other.get(), 0) == 1
                    && EVP_PKEY_derive(x.get(), writable(res), &size) == 1;
  ERR_clear_error();
  return good ? res : "";
}

bool signing_key::operator==(const signing_key& x) const {
  const auto same = EVP_PKEY_eq(key_.get(), x.key_.get()) == 1;
  ERR_clear_error();
  return same;
}

} // namespace jindou::actors::device_push::providers
