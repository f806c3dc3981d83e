#include "actors/jwt/keys.hpp"

#include "actors/jwt/encoding.hpp"
#include "messages/basics/secret_text.hpp"
#include "messages/basics/text_encoding.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/param_build.h>

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::jwt {

namespace {

constexpr int rsa_bits_min = 2'048;
/// The next two limit the time that one verification takes.
constexpr int rsa_bits_max = 8'192;
constexpr int rsa_exponent_bits_max = 64;
/// The size of a coordinate of P-256, and of each half of a signature.
constexpr std::size_t p256_bytes = 32;

template <class T>
using owned = std::unique_ptr<T, void (*)(T*)>;

const unsigned char* octets_of(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

owned<BIGNUM> big_number(std::string_view bytes) {
  return {BN_bin2bn(octets_of(bytes), static_cast<int>(bytes.size()), nullptr),
          BN_free};
}

/// Converts the two halves of an ES256 signature to the form that OpenSSL
/// takes. Returns "" for another size.
std::string der_signature(std::string_view halves) {
  const owned<ECDSA_SIG> both{ECDSA_SIG_new(), ECDSA_SIG_free};
  if (halves.size() != 2 * p256_bytes || !both)
    return {};
  auto r = big_number(halves.substr(0, p256_bytes));
  auto s = big_number(halves.substr(p256_bytes));
  if (!r || !s || ECDSA_SIG_set0(both.get(), r.release(), s.release()) != 1)
    return {};
  std::string res(3 * p256_bytes, '\0'); // DER adds at most 8 bytes.
  auto* to = reinterpret_cast<unsigned char*>(res.data());
  const auto size = std::max(i2d_ECDSA_SIG(both.get(), &to), 0);
  res.resize(static_cast<std::size_t>(size));
  return res;
}

bool verifies_sha256(EVP_PKEY* with, std::string_view text,
                     std::string_view signature) {
  const owned<EVP_MD_CTX> x{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  const auto good
    = x
      && EVP_DigestVerifyInit(x.get(), nullptr, EVP_sha256(), nullptr, with)
           == 1
      && EVP_DigestVerify(x.get(), octets_of(signature), signature.size(),
                          octets_of(text), text.size())
           == 1;
  // The next TLS call on this thread would report these errors as its own.
  ERR_clear_error();
  return good;
}

/// Returns null if OpenSSL rejects the numbers, such as a point that is not on
/// the curve.
std::shared_ptr<EVP_PKEY> public_key_from(const char* type,
                                          OSSL_PARAM_BLD* numbers) {
  const owned<OSSL_PARAM> all{OSSL_PARAM_BLD_to_param(numbers),
                              OSSL_PARAM_free};
  const owned<EVP_PKEY_CTX> x{
    EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), EVP_PKEY_CTX_free};
  EVP_PKEY* res = nullptr;
  if (!all || !x || EVP_PKEY_fromdata_init(x.get()) != 1
      || EVP_PKEY_fromdata(x.get(), &res, EVP_PKEY_PUBLIC_KEY, all.get())
           != 1) {
    ERR_clear_error();
    return nullptr;
  }
  return {res, EVP_PKEY_free};
}

/// Returns "" for an invalid member. Some providers add padding to numbers.
std::string bytes_in(const json_node& jwk, std::string_view member) {
  auto text = jwk.text_of(member).value_or("");
  text.erase(text.find_last_not_of('=') + 1);
  return from_base64url(text).value_or("");
}

key rsa_key(const json_node& jwk) {
  const auto modulus = bytes_in(jwk, "n");
  const auto exponent = bytes_in(jwk, "e");
  const auto n = big_number(modulus);
  const auto e = big_number(exponent);
  const owned<OSSL_PARAM_BLD> x{OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free};
  // With the exponent 1, anybody could sign.
  if (!n || !e || !x || BN_num_bits(n.get()) < rsa_bits_min
      || BN_num_bits(n.get()) > rsa_bits_max || BN_is_odd(e.get()) == 0
      || BN_is_one(e.get()) == 1 || BN_num_bits(e.get()) > rsa_exponent_bits_max
      || OSSL_PARAM_BLD_push_BN(x.get(), OSSL_PKEY_PARAM_RSA_N, n.get()) != 1
      || OSSL_PARAM_BLD_push_BN(x.get(), OSSL_PKEY_PARAM_RSA_E, e.get()) != 1)
    return {};
  return {algorithm::rs256, "", modulus + exponent,
          public_key_from("RSA", x.get())};
}

key p256_key(const json_node& jwk) {
  std::string point{"\x04"}; // The uncompressed form.
  for (const auto* name : {"x", "y"}) {
    // Some libraries omit the leading zeros of a coordinate.
    const auto part = bytes_in(jwk, name);
    if (part.empty() || part.size() > p256_bytes)
      return {};
    point.append(p256_bytes - part.size(), '\0').append(part);
  }
  const owned<OSSL_PARAM_BLD> x{OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free};
  if (!x || jwk.text_of("crv") != "P-256"
      || OSSL_PARAM_BLD_push_utf8_string(x.get(), OSSL_PKEY_PARAM_GROUP_NAME,
                                         "P-256", 0)
           != 1
      || OSSL_PARAM_BLD_push_octet_string(x.get(), OSSL_PKEY_PARAM_PUB_KEY,
                                          point.data(), point.size())
           != 1)
    return {};
  return {algorithm::es256, "", point, public_key_from("EC", x.get())};
}

std::optional<key> usable_key(const json_node& jwk) {
  const auto allows = [&jwk](std::string_view member, std::string_view value) {
    const auto* x = jwk.find(member);
    return x == nullptr || x->is == json_node::kind::null || x->lists(value);
  };
  const auto type = jwk.text_of("kty");
  key res;
  if (type == "RSA" && allows("alg", "RS256"))
    res = rsa_key(jwk);
  else if (type == "EC" && allows("alg", "ES256"))
    res = p256_key(jwk);
  if (!res.public_key || !allows("use", "sig") || !allows("key_ops", "verify"))
    return std::nullopt;
  res.id = jwk.text_of("kid").value_or("");
  return res;
}

/// Returns why a line cannot be a secret for HS256, or "".
std::string objection_to_secret(const secret_line& x) {
  if (x.problem != secret_problem::none)
    return x.problem_text();
  if (x.trimmed().size() < secret_bytes_min)
    return "the secret in line " + std::to_string(x.number)
           + " is shorter than 32 bytes. Make one with `openssl rand -hex 32`";
  return {};
}

} // namespace

std::optional<algorithm> algorithm_named(std::string_view name) {
  constexpr std::array<std::string_view, 3> names{"HS256", "RS256", "ES256"};
  const auto* found = std::ranges::find(names, name);
  if (found == names.end())
    return std::nullopt;
  return static_cast<algorithm>(found - names.begin());
}

std::string hs256_of(std::string_view secret, std::string_view text) {
  std::string res(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  const auto* done
    = HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
           octets_of(text), text.size(),
           reinterpret_cast<unsigned char*>(res.data()), &size);
  res.resize(done == nullptr ? 0 : size);
  return res;
}

bool key::verifies(std::string_view text, std::string_view signature) const {
  if (used_with == algorithm::rs256)
    return verifies_sha256(public_key.get(), text, signature);
  if (used_with == algorithm::es256)
    return verifies_sha256(public_key.get(), text, der_signature(signature));
  const auto right = hs256_of(material, text);
  return !right.empty() && right.size() == signature.size()
         && CRYPTO_memcmp(right.data(), signature.data(), right.size()) == 0;
}

result<key_list, std::string> parse_secrets(std::string_view text) {
  key_list res;
  for (const auto& line : secret_lines(text)) {
    if (auto why = objection_to_secret(line); !why.empty())
      return why;
    res.push_back({.material = line.trimmed()});
  }
  if (res.empty() || res.size() > keys_max)
    return "it must contain 1 to " + std::to_string(keys_max) + " secrets";
  return res;
}

std::optional<key_list> remaining_secrets(std::string_view text) {
  key_list res;
  auto has_comment = false;
  for (const auto& line : secret_lines(text)) {
    has_comment = has_comment || line.problem == secret_problem::comment;
    if (objection_to_secret(line).empty())
      res.push_back({.material = line.trimmed()});
  }
  if (res.empty() && !has_comment)
    return std::nullopt;
  return res;
}

result<key_list, std::string> parse_key_set(std::string_view text) {
  if (text.size() > key_text_bytes_max)
    return std::string{"it is larger than 256 KiB"};
  const auto set = parse_object(as_utf8(text));
  const auto* all = set ? set->find("keys") : nullptr;
  if (!set && text.find('\0') != std::string_view::npos)
    return std::string{"it has zero bytes, as in UTF-16 without a byte order "
                       "mark. Save it as UTF-8"};
  if (all == nullptr || all->is != json_node::kind::array)
    return std::string{"it is not a JSON object with the array \"keys\""};
  key_list res;
  for (const auto& jwk : all->items)
    if (auto x = usable_key(jwk))
      res.push_back(*std::move(x));
  return res;
}

std::string problem_of_key_set(const key_list& x) {
  if (x.size() > keys_max)
    return "it has more than " + std::to_string(keys_max)
           + " usable keys, and the later ones are ignored";
  return x.empty() ? "it has no signing key for ES256, and none for RS256 with "
                     "2,048 to 8,192 bits"
                   : "";
}

} // namespace jindou::actors::jwt
