#include "actors/sessions/jwt/token.hpp"

#include "actors/basics/json/base64url.hpp"
#include "actors/basics/json/json_tree.hpp"
#include "messages/system/crypto.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::jwt {

bool looks_like_jwt(std::string_view token) {
  const auto second = token.find('.', token.find('.') + 1);
  return second != std::string_view::npos
         && token.find('.', second + 1) == std::string_view::npos;
}

result<token_parts, rejection> parse_token(std::string_view token) {
  if (!looks_like_jwt(token))
    return rejection::malformed;
  const auto first = token.find('.');
  const auto signed_text = token.substr(0, token.rfind('.'));
  const auto header
    = parse_object(from_base64url(token.substr(0, first)).value_or(""));
  auto payload = from_base64url(signed_text.substr(first + 1));
  auto signature = from_base64url(token.substr(signed_text.size() + 1));
  if (!header || !payload || !signature)
    return rejection::malformed;
  const auto* named = algorithm_named(header->text_of("alg").value_or(""));
  if (named == nullptr)
    return rejection::wrong_algorithm;
  if (header->find("crit") != nullptr)
    return rejection::critical_header;
  return token_parts{named, header->text_of("kid").value_or(""), signed_text,
                     *std::move(payload), *std::move(signature)};
}

result<void, rejection> check_signature(const token_parts& x,
                                        const key_list& keys) {
  auto tried = false;
  auto named = false;
  for (const auto& one : keys) {
    // Secrets have no id, and a provider with one key may use none.
    if (!one.id.empty() && !x.key_id.empty() && one.id != x.key_id)
      continue;
    named = named || (!one.id.empty() && one.id == x.key_id);
    if (!one.is_for(*x.signed_with))
      continue;
    if (one.verifies(*x.signed_with, x.signed_text, x.signature))
      return {};
    tried = true;
  }
  if (!named && x.signed_with->family != key_family::secret
      && (!tried || !x.key_id.empty()))
    return rejection::unknown_key;
  return tried ? rejection::bad_signature : rejection::wrong_algorithm;
}

std::string sign_hs256(std::string_view secret, std::string_view claims_json) {
  const auto text = to_base64url(R"({"alg":"HS256","typ":"JWT"})") + '.'
                    + to_base64url(claims_json);
  return text + '.' + to_base64url(hmac_sha256(secret, text));
}

} // namespace jindou::actors::jwt
