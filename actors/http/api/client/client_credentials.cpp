#include "actors/http/api/client/client_credentials.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "actors/http/api/json/json_member.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/text/text_encoding.hpp"

#include <utility>

namespace jindou::actors::http {

result<client_credentials, api_error>
read_credentials(const client_headers& x) {
  constexpr std::string_view scheme = "bearer ";
  client_credentials res;
  if (lower_case(x.authorization.substr(0, scheme.size())) == scheme)
    res.token = trimmed(x.authorization.substr(scheme.size()));
  if (res.token.empty())
    return unauthorized_client(
      "the header Authorization must hold Bearer and a token");
  res.uid = percent_decoded(x.uid);
  if (!x.uid.empty()
      && (is_blank(res.uid) || !is_storable(res.uid) || !is_speakable(res.uid)
          || has_special_characters(res.uid)))
    return unauthorized_client("the header X-Uid must hold a valid uid");
  if (x.device_flag.empty())
    return res;
  const auto flag = decimal_in(x.device_flag);
  if (!flag || *flag > UINT8_MAX)
    return unauthorized_client(
      "the header X-Device-Flag must hold a number from 0 to 255");
  res.device_flag = static_cast<std::uint8_t>(*flag);
  return res;
}

std::string percent_decoded(std::string_view text) {
  if (text.find('%') == std::string_view::npos)
    return std::string{text};
  // In a query, these two characters would have a special meaning.
  std::string query = "x=";
  for (const auto c : text) {
    if (c == '+' || c == '&')
      query += c == '+' ? "%2B" : "%26";
    else
      query += c;
  }
  return query_value(query, "x").value_or(std::string{text});
}

api_error unauthorized_client(std::string why) {
  return {401, "unauthorized", std::move(why)};
}

} // namespace jindou::actors::http
