#include "actors/chat/files/transfers/transfer_address.hpp"

#include "actors/http/server/query.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/system/crypto.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/hex.hpp"
#include "messages/text/percent_encoding.hpp"

#include <openssl/crypto.h>

#include <optional>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the parameters that name the user of an upload, or "".
std::string query_of_uploader(const uploader& x) {
  if (x.uid.empty())
    return {};
  return "&uid=" + percent_encoded(x.uid)
         + "&channel_id=" + percent_encoded(x.channel.id)
         + "&channel_type=" + std::to_string(x.channel.type);
}

/// Only the last part can contain a line break, so no two grants have the same
/// text. Returns "" if OpenSSL fails.
std::string signature_of_grant(const transfer_grant& x,
                               std::string_view secret) {
  const auto is_upload = x.kind == transfer_kind::upload;
  std::string text = is_upload ? "PUT\n" : "GET\n";
  text.append(x.key).append("\n").append(std::to_string(x.expires));
  text.append("\n").append(is_upload ? std::to_string(x.size) : x.name);
  if (is_upload)
    text += query_of_uploader(x.by);
  return hex_of(as_bytes(hmac_sha256(secret, text)));
}

std::optional<std::uint64_t> number_in_query(std::string_view query,
                                             std::string_view name) {
  return parse_number<std::uint64_t>(query_value(query, name).value_or(""));
}

uploader uploader_in_query(std::string_view query) {
  auto uid = query_value(query, "uid").value_or("");
  if (uid.empty())
    return {};
  const auto type = number_in_query(query, "channel_type").value_or(0);
  return {std::move(uid),
          {static_cast<std::uint8_t>(type),
           query_value(query, "channel_id").value_or("")}};
}

} // namespace

std::string signed_target_of(const transfer_grant& x, std::string_view secret) {
  auto res = x.key + "?expires=" + std::to_string(x.expires);
  if (x.kind == transfer_kind::upload)
    res += "&size=" + std::to_string(x.size) + query_of_uploader(x.by);
  else if (!x.name.empty())
    res += "&name=" + percent_encoded(x.name);
  return res + "&signature=" + signature_of_grant(x, secret);
}

result<transfer_grant, address_problem> grant_of(transfer_kind kind,
                                                 std::string_view key,
                                                 std::string_view query,
                                                 std::string_view secret) {
  if (!is_file_key(key))
    return address_problem::invalid_key;
  const auto is_upload = kind == transfer_kind::upload;
  const auto expires = number_in_query(query, "expires");
  const auto size = is_upload ? number_in_query(query, "size") : 0;
  if (!expires || !size)
    return address_problem::invalid_signature;
  transfer_grant res{kind, std::string{key}, *expires, *size};
  if (is_upload)
    res.by = uploader_in_query(query);
  else
    res.name = query_value(query, "name").value_or("");
  const auto given = query_value(query, "signature").value_or("");
  const auto right = signature_of_grant(res, secret);
  if (right.empty() || given.size() != right.size()
      || CRYPTO_memcmp(given.data(), right.data(), right.size()) != 0)
    return address_problem::invalid_signature;
  return res;
}

std::string_view served_type_of(std::string_view key) {
  const auto type = shown_type_of(key);
  return type.empty() ? "application/octet-stream" : type;
}

std::string disposition_of(std::string_view key, std::string_view name) {
  std::string res = shown_type_of(key).empty() ? "attachment" : "inline";
  if (!name.empty())
    res += "; filename*=UTF-8''" + percent_encoded(name);
  return res;
}

} // namespace jindou::actors::http
