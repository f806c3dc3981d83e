#include "actors/chat/push/service/providers/credentials.hpp"

#include "actors/basics/json/json_tree.hpp"
#include "actors/chat/push/service/providers/response_table.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>

namespace jindou::actors::device_push::providers {

namespace {

constexpr std::int64_t one_minute_s = 60;
constexpr std::int64_t one_hour_s = 3'600;

/// Returns the origin as browsers write it, without the default port.
std::string audience_for(const outbound::url& to) {
  auto res = to.origin();
  res.resize(to.port == 443 ? res.rfind(':') : res.size());
  return res;
}

/// Returns 0 if the response names no lifetime.
std::int64_t lifetime_in(const json_node& response) {
  const auto* x = response.find("expires_in");
  return x == nullptr ? 0 : leading_number<std::int32_t>(x->text).value_or(0);
}

} // namespace

std::string vapid_tokens::authorization(const web_settings& x,
                                        const outbound::url& to,
                                        std::int64_t now_s) {
  if (point_ != x.key.point()) {
    point_ = x.key.point();
    by_origin_.clear();
  }
  const auto origin = audience_for(to);
  const auto known = by_origin_.find(origin);
  if (known != by_origin_.end() && known->second.is_fresh(now_s))
    return known->second.text;
  const auto claims = wire::json_object{}
                        .text("aud", origin)
                        .number("exp", now_s + 12 * one_hour_s)
                        .text("sub", x.contact)
                        .end();
  const auto token = x.key.sign_jwt(R"({"typ":"JWT","alg":"ES256"})", claims);
  auto res = "vapid t=" + token + ", k=" + x.key.public_text();
  std::erase_if(by_origin_, [now_s](const auto& one) {
    return !one.second.is_fresh(now_s);
  });
  if (by_origin_.size() < origins_max && !token.empty())
    by_origin_[origin] = {res, now_s, now_s + 6 * one_hour_s};
  return res;
}

const std::string& apns_token::current(const apns_settings& x,
                                       std::int64_t now_s) {
  // Apple demands a new token after 20 to 60 minutes.
  if (!token_.is_fresh(now_s))
    token_ = {
      x.key.sign_jwt(
        wire::json_object{}.text("alg", "ES256").text("kid", x.key_id).end(),
        wire::json_object{}.text("iss", x.team_id).number("iat", now_s).end()),
      now_s, now_s + 40 * one_minute_s};
  return token_.text;
}

bool apns_token::renew(std::string_view used, std::int64_t now_s) {
  if (used != token_.text)
    return true;
  if (forced_s_ && std::abs(now_s - *forced_s_) < 20 * one_minute_s)
    return false;
  forced_s_ = now_s;
  token_ = {};
  return true;
}

std::string fcm_token::request_body(const fcm_settings& x, std::int64_t now_s) {
  wire::json_object header;
  header.text("alg", "RS256").text("typ", "JWT");
  if (!x.key_id.empty())
    header.text("kid", x.key_id);
  const auto claims
    = wire::json_object{}
        .text("iss", x.account)
        .text("aud", "https://oauth2.googleapis.com/token")
        .text("scope", "https://www.googleapis.com/auth/firebase.messaging")
        .number("iat", now_s)
        .number("exp", now_s + one_hour_s)
        .end();
  return "grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer"
         "&assertion="
         + x.key.sign_jwt(header.end(), claims);
}

std::string fcm_token::current(std::int64_t now_s) const {
  return token_.is_fresh(now_s) ? token_.text : "";
}

bool fcm_token::begin_request(std::int64_t now_s) {
  if (requested_ || pause_.is_fresh(now_s)
      || (token_.is_fresh(now_s) && now_s < renewal_s_))
    return false;
  requested_ = true;
  return true;
}

bool fcm_token::on_response(const outbound::response& x, std::int64_t now_s) {
  requested_ = false;
  const auto all = parse_object(x.body).value_or(json_node{});
  auto text = all.text_of("access_token").value_or("");
  const auto lifetime_s = lifetime_in(all);
  const auto fits_a_header = [](char c) { return c > ' ' && c <= '~'; };
  if (x.status != 200 || text.empty() || lifetime_s <= 0
      || !std::ranges::all_of(text, fits_a_header)) {
    // The pause ends before the first retry of a push.
    pause_ = {"no access token: " + reason_of(x), now_s, now_s + 5};
    return false;
  }
  token_ = {std::move(text), now_s, now_s + lifetime_s};
  renewal_s_ = token_.until_s - std::min(5 * one_minute_s, lifetime_s / 2);
  return true;
}

void fcm_token::reject(std::string_view used) {
  if (used == token_.text)
    token_ = {};
}

} // namespace jindou::actors::device_push::providers
