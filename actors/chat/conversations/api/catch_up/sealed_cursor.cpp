#include "actors/chat/conversations/api/catch_up/sealed_cursor.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/system/crypto.hpp"
#include "messages/wire/base64.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <memory>
#include <span>

// The text is the base64 of: a crc32c (u32) of the rest, the header, the tag,
// and the encrypted `sync_cursor::encode`. The header has the format (u8), then
// user, store, epoch and the key's id (u64 each), then a nonce. The cipher is
// AES-SIV (RFC 5297), with the header as associated data. Unlike GCM, it lets a
// key take any realistic number of random nonces, so a key is never replaced.

namespace jindou::actors::http {

namespace {

/// The formats 1 and 2 are those of `sync_cursor`.
constexpr std::uint8_t sealed_format = 3;

/// No log reaches 2^48 entries, so all cursors have this width.
constexpr std::uint8_t sealed_position_bytes = 6;

constexpr std::size_t seal_crc_bytes = sizeof(std::uint32_t);
constexpr std::size_t seal_nonce_bytes = 16;
constexpr std::size_t seal_header_bytes
  = 1 + (4 * sizeof(std::uint64_t)) + seal_nonce_bytes;
constexpr std::size_t seal_tag_at = seal_crc_bytes + seal_header_bytes;
constexpr std::size_t seal_tag_bytes = 16;
constexpr std::size_t seal_body_at = seal_tag_at + seal_tag_bytes;

unsigned char* seal_chars(std::span<std::byte> x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

/// Encrypts the body of `all` in place and writes its tag, or decrypts it and
/// checks the tag.
bool run_siv(const cursor_key& key, std::span<std::byte> all, bool encrypts) {
  const std::unique_ptr<EVP_CIPHER, decltype(&EVP_CIPHER_free)> cipher{
    EVP_CIPHER_fetch(nullptr, "AES-128-SIV", nullptr), EVP_CIPHER_free};
  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> owner{
    EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
  auto* context = owner.get();
  const auto exchange_tag = [&](int request) {
    return EVP_CIPHER_CTX_ctrl(context, request, seal_tag_bytes,
                               all.subspan(seal_tag_at).data())
           > 0;
  };
  const auto body = all.subspan(seal_body_at);
  auto secret = key.secret;
  int size = 0;
  return cipher && owner
         && EVP_CipherInit_ex2(context, cipher.get(), seal_chars(secret),
                               nullptr, encrypts ? 1 : 0, nullptr)
              == 1
         && (encrypts || exchange_tag(EVP_CTRL_AEAD_SET_TAG))
         && EVP_CipherUpdate(context, nullptr, &size,
                             seal_chars(all.subspan(seal_crc_bytes)),
                             seal_header_bytes)
              == 1
         && EVP_CipherUpdate(context, seal_chars(body), &size, seal_chars(body),
                             static_cast<int>(body.size()))
              == 1
         && EVP_CipherFinal_ex(context, seal_chars(body), &size) == 1
         && (!encrypts || exchange_tag(EVP_CTRL_AEAD_GET_TAG));
}

std::uint32_t crc_of_sealed(byte_span all) {
  return record::crc32c(all.subspan(seal_crc_bytes));
}

} // namespace

std::optional<cursor_key> cursor_key::random() {
  cursor_key res;
  fill_with_random(res.secret);
  fill_with_random(std::as_writable_bytes(std::span{&res.id, 1}));
  return res;
}

std::optional<cursor_key> cursor_key::stored_as(const named_value& x) {
  le_reader in{as_bytes(x.value)};
  cursor_key res{in.number<std::uint64_t>()};
  std::ranges::copy(in.take(res.secret.size()), res.secret.begin());
  while (in.good() && in.left() > 0)
    res.unsealed_max.push_back(in.number<std::uint64_t>());
  if (!in.done())
    return std::nullopt;
  return res;
}

command::control_put cursor_key::put() const {
  byte_vector value;
  append_le(value, id);
  value.insert(value.end(), secret.begin(), secret.end());
  for (const auto x : unsealed_max)
    append_le(value, x);
  return {std::string{prefix} + std::to_string(id),
          std::string{as_text(value)}};
}

std::optional<std::string> sealed_cursor::text_of(const sync_cursor& x,
                                                  const cursor_key& with) {
  byte_vector all(seal_crc_bytes);
  append_le(all, sealed_format);
  for (const auto field : {x.user, x.store, x.epoch, with.id})
    append_le(all, field);
  all.resize(seal_body_at);
  const auto body = x.encode(sealed_position_bytes);
  all.insert(all.end(), body.begin(), body.end());
  const auto nonce
    = std::span{all}.subspan(seal_tag_at - seal_nonce_bytes, seal_nonce_bytes);
  fill_with_random(nonce);
  if (!run_siv(with, all, true))
    return std::nullopt;
  store_le(all.data(), crc_of_sealed(all));
  return wire::base64_encode(all);
}

std::optional<sealed_cursor> sealed_cursor::parse(std::string_view text) {
  sealed_cursor res;
  auto& all = res.bytes;
  all.resize(wire::base64_bytes_max(text.size()));
  all.resize(wire::base64_decode(text, all.data()).value_or(0));
  le_reader in{all};
  if (all.size() <= seal_body_at
      || in.number<std::uint32_t>() != crc_of_sealed(all)
      || in.number<std::uint8_t>() != sealed_format)
    return std::nullopt;
  for (auto* field :
       {&res.head.user, &res.head.store, &res.head.epoch, &res.key})
    *field = in.number<std::uint64_t>();
  return res;
}

std::optional<sync_cursor> sealed_cursor::open(const cursor_key& with) const {
  auto all = bytes;
  if (with.id != key || !run_siv(with, all, false))
    return std::nullopt;
  return sync_cursor::decode(byte_span{all}.subspan(seal_body_at),
                             sealed_position_bytes);
}

} // namespace jindou::actors::http
