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

std::string store_code_in(std::string_view body) {
  constexpr std::string_view tag = "<Code>";
  const auto at = body.find(tag);
  if (at == std::string_view::npos)
    return {};
  body = body.substr(at + tag.size(), 64);
  return std::string{body.substr(0, body.find('<'))};
}

bool says_no_such_key(const bucket_response& x) {
  return x.status == 404 && store_code_in(x.body) == "NoSuchKey";
}

std::vector<bucket_and_folder> possible_buckets_of(const bucket_url& x) {
  const auto origin = x.scheme + x.host;
  if (x.path.empty())
    return {{origin, ""}};
  const auto path = x.path.substr(1) + '/';
  const auto name = path.substr(0, path.find('/') + 1);
  return {{origin + '/' + name, path.substr(name.size())}, {origin, path}};
}

bool is_bucket_listing(const bucket_response& x) {
  return x.status == 200
         && x.body.find("</ListBucketResult>") != std::string::npos;
}

std::string store_failure(const bucket_response& x,
                          std::string_view url_option) {
  if (x.status == 0)
    return "no response from " + std::string{url_option} + ": " + x.body;
  const auto code = store_code_in(x.body);
  auto advice = store_advice(x.status, code);
  if (url_option.starts_with("backup."))
    advice = backup_store_advice(std::move(advice));
  if (const auto at = advice.find(url_option_mark); at != std::string::npos)
    advice.replace(at, url_option_mark.size(), url_option);
  return "status " + std::to_string(x.status)
         + (code.empty() ? "" : " (" + visible(code) + ')') + ". " + advice;
}

} // namespace jindou::actors::http
