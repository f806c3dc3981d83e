#include "actors/buckets/bucket_exchange.hpp"

#include "actors/buckets/bucket_xml.hpp"
#include "messages/text/visible_text.hpp"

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
  {"ExpiredToken", "The node needs a permanent key in files.access-key-id"},
  {"NotImplemented", "Check files.store"},
  {"AccessDenied", "Check the bucket's name in URL, the rights of the access "
                   "key, and the clock"},
};

/// Only the node itself uses the bucket of the backups, which has no option
/// `store`.
std::string backup_store_advice(std::string files_advice) {
  if (files_advice.find("files.store") != std::string::npos)
    return "Check the state of the store, its free space, and URL";
  constexpr std::string_view section = "files.";
  for (auto at = files_advice.find(section); at != std::string::npos;
       at = files_advice.find(section))
    files_advice.replace(at, section.size(), "backup.");
  return files_advice.starts_with("Clients") ? "Check URL and backup.region"
                                             : files_advice;
}

std::string store_advice(long status, std::string_view code) {
  for (const auto& [known, advice] : store_code_advice)
    if (known == code)
      return std::string{advice};
  if (status >= 300 && status < 400)
    return "Clients follow no redirect. Check URL";
  return "Check URL and files.store, and the log of the store";
}

} // namespace

std::string store_failure(const bucket_response& x,
                          std::string_view url_option) {
  if (x.status == 0)
    return "no response from " + std::string{url_option} + ": " + x.body;
  const auto said = store_error_in(x.body);
  const auto& code = said.code;
  auto advice = store_advice(x.status, code);
  if (url_option.starts_with("backup."))
    advice = backup_store_advice(std::move(advice));
  if (const auto at = advice.find(url_option_mark); at != std::string::npos)
    advice.replace(at, url_option_mark.size(), url_option);
  const auto message = said.message.empty() ? "" : ": " + said.message;
  return "status " + std::to_string(x.status)
         + (code.empty() ? "" : " (" + visible(code) + message + ')') + ". "
         + advice;
}

} // namespace jindou::actors::http
