#include "actors/sessions/jwt/keys.hpp"

#include "actors/basics/json/base64url.hpp"
#include "actors/basics/json/json_tree.hpp"
#include "actors/sessions/jwt/pem.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/crypto.hpp"
#include "messages/system/files.hpp"
#include "messages/text/secret_text.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::actors::jwt {

namespace {

constexpr int rsa_bits_min = 2'048;
/// The next two limit the time that one verification takes.
constexpr int rsa_bits_max = 8'192;
constexpr int rsa_exponent_bits_max = 64;

struct curve {
  key_family family;
  std::string_view jwk_name;
  std::string_view openssl_name;
  /// The size of a coordinate, and of each half of a signature.
  std::size_t bytes;
};

constexpr curve curves[]{{key_family::p256, "P-256", "prime256v1", 32},
                         {key_family::p384, "P-384", "secp384r1", 48},
                         {key_family::p521, "P-521", "secp521r1", 66}};

template <class T>
const curve* curve_with(T curve::* member, T value) {
  const auto* found = std::ranges::find(curves, value, member);
  return found == std::end(curves) ? nullptr : found;
}

template <class T>
using owned = std::unique_ptr<T, void (*)(T*)>;

const unsigned char* octets_of(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

owned<BIGNUM> big_number(std::string_view bytes) {
  return {BN_bin2bn(octets_of(bytes), static_cast<int>(bytes.size()), nullptr),
          BN_free};
}

/// Converts the two halves of an ECDSA signature to the form that OpenSSL
/// takes. Returns "" for another size.
std::string der_signature(std::string_view halves, std::size_t half_bytes) {
  const owned<ECDSA_SIG> both{ECDSA_SIG_new(), ECDSA_SIG_free};
  if (halves.size() != 2 * half_bytes || !both)
    return {};
  auto r = big_number(halves.substr(0, half_bytes));
  auto s = big_number(halves.substr(half_bytes));
  if (!r || !s || ECDSA_SIG_set0(both.get(), r.release(), s.release()) != 1)
    return {};
  std::string res(3 * half_bytes, '\0'); // DER adds at most 9 bytes.
  auto* to = reinterpret_cast<unsigned char*>(res.data());
  const auto size = std::max(i2d_ECDSA_SIG(both.get(), &to), 0);
  res.resize(static_cast<std::size_t>(size));
  return res;
}

/// The salt of PSS is as long as the hash.
bool chooses_padding(EVP_PKEY_CTX* to, const algorithm& x) {
  return !x.name.starts_with("PS")
         || (EVP_PKEY_CTX_set_rsa_padding(to, RSA_PKCS1_PSS_PADDING) == 1
             && EVP_PKEY_CTX_set_rsa_pss_saltlen(to, RSA_PSS_SALTLEN_DIGEST)
                  == 1);
}

bool public_key_verifies(EVP_PKEY* by, const algorithm& with,
                         std::string_view text, std::string_view signature) {
  const owned<EVP_MD_CTX> x{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  EVP_PKEY_CTX* settings = nullptr; // It belongs to `x`.
  const auto good
    = x
      && EVP_DigestVerifyInit_ex(x.get(), &settings, with.digest, nullptr,
                                 nullptr, by, nullptr)
           == 1
      && chooses_padding(settings, with)
      && EVP_DigestVerify(x.get(), octets_of(signature), signature.size(),
                          octets_of(text), text.size())
           == 1;
  // The next TLS call on this thread would report these errors as its own.
  ERR_clear_error();
  return good;
}

/// Returns "" if OpenSSL fails.
std::string hmac_with(const EVP_MD* digest, std::string_view secret,
                      std::string_view text) {
  std::string res(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  const auto* done = HMAC(
    digest, secret.data(), static_cast<int>(secret.size()), octets_of(text),
    text.size(), reinterpret_cast<unsigned char*>(res.data()), &size);
  res.resize(done == nullptr ? 0 : size);
  return res;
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

std::shared_ptr<EVP_PKEY> rsa_key(const json_node& jwk) {
  const auto n = big_number(bytes_in(jwk, "n"));
  const auto e = big_number(bytes_in(jwk, "e"));
  const owned<OSSL_PARAM_BLD> x{OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free};
  if (!n || !e || !x
      || OSSL_PARAM_BLD_push_BN(x.get(), OSSL_PKEY_PARAM_RSA_N, n.get()) != 1
      || OSSL_PARAM_BLD_push_BN(x.get(), OSSL_PKEY_PARAM_RSA_E, e.get()) != 1)
    return nullptr;
  return public_key_from("RSA", x.get());
}

std::shared_ptr<EVP_PKEY> ec_key(const json_node& jwk, const curve& on) {
  std::string point{"\x04"}; // The uncompressed form.
  for (const auto* name : {"x", "y"}) {
    // Some libraries omit the leading zeros of a coordinate.
    const auto part = bytes_in(jwk, name);
    if (part.empty() || part.size() > on.bytes)
      return nullptr;
    point.append(on.bytes - part.size(), '\0').append(part);
  }
  const owned<OSSL_PARAM_BLD> x{OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free};
  if (!x
      || OSSL_PARAM_BLD_push_utf8_string(x.get(), OSSL_PKEY_PARAM_GROUP_NAME,
                                         on.jwk_name.data(), on.jwk_name.size())
           != 1
      || OSSL_PARAM_BLD_push_octet_string(x.get(), OSSL_PKEY_PARAM_PUB_KEY,
                                          point.data(), point.size())
           != 1)
    return nullptr;
  return public_key_from("EC", x.get());
}

std::shared_ptr<EVP_PKEY> public_key_in(const json_node& jwk) {
  const auto type = jwk.text_of("kty");
  const auto crv = jwk.text_of("crv").value_or("");
  if (type == "RSA")
    return rsa_key(jwk);
  if (const auto* on = curve_with(&curve::jwk_name, std::string_view{crv}))
    return type == "EC" ? ec_key(jwk, *on) : nullptr;
  if (type != "OKP" || crv != "Ed25519")
    return nullptr;
  const auto point = bytes_in(jwk, "x");
  auto* res = EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr,
                                          octets_of(point), point.size());
  ERR_clear_error();
  return {res, EVP_PKEY_free};
}

/// With the exponent 1, anybody could sign.
bool is_usable_rsa(const EVP_PKEY* x) {
  BIGNUM* found = nullptr;
  EVP_PKEY_get_bn_param(x, OSSL_PKEY_PARAM_RSA_E, &found);
  const owned<BIGNUM> e{found, BN_free};
  return e && EVP_PKEY_get_bits(x) >= rsa_bits_min
         && EVP_PKEY_get_bits(x) <= rsa_bits_max && BN_is_odd(e.get()) == 1
         && BN_is_one(e.get()) == 0
         && BN_num_bits(e.get()) <= rsa_exponent_bits_max;
}

std::optional<key_family> family_of(const EVP_PKEY* x) {
  if (EVP_PKEY_is_a(x, "RSA") == 1)
    return is_usable_rsa(x) ? std::optional{key_family::rsa} : std::nullopt;
  if (EVP_PKEY_is_a(x, "ED25519") == 1)
    return key_family::ed25519;
  char name[64]{};
  EVP_PKEY_get_group_name(x, name, sizeof name, nullptr);
  const auto* on = curve_with(&curve::openssl_name, std::string_view{name});
  return on != nullptr ? std::optional{on->family} : std::nullopt;
}

/// Returns no value for a key that is null, weak or of another kind.
std::optional<key> usable_key(std::shared_ptr<EVP_PKEY> x) {
  const auto family = x ? family_of(x.get()) : std::nullopt;
  const auto size = family ? i2d_PUBKEY(x.get(), nullptr) : 0;
  ERR_clear_error();
  if (size <= 0)
    return std::nullopt;
  std::string der(static_cast<std::size_t>(size), '\0');
  auto* to = reinterpret_cast<unsigned char*>(der.data());
  i2d_PUBKEY(x.get(), &to);
  return key{*family, "", std::move(der), std::move(x)};
}

std::optional<key> usable_key(const json_node& jwk) {
  const auto allows = [&jwk](std::string_view member, std::string_view value) {
    const auto* x = jwk.find(member);
    return x == nullptr || x->is == json_node::kind::null || x->lists(value);
  };
  auto res = usable_key(public_key_in(jwk));
  if (!res || !allows("use", "sig") || !allows("key_ops", "verify"))
    return std::nullopt;
  res->id = jwk.text_of("kid").value_or("");
  if (allows("alg", ""))
    return res;
  res->only_for = algorithm_named(jwk.text_of("alg").value_or(""));
  if (res->only_for == nullptr || res->only_for->family != res->family)
    return std::nullopt;
  return res;
}

/// Returns why a line cannot be a secret, or "".
std::string objection_to_secret(const secret_line& x) {
  if (x.problem != secret_problem::none)
    return x.problem_text();
  if (x.trimmed().size() < secret_bytes_min)
    return "the secret in line " + std::to_string(x.number)
           + " is shorter than 32 bytes. Make one with `openssl rand -hex 32`";
  return {};
}

} // namespace

/// Only the algorithms of an RSA key really differ. "EdDSA" and "Ed25519" are
/// two names of one algorithm.
bool key::is_for(const algorithm& x) const {
  return x.family == family
         && (family != key_family::rsa || only_for == nullptr
             || only_for == &x);
}

bool key::verifies(const algorithm& with, std::string_view text,
                   std::string_view signature) const {
  if (!is_for(with))
    return false;
  if (const auto* on = curve_with(&curve::family, family))
    return public_key_verifies(public_key.get(), with, text,
                               der_signature(signature, on->bytes));
  if (family != key_family::secret)
    return public_key_verifies(public_key.get(), with, text, signature);
  const auto right
    = hmac_with(EVP_get_digestbyname(with.digest), material, text);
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
  const auto set = parse_object(decoded_text(text));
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

result<key_list, std::string> parse_key_file(std::string_view text) {
  const auto utf8 = decoded_text(text);
  if (text.size() > key_text_bytes_max || !looks_like_pem(utf8))
    return parse_key_set(text);
  TRY(all, parse_pem(utf8));
  key_list res;
  for (const auto& one : all)
    if (auto x = usable_key(one))
      res.push_back(*std::move(x));
  return res;
}

std::uint64_t digest_of(const key_list& x) {
  std::set<std::string> sorted;
  for (const auto& one : x)
    sorted.insert(hmac_sha256(one.material, "key " + one.id));
  hash64 res;
  for (const auto& one : sorted)
    res.add(one);
  return res.value();
}

std::string problem_of_key_set(const key_list& x) {
  if (x.size() > keys_max)
    return "it has more than " + std::to_string(keys_max)
           + " usable keys, and the later ones are ignored";
  return x.empty() ? "it has no signing key of the kinds P-256, P-384, P-521, "
                     "Ed25519, or RSA with 2,048 to 8,192 bits"
                   : "";
}

} // namespace jindou::actors::jwt
