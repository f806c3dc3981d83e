#include "messages/text/secret_text.hpp"

#include "messages/basics/bytes.hpp"
#include "messages/system/files.hpp"
#include "messages/text/hex.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/base64.hpp"

#include <algorithm>
#include <cctype>
#include <initializer_list>
#include <istream>
#include <utility>

// A random secret must almost never match one of these checks, because a match
// stops the start of a node.

namespace jindou {

namespace {

constexpr std::string_view literal_secret_prefix = "literal:";
constexpr std::string_view utf8_mark = "\xef\xbb\xbf";

/// It is far above the longest secret, also in UTF-16.
constexpr std::size_t single_secret_file_bytes_max = 64 << 10;

using text_choices = std::initializer_list<std::string_view>;

bool starts_with_any(std::string_view x, text_choices all) {
  return std::ranges::any_of(all, [x](auto y) { return x.starts_with(y); });
}

bool contains_any(std::string_view x, text_choices all) {
  return std::ranges::any_of(
    all, [x](auto y) { return x.find(y) != std::string_view::npos; });
}

std::string_view without_leading_blanks(std::string_view x) {
  return x.substr(std::min(x.find_first_not_of(" \t\r"), x.size()));
}

/// A secret in base64 can begin with two slashes.
bool is_comment_line(std::string_view x) {
  return starts_with_any(x, {"#", ";", "＃", "；", "/* ", "-- ", "<!--"})
         || (x.starts_with("//") && !wire::base64_decode(x));
}

/// True for the forms PEM, SSH, JWK and XML.
bool names_public_key(std::string_view x) {
  return starts_with_any(x, {"ssh-"})
         || contains_any(x, {"-----BEGIN", "-----END", "ssh-rsa ",
                             "ssh-ed25519 ", "ecdsa-sha2-", "\"kty\"",
                             R"(\"kty\")", "'kty'", "<RSAKeyValue>"});
}

/// True if `hex` is the beginning of a key or a certificate in DER.
bool begins_der_key(std::string_view hex) {
  if (hex.size() < 48 || !hex.starts_with("30"))
    return false;
  // PKCS #1 and certificates begin with two lengths, or with one and a version.
  if (hex.starts_with("3082")
      && starts_with_any(hex.substr(8), {"0282", "3082", "020100"}))
    return true;
  // The object ids of RSA, of elliptic curves and of Ed25519.
  return hex.starts_with("308189028181")
         || contains_any(
           hex.substr(0, 48),
           {"06092a864886f70d0101", "06072a8648ce3d0201", "06032b6570"});
}

/// Anybody can read a public key, and could use it as a secret.
bool is_public_key_line(std::string_view x) {
  if (names_public_key(x) || begins_der_key(lower_case(x)))
    return true;
  std::string base64;
  for (const auto c : x)
    if (c != ' ' && c != '=')
      base64 += c == '-' ? '+' : c == '_' ? '/' : c;
  base64.resize(std::min(base64.find('\\'), base64.size()) / 4 * 4);
  const auto bytes = wire::base64_decode(base64).value_or("");
  return names_public_key(bytes)
         || contains_any(bytes, {"ssh-rsa", "ssh-ed25519"})
         || begins_der_key(hex_of(as_bytes(bytes)));
}

bool has_utf16_zeros(std::string_view x) {
  return x.size() >= 4 && 3 * std::ranges::count(x, '\0') >= std::ssize(x);
}

bool is_quoted_line(std::string_view x) {
  return (x.size() > 1 && starts_with_any(x, {"\"", "'", "`"})
          && x.back() == x.front())
         || starts_with_any(x, {"“", "‘"});
}

/// Generated passwords also contain "=", so the text before it must look like
/// the name of a variable.
bool is_assignment_line(std::string_view x) {
  const auto sign = x.find_first_of("=:");
  if (sign == std::string_view::npos
      || x.find_first_not_of('=', sign + 1) == std::string_view::npos)
    return false;
  const auto name = x.substr(0, sign);
  const auto small = lower_case(name);
  if (small.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-. \"")
      != std::string::npos)
    return false;
  const auto known
    = contains_any(small, {"secret", "token", "key", "jwt", "pass"});
  if (x[sign] == ':')
    return known && x[sign + 1] == ' ';
  const auto capitals = std::ranges::none_of(
    name, [](unsigned char c) { return std::islower(c) != 0; });
  return known || (capitals && name.size() >= 4) || name.ends_with(' ')
         || small == "name" || small.starts_with("export ");
}

secret_problem problem_of_secret(std::string_view x) {
  if (has_utf16_zeros(x))
    return secret_problem::utf16;
  if (is_comment_line(x))
    return secret_problem::comment;
  if (is_public_key_line(x))
    return secret_problem::public_key;
  if (is_quoted_line(x))
    return secret_problem::quoted;
  return is_assignment_line(x) ? secret_problem::assignment
                               : secret_problem::none;
}

secret_line parse_secret_line(std::size_t number, std::string_view line) {
  // Files that were joined have a byte order mark in a later line.
  if (line.starts_with(utf8_mark))
    line.remove_prefix(utf8_mark.size());
  line = line.substr(0, line.find_last_not_of(" \t\r") + 1);
  auto text = without_leading_blanks(line);
  if (!text.starts_with(literal_secret_prefix))
    return {number, std::string{line}, problem_of_secret(text)};
  text = without_leading_blanks(text.substr(literal_secret_prefix.size()));
  return {number, std::string{text},
          is_public_key_line(text) ? secret_problem::public_key
                                   : secret_problem::none};
}

/// A secret of random bytes can contain a CR that ends no line.
char line_end_in(std::string_view text) {
  const auto only_cr = std::ranges::all_of(
    text, [](unsigned char c) { return c == '\r' || std::isprint(c) != 0; });
  return only_cr ? '\r' : '\n';
}

} // namespace

