#include "actors/buckets/url_signer.hpp"

#include "messages/system/crypto.hpp"
#include "messages/system/time.hpp"
#include "messages/text/hex.hpp"
#include "messages/text/percent_encoding.hpp"
#include "messages/wire/sha256.hpp"

#include <array>

namespace jindou::actors::http {

namespace {

constexpr std::string_view signing_algorithm = "AWS4-HMAC-SHA256";

std::string signing_time_of(std::chrono::system_clock::time_point x) {
  return utc_text(std::chrono::system_clock::to_time_t(x), "%Y%m%dT%H%M%SZ");
}

} // namespace

url_signer::url_signer(const option_sections::files& files,
                       std::chrono::system_clock::time_point now)
    : url_signer(bucket_access{files.bucket_url, files.region,
                               files.access_key_id, files.secret_access_key},
                 now) {
  // nop
}

url_signer::url_signer(const bucket_access& access,
                       std::chrono::system_clock::time_point now)
    : bucket_(parse_bucket_url(access.url).value_or(bucket_url{})),
      time_(signing_time_of(now)),
      signing_key_("AWS4" + access.secret_access_key) {
  for (const auto& part : std::array<std::string, 4>{
         time_.substr(0, 8), access.region, "s3", "aws4_request"}) {
    scope_.append(scope_.empty() ? "" : "/").append(part);
    signing_key_ = hmac_sha256(signing_key_, part);
  }
  credential_ = access.access_key_id + '/' + scope_;
}

std::string url_signer::sign(bucket_request x) const {
  x.headers["host"] = bucket_.host;
  std::string names;
  std::string headers;
  for (const auto& [name, value] : x.headers) {
    names.append(names.empty() ? "" : ";").append(name);
    headers.append(name).append(":").append(value).append("\n");
  }
  x.query["X-Amz-Algorithm"] = signing_algorithm;
  x.query["X-Amz-Credential"] = credential_;
  x.query["X-Amz-Date"] = time_;
  x.query["X-Amz-Expires"] = std::to_string(x.life.count());
  x.query["X-Amz-SignedHeaders"] = names;
  std::string query;
  for (const auto& [name, value] : x.query) {
    query.append(query.empty() ? "" : "&").append(name);
    query.append("=").append(percent_encoded(value));
  }
  const auto path = bucket_.path + '/' + std::string{x.key};
  const auto request = std::string{x.method} + '\n' + path + '\n' + query + '\n'
                       + headers + '\n' + names + "\nUNSIGNED-PAYLOAD";
  const auto signature = hmac_sha256(
    signing_key_, std::string{signing_algorithm} + '\n' + time_ + '\n' + scope_
                    + '\n' + hex_of(wire::sha256(as_bytes(request))));
  return bucket_.scheme + bucket_.host + path + '?' + query
         + "&X-Amz-Signature=" + hex_of(as_bytes(signature));
}

} // namespace jindou::actors::http
