#include "actors/basics/json/base64url.hpp"
#include "actors/chat/push/service/providers/credentials.hpp"
#include "actors/sessions/jwt/keys.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/base64.hpp"

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

namespace jindou::actors::device_push::providers {

namespace {

signing_key new_push_key() {
  return signing_key::create_p256().value();
}

std::string pem_of_new_key(const char* curve, const char* password = nullptr) {
  const std::shared_ptr<EVP_PKEY> key{
    EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", curve), EVP_PKEY_free};
  const std::shared_ptr<BIO> out{BIO_new(BIO_s_mem()), BIO_vfree};
  PEM_write_bio_PrivateKey(out.get(), key.get(),
                           password == nullptr ? nullptr : EVP_aes_128_cbc(),
                           nullptr, 0, nullptr, const_cast<char*>(password));
  std::string res(1'000, '\0');
  res.resize(static_cast<std::size_t>(BIO_read(out.get(), res.data(), 1'000)));
  return res;
}

std::string with_line_ends(std::string_view text, std::string_view end) {
  std::string res;
  for (const auto& c : text)
    res += c == '\n' ? end : std::string_view{&c, 1};
  return res;
}

std::string claims_in(std::string_view token) {
  token.remove_prefix(token.find('.') + 1);
  return from_base64url(token.substr(0, token.find('.'))).value();
}

outbound::response granted(const std::string& token) {
  return {200, R"({"expires_in":3600,"access_token":")" + token + R"("})"};
}

/// Returns ASCII as Windows PowerShell writes it.
std::string in_utf16(std::string_view text) {
  std::string res = "\xff\xfe";
  for (const auto c : text)
    res.append({c, '\0'});
  return res;
}

TEST(signing_key_test, reads_a_key_in_each_common_form) {
  const auto pem = pem_of_new_key("P-256");
  const auto key = *signing_key::parse_p256(pem);
  const auto line = key.private_text();
  const auto raw = from_base64url(line).value();
  for (const auto& text :
       {with_line_ends(pem, "\r\n  "), with_line_ends(pem, "\\n"), line,
        "\xef\xbb\xbf# push\r\n " + line + " \r\n\n", hex_of(as_bytes(raw)),
        wire::base64_encode(as_bytes(raw)), with_line_ends(pem, " "),
        with_line_ends(pem, ""), '"' + with_line_ends(pem, "\\r\\n") + '"',
        in_utf16(pem), in_utf16(line),
        R"({"keys":[{"kty":"EC","crv":"P-256","d":")" + line + R"("}]})",
        R"({"publicKey":"x","privateKey":")" + line + R"("})"}) {
    const auto x = signing_key::parse_p256(text);
    ASSERT_TRUE(x) << text;
    EXPECT_TRUE(*x == key);
    EXPECT_EQ(x->public_text(), key.public_text());
    EXPECT_EQ(x->fingerprint(), key.fingerprint());
  }
  EXPECT_NE(new_push_key().fingerprint(), key.fingerprint());
}

TEST(signing_key_test, rejects_what_is_no_private_key_of_p256) {
  for (const auto& text :
       {pem_of_new_key("secp256k1"), pem_of_new_key("P-256", "password"),
        pem_of_new_key("P-256").substr(0, 100), new_push_key().public_text(),
        std::string(64, '0'), std::string(64, 'f'), std::string(48, 'a'),
        std::string{"{}"}, std::string{}})
    EXPECT_FALSE(signing_key::parse_p256(text)) << text;
  EXPECT_FALSE(signing_key::parse_rsa(pem_of_new_key("P-256")));
}

TEST(signing_key_test, pads_both_halves_of_a_signature) {
  const auto key = new_push_key();
  const auto set = *jwt::parse_key_set(
    R"({"keys":[{"kty":"EC","crv":"P-256","x":")"
    + to_base64url(key.point().substr(1, 32)) + R"(","y":")"
    + to_base64url(key.point().substr(33)) + R"("}]})");
  // One of 256 signatures has the zero.
  for (const std::size_t at : {0U, 32U}) {
    std::string token;
    std::string halves;
    do {
      token = key.sign_jwt("{}", "{}");
      halves = from_base64url(token.substr(8)).value();
      ASSERT_EQ(halves.size(), 64U);
    } while (halves[at] != 0);
    EXPECT_TRUE(set.at(0).verifies(*jwt::algorithm_named("ES256"),
                                   token.substr(0, 7), halves));
  }
}

TEST(push_credentials_test, reuses_a_vapid_token_for_six_hours_per_origin) {
  const web_settings web{new_push_key(), "mailto:a@b.example", "", {}, {}};
  vapid_tokens x;
  const auto at = [&](std::string_view endpoint, std::int64_t now_s) {
    return x.authorization(web, *outbound::parse_url(endpoint), now_s);
  };
  const auto first = at("https://a.example/1", 1'000);
  EXPECT_EQ(
    claims_in(first),
    R"({"aud":"https://a.example","exp":44200,"sub":"mailto:a@b.example"})");
  EXPECT_TRUE(claims_in(at("https://a.example:8443/1", 1'000))
                .starts_with(R"({"aud":"https://a.example:8443")"));
  EXPECT_EQ(at("https://a.example:443/2", 22'599), first);
  const auto second = at("https://a.example/1", 22'600);
  EXPECT_NE(second, first);
  EXPECT_NE(at("https://a.example/1", 1'000), second);
  const web_settings other{new_push_key(), web.contact, "", {}, {}};
  EXPECT_TRUE(
    x.authorization(other, *outbound::parse_url("https://a.example"), 1'000)
      .ends_with(other.key.public_text()));
}

TEST(push_credentials_test, renews_the_token_of_apns_after_40_minutes) {
  const apns_settings apple{new_push_key(), "K", "T", {}, {}};
  apns_token x;
  const auto first = x.current(apple, 100);
  EXPECT_EQ(x.current(apple, 2'499), first);
  EXPECT_EQ(claims_in(first), R"({"iss":"T","iat":100})");
  EXPECT_EQ(claims_in(x.current(apple, 2'500)), R"({"iss":"T","iat":2500})");
}

TEST(push_credentials_test, replaces_an_expired_token_once_in_20_minutes) {
  const apns_settings apple{new_push_key(), "K", "T", {}, {}};
  apns_token x;
  const auto first = x.current(apple, 0);
  EXPECT_TRUE(x.renew(first, 10));
  const auto second = x.current(apple, 10);
  EXPECT_NE(second, first);
  EXPECT_TRUE(x.renew(first, 11));
  EXPECT_FALSE(x.renew(second, 1'209));
  EXPECT_EQ(x.current(apple, 1'209), second);
  EXPECT_TRUE(x.renew(second, 1'210));
}

TEST(push_credentials_test, asks_google_once_and_five_minutes_early) {
  fcm_token x;
  EXPECT_TRUE(x.begin_request(0));
  EXPECT_FALSE(x.begin_request(0));
  EXPECT_TRUE(x.on_response(granted("one"), 0));
  EXPECT_FALSE(x.begin_request(3'299));
  EXPECT_TRUE(x.begin_request(3'300));
  EXPECT_FALSE(x.on_response({500}, 3'300));
  EXPECT_EQ(x.failure(), "no access token: status 500");
  EXPECT_FALSE(x.begin_request(3'304));
  EXPECT_EQ(x.current(3'599), "one");
  EXPECT_EQ(x.current(3'600), "");
  EXPECT_TRUE(x.begin_request(3'305));
}

TEST(push_credentials_test, drops_only_the_access_token_that_fcm_rejected) {
  fcm_token x;
  EXPECT_FALSE(x.on_response(granted("a\\r\\nb"), 0));
  EXPECT_FALSE(x.on_response({200, R"({"access_token":"a"})"}, 0));
  EXPECT_TRUE(x.on_response(granted("two"), 10));
  x.reject("one");
  EXPECT_EQ(x.current(10), "two");
  x.reject("two");
  EXPECT_EQ(x.current(10), "");
  EXPECT_TRUE(x.begin_request(10));
}

/// Turns on Web Push and APNs, with the key file "key".
option_values good_push_options() {
  option_values res;
  res.push.web_key_file = res.push.apns_key_file = "key";
  res.push.web_contact = res.push.web_url = "https://a.example";
  res.push.apns_key_id = res.push.apns_team_id = res.push.apns_topic = "x";
  return res;
}

std::optional<std::string> read_test_key(const std::string& path) {
  return path == "key" ? std::optional{pem_of_new_key("P-256")} : std::nullopt;
}

TEST(provider_settings_test, applies_reloaded_key_ids) {
  auto x = good_push_options();
  const auto first = *provider_settings::parse(x, read_test_key);
  EXPECT_TRUE(first.apns_sandbox->key == first.apns->key);
  EXPECT_EQ(first.apns_sandbox->key_id, "x");
  x.push.apns_key_id = "y";
  x.push.apns_sandbox_key_file = "key";
  x.push.apns_sandbox_key_id = "z";
  const auto second = *provider_settings::parse(x, read_test_key);
  EXPECT_EQ(second.apns->key_id, "y");
  EXPECT_EQ(second.apns_sandbox->key_id, "z");
}

TEST(provider_settings_test, names_the_option_that_is_wrong) {
  using push = option_sections::push;
  const std::tuple<std::string push::*, const char*, const char*> wrong[]{
    {&push::web_key_file, "missing", "push.web-key-file: missing: the file"},
    {&push::web_contact, "a@b.example", "push.web-contact"},
    {&push::web_url, "", "push.web-url"},
    {&push::web_url, "https://a.example/#chat", "push.web-url"},
    {&push::web_hosts, "*", "push.web-hosts"},
    {&push::private_networks, "all", "push.private-networks"},
    {&push::apns_topic, "", "push.apns-topic"},
    {&push::apns_topic, "com.a com.b", "push.apns-topic"},
    {&push::apns_url, "http://a.example", "push.apns-url"},
    {&push::apns_sandbox_key_file, "key", "push.apns-sandbox-key-id"},
    {&push::fcm_key_file, "key", "push.fcm-key-file: key: it must be the JSON"},
    {&push::proxy, "a.example:3128", "push.proxy"}};
  for (const auto& [option, value, message] : wrong) {
    auto x = good_push_options();
    x.push.*option = value;
    const auto res = provider_settings::parse(x, read_test_key);
    ASSERT_FALSE(res) << message;
    EXPECT_TRUE(res.error().starts_with(message)) << res.error();
  }
}

} // namespace

} // namespace jindou::actors::device_push::providers
