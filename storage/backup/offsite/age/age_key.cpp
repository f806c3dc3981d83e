#include "storage/backup/offsite/age/age_key.hpp"

#include "messages/system/crypto.hpp"
#include "messages/system/files.hpp"
#include "messages/text/text_encoding.hpp"
#include "storage/backup/offsite/age/primitives.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <set>
#include <sstream>
#include <utility>

namespace jindou::storage::offsite {

namespace {

/// A key is written in Bech32 (BIP 173). Its checksum covers the small letters.
constexpr std::string_view bech32_digits = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
constexpr std::string_view secret_key_label = "age-secret-key-";
constexpr std::size_t bech32_checksum_digits = 6;

/// Splits values of `from` bits into values of `to` bits, and pads the last.
std::string regrouped(std::string_view values, unsigned from, unsigned to) {
  std::string res;
  const auto mask = (1U << to) - 1;
  unsigned pool = 0;
  unsigned bits = 0;
  for (const auto x : values) {
    pool = (pool << from) | static_cast<unsigned char>(x);
    for (bits += from; bits >= to; bits -= to)
      res += static_cast<char>((pool >> (bits - to)) & mask);
  }
  if (bits > 0)
    res += static_cast<char>((pool << (to - bits)) & mask);
  return res;
}

std::uint32_t bech32_checksum(const std::string& digits) {
  constexpr std::array<std::uint32_t, 5> generator{
    0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
  std::string high;
  std::string low;
  for (const auto x : secret_key_label) {
    high += static_cast<char>(x >> 5);
    low += static_cast<char>(x & 31);
  }
  const auto values
    = high + '\0' + low + digits + std::string(bech32_checksum_digits, '\0');
  std::uint32_t res = 1;
  for (const auto x : values) {
    const auto top = res >> 25;
    res = ((res & 0x1ffffff) << 5) ^ static_cast<unsigned char>(x);
    for (unsigned i = 0; i < generator.size(); ++i)
      res ^= ((top >> i) & 1) != 0 ? generator.at(i) : 0;
  }
  return res ^ 1;
}

/// Returns the key in small letters.
std::string secret_key_word(std::string_view secret) {
  auto digits = regrouped(secret, 8, 5);
  const auto checksum = bech32_checksum(digits);
  for (auto i = bech32_checksum_digits; i-- > 0;)
    digits += static_cast<char>((checksum >> (5 * i)) & 31);
  auto res = std::string{secret_key_label} + '1';
  for (const auto x : digits)
    res += bech32_digits[static_cast<std::size_t>(x)];
  return res;
}

result<age_key> key_with_secret(std::string secret) {
  auto public_key = x25519_public_key(secret);
  if (public_key.empty())
    return failure(fault::io, "OpenSSL cannot make an X25519 key");
  return age_key{std::move(secret), std::move(public_key)};
}

result<age_key> key_in_word(const std::string& word) {
  std::string digits;
  for (const auto x : word.substr(secret_key_label.size() + 1))
    digits += static_cast<char>(bech32_digits.find(x) & 31);
  const auto secret = regrouped(digits, 5, 8).substr(0, age_key_bytes);
  if (secret.size() != age_key_bytes || secret_key_word(secret) != word)
    return failure(fault::corrupt, "its key is incomplete or has a wrong "
                                   "character. Copy the file again");
  return key_with_secret(secret);
}

std::string key_word_at(const std::string& line, std::size_t at) {
  return line.substr(at, line.find_first_of(" \t\r\"'#\\", at) - at);
}

} // namespace

result<age_key> new_age_key() {
  return key_with_secret(random_bytes(age_key_bytes));
}

std::string key_file_text(const age_key& x) {
  auto word = secret_key_word(x.secret);
  std::ranges::transform(word, word.begin(), [](unsigned char c) {
    return static_cast<char>(std::toupper(c));
  });
  return "# The key of jindou's off-site backups (backup.key-file), in the "
         "format of age.\n# Keep a copy on another machine. Nobody can restore "
         "without it.\n"
         + word + '\n';
}

result<age_key> parse_key_file(std::string_view saved) {
  const auto text = lower_case(decoded_text(saved));
  const auto prefix = std::string{secret_key_label} + '1';
  std::set<std::string> words;
  std::set<std::string> joined;
  std::istringstream lines{text};
  for (std::string line; std::getline(lines, line);) {
    // A password manager can join the key to the comment before it.
    const auto comment = line.find('#');
    for (auto at = line.find(prefix); at != std::string::npos;
         at = line.find(prefix, at + 1))
      if (at < comment || line.find_first_not_of("# \t", comment) < at)
        (at < comment ? words : joined).insert(key_word_at(line, at));
  }
  if (words.empty())
    words = std::move(joined);
  if (words.size() == 1)
    return key_in_word(*words.begin());
  if (!words.empty())
    return failure(fault::corrupt, "it has several keys. Keep only one");
  return failure(fault::corrupt,
                 "it has no line that begins with AGE-SECRET-KEY-1. A public "
                 "key or a file with a passphrase is not enough");
}

} // namespace jindou::storage::offsite
