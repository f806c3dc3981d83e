#include "actors/http/api/files/bucket_exchange.hpp"

#include "messages/basics/visible_text.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// In an advice, this stands for the name of the option with the address.
constexpr std::string_view url_option_mark = "URL";

constexpr std::string_view bucket_in_host_advice
  = "This store needs the name of the bucket in the host of URL";

constexpr std::pair<std::string_view, std::string_view> store_code_advice[]{
  {"SignatureDoesNotMatch",
   "Check files.secret-access-key and files.region. A proxy must pass the "
   "host and the path on unchanged"},
  {"InvalidAccessKeyId", "Check files.access-key-id"},
  {"AuthorizationQueryParametersError", "Check files.region"},
  {"AuthorizationHeaderMalformed", "Check files.region"},
  {"NoSuchBucket", "Create the bucket, or correct URL"},
  {"SecondLevelDomainForbidden", bucket_in_host_advice},
  {"PathStyleDomainForbidden", bucket_in_host_advice},
  {"RequestTimeTooSkewed", "Check the clock of this machine"},
  {"NotImplemented", "Check files.store"},
  {"AccessDenied", "Check the bucket's name in URL, the rights of the access "
                   "key, and the clock"},
};

std::string store_advice(long status, std::string_view code) {
  for (const auto& [known, advice] : store_code_advice)
    if (known == code)
      return std::string{advice};
  if (status >= 300 && status < 400)
    return "Clients follow no redirect. Check URL";
  return "Check URL and files.store, and the log of the store";
}

} // namespace

std::string store_code_in(std::string_view body) {
  constexpr std::string_view tag = "<Code>";
  const auto at = body.find(tag);
  if (at == std::string_view::npos)
    return {};
  body = body.substr(at + tag.size(), 64);
  return std::string{body.substr(0, body.find('<'))};
}

std::string store_failure(const bucket_response& x,
                          std::string_view url_option) {
  if (x.status == 0)
    return "no response from " + std::string{url_option} + ": " + x.body;
  const auto code = store_code_in(x.body);
  auto advice = store_advice(x.status, code);
  if (const auto at = advice.find(url_option_mark); at != std::string::npos)
    advice.replace(at, url_option_mark.size(), url_option);
  return "status " + std::to_string(x.status)
         + (code.empty() ? "" : " (" + visible(code) + ')') + ". " + advice;
}

} // namespace jindou::actors::http
