#include "storage/backup/offsite/age/age_stream.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/crypto.hpp"
#include "messages/wire/base64.hpp"
#include "storage/backup/offsite/age/primitives.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <utility>

namespace jindou::storage::offsite {

namespace {

constexpr std::string_view age_first_line = "age-encryption.org/v1\n";
constexpr std::string_view x25519_stanza = "\n-> X25519 ";
constexpr std::string_view age_header_end = "\n---";
constexpr std::size_t file_key_bytes = 16;
constexpr std::size_t payload_salt_bytes = 16;

/// The size of 32 bytes in base64 without padding.
constexpr std::size_t age_field_chars = 43;

/// This allows about 40 recipients. The node writes one.
constexpr std::size_t age_header_bytes_max = 4'096;

std::string age_field(std::string_view bytes) {
  return wire::base64_encode(as_bytes(bytes)).substr(0, age_field_chars);
}

std::string age_field_at(std::string_view header, std::size_t at) {
  const auto text = header.substr(std::min(at, header.size()), age_field_chars);
  return wire::base64_decode(std::string{text} + '=').value_or("");
}

std::string chunk_nonce(std::uint64_t number, bool is_last) {
  std::string res(12, '\0');
  for (unsigned i = 0; i < 8; ++i)
    res[10 - i] = static_cast<char>(number >> (8 * i));
  res[11] = is_last ? '\1' : '\0';
  return res;
}

std::string wrapping_key(std::string_view shared, const std::string& ephemeral,
                         const age_key& key) {
  return derived_key(shared, ephemeral + key.public_key,
                     "age-encryption.org/v1/X25519", age_key_bytes);
}

/// Returns the rest of the header's last line.
std::string header_mac(std::string_view file_key, std::string_view header) {
  const auto key = derived_key(file_key, {}, "header", age_key_bytes);
  return ' ' + age_field(hmac_sha256(key, header)) + '\n';
}

/// Returns "" if no stanza is for `key`.
std::string file_key_in(std::string_view header, const age_key& key) {
  for (auto at = header.find(x25519_stanza); at != std::string_view::npos;
       at = header.find(x25519_stanza, at)) {
    at += x25519_stanza.size();
    const auto ephemeral = age_field_at(header, at);
    const auto res = aead_open(
      wrapping_key(x25519_shared_key(key.secret, ephemeral), ephemeral, key),
      chunk_nonce(0, false), age_field_at(header, at + age_field_chars + 1));
    if (res && res->size() == file_key_bytes)
      return *res;
  }
  return {};
}

/// Removes the header and the salt from `file`.
result<std::string> take_payload_key(std::string_view& file,
                                     const age_key& key) {
  const auto end = file.substr(0, age_header_bytes_max).find(age_header_end);
  if (!file.starts_with(age_first_line) || end == std::string_view::npos)
    return failure(fault::corrupt, "it is no file of age");
  const auto header = file.substr(0, end + age_header_end.size());
  const auto file_key = file_key_in(header, key);
  if (file_key.empty())
    return failure(fault::corrupt, "the key does not open it");
  const auto mac = header_mac(file_key, header);
  file.remove_prefix(header.size());
  if (file.size() < mac.size() + payload_salt_bytes
      || CRYPTO_memcmp(file.data(), mac.data(), mac.size()) != 0)
    return failure(fault::corrupt, "its header is changed or incomplete");
  const auto salt = file.substr(mac.size(), payload_salt_bytes);
  file.remove_prefix(mac.size() + salt.size());
  return derived_key(file_key, salt, "payload", age_key_bytes);
}

} // namespace

age_writer::age_writer(const age_key& key, std::size_t bytes_expected) {
  const auto file_key = random_bytes(file_key_bytes);
  const auto salt = random_bytes(payload_salt_bytes);
  const auto secret = random_bytes(age_key_bytes);
  const auto ephemeral = x25519_public_key(secret);
  std::string wrapped;
  is_good_ = aead_seal(wrapping_key(x25519_shared_key(secret, key.public_key),
                                    ephemeral, key),
                       chunk_nonce(0, false), file_key, wrapped)
             && !ephemeral.empty();
  file_.reserve(bytes_expected + (bytes_expected / 1'024) + 1'024);
  file_.append(age_first_line).append(x25519_stanza.substr(1));
  file_.append(age_field(ephemeral)).append("\n").append(age_field(wrapped));
  file_.append(age_header_end);
  file_ += header_mac(file_key, file_) + salt;
  payload_key_ = derived_key(file_key, salt, "payload", age_key_bytes);
}

void age_writer::add(std::string_view plain) {
  while (!plain.empty()) {
    // A full chunk waits, because it can be the last one.
    if (chunk_.size() == age_chunk_bytes)
      seal_chunk(false);
    const auto some = plain.substr(0, age_chunk_bytes - chunk_.size());
    chunk_ += some;
    plain.remove_prefix(some.size());
  }
}

result<std::string> age_writer::finish() {
  seal_chunk(true);
  if (!is_good_)
    return failure(fault::io, "OpenSSL cannot encrypt with X25519 and "
                              "ChaCha20-Poly1305");
  return std::move(file_);
}

void age_writer::seal_chunk(bool is_last) {
  is_good_ = is_good_
             && aead_seal(payload_key_, chunk_nonce(chunks_++, is_last), chunk_,
                          file_);
  chunk_.clear();
}

result<void>
read_age_file(const age_key& key, std::string_view file,
              const std::function<result<void>(std::string_view)>& each) {
  TRY(payload_key, take_payload_key(file, key));
  for (std::uint64_t number = 0; number == 0 || !file.empty(); ++number) {
    const auto text = file.substr(0, age_chunk_bytes + aead_tag_bytes);
    file.remove_prefix(text.size());
    const auto plain
      = aead_open(payload_key, chunk_nonce(number, file.empty()), text);
    if (!plain || (plain->empty() && number > 0))
      return failure(fault::corrupt, "its content is changed or incomplete");
    TRY(each(*plain));
  }
  return {};
}

} // namespace jindou::storage::offsite