std::string secret_line::trimmed() const {
  return std::string{without_leading_blanks(secret)};
}

std::string secret_line::problem_text() const {
  const auto line = "line " + std::to_string(number);
  const auto escape = ". If the whole line is the secret, write "
                      + std::string{literal_secret_prefix} + " before it";
  switch (problem) {
  case secret_problem::comment:
    return line + " is a comment. Delete it" + escape;
  case secret_problem::public_key:
    return line
           + " belongs to a key pair or a certificate, and cannot be a secret. "
             "Put the public keys for JWTs into jwt.jwks-file";
  case secret_problem::utf16:
    return line
           + " has zero bytes, as in UTF-16 without a byte order mark. Save "
             "the file as UTF-8";
  case secret_problem::quoted:
    return line + " is in quotes. Remove them" + escape;
  case secret_problem::assignment:
    return line + " has the form NAME=value. Keep only the value" + escape;
  case secret_problem::none:
    break;
  }
  return {};
}

std::vector<secret_line> secret_lines(std::string_view content) {
  const auto decoded = decoded_text(content);
  const auto line_end = line_end_in(decoded);
  std::vector<secret_line> res;
  std::string_view text{decoded};
  for (std::size_t number = 1; !text.empty(); ++number) {
    const auto end = std::min(text.find(line_end), text.size());
    if (auto x = parse_secret_line(number, text.substr(0, end));
        !x.secret.empty())
      res.push_back(std::move(x));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return res;
}

std::optional<secret_line> first_secret_line(std::istream& in) {
  std::string content(single_secret_file_bytes_max, '\0');
  in.read(content.data(), std::ssize(content));
  content.resize(static_cast<std::size_t>(in.gcount()));
  for (auto& x : secret_lines(content)) {
    while (!x.secret.empty()
           && static_cast<unsigned char>(x.secret.back()) <= ' ')
      x.secret.pop_back();
    if (!x.secret.empty())
      return std::move(x);
  }
  return std::nullopt;
}

std::string line_for_secret(const std::string& secret) {
  const auto text = without_leading_blanks(secret);
  const auto is_plain = !text.starts_with(literal_secret_prefix)
                        && problem_of_secret(text) == secret_problem::none;
  return is_plain ? secret : std::string{literal_secret_prefix} + secret;
}

} // namespace jindou
