#include "actors/chat/files/api/bucket_warnings.hpp"

#include "actors/buckets/store_kind.hpp"
#include "messages/basics/bucket_url.hpp"

#include <optional>
#include <string_view>
#include <utility>

namespace jindou::actors::http {

namespace {

/// What a host of AWS S3 says, as in `BUCKET.s3.REGION.amazonaws.com`.
struct aws_host {
  bool has_bucket = false;
  /// The hosts of Transfer Acceleration serve all regions.
  bool is_global = false;
  std::string region = {};
};

/// True for a name such as `eu-west-1`.
bool is_aws_region(std::string_view x) {
  return x.size() > 5 && x[2] == '-' && !x.starts_with("s3") && x.back() >= '0'
         && x.back() <= '9';
}

/// Returns nothing for other hosts, such as that of a machine at AWS.
std::optional<aws_host> parse_aws_host(std::string_view host) {
  if (host.ends_with(".cn"))
    host.remove_suffix(3);
  if (!host.ends_with(".amazonaws.com"))
    return std::nullopt;
  aws_host res;
  // A bucket can have any name, so the labels are read from the right.
  while (!host.empty()) {
    const auto dot = host.rfind('.');
    const auto label = host.substr(dot + 1);
    host = host.substr(0, dot == std::string_view::npos ? 0 : dot);
    if (label == "elb")
      break;
    const auto is_service = label == "s3" || label.starts_with("s3-");
    if (const auto x = label.substr(label.starts_with("s3-") ? 3 : 0);
        is_aws_region(x))
      res.region = x;
    if (is_service) {
      res.has_bucket = !host.empty();
      res.is_global = label == "s3-accelerate";
      return res;
    }
  }
  return std::nullopt;
}

std::string bucket_address_warning(const std::string& option,
                                   const std::string& text,
                                   const std::string& region) {
  constexpr auto form = ". Use https://BUCKET.s3.REGION.amazonaws.com";
  const auto url = parse_bucket_url(text);
  if (!url)
    return option
           + " must be an http or https URL without a user, a query "
             "or special characters";
  const auto aws = parse_aws_host(url->host);
  if (!aws)
    return {};
  if (!aws->has_bucket && url->path.empty())
    return option + " names no bucket, so every request fails" + form;
  if (aws->region.empty() && !aws->is_global)
    return option
           + " names no region. For a bucket outside us-east-1, AWS can answer "
             "with a redirect, which fails"
           + form;
  if (!aws->region.empty() && aws->region != region)
    return option + " is in the region " + aws->region
           + ", but files.region is " + region
           + ", so AWS rejects every signature";
  return {};
}

/// An environment file of Docker keeps the quotes around a value.
bool has_quotes_or_blanks(std::string_view x) {
  constexpr std::string_view extra = "\"' \t\r\n";
  return !x.empty()
         && (extra.find(x.front()) != std::string_view::npos
             || extra.find(x.back()) != std::string_view::npos);
}

/// These are the key ids of the Security Token Services of AWS and of Aliyun.
bool is_temporary_key_id(std::string_view x) {
  return (x.starts_with("ASIA") && x.size() == 20) || x.starts_with("STS.");
}

} // namespace

std::vector<std::string> bucket_warnings(const option_sections::files& files) {
  std::vector<std::string> res;
  if (files.bucket_url.empty())
    return res;
  res.push_back(store_warning(files));
  res.push_back(
    bucket_address_warning("files.bucket-url", files.bucket_url, files.region));
  if (!files.delete_url.empty() && files.delete_url != files.bucket_url)
    res.push_back(bucket_address_warning("files.delete-url", files.delete_url,
                                         files.region));
  const std::string quoted = " begins or ends with a quote or a blank, which "
                             "the store takes for a part of the key";
  if (has_quotes_or_blanks(files.access_key_id))
    res.push_back("files.access-key-id" + quoted);
  if (has_quotes_or_blanks(files.secret_access_key))
    res.push_back("files.secret-access-key" + quoted);
  if (is_temporary_key_id(files.access_key_id))
    res.emplace_back("files.access-key-id is a temporary key. It needs a "
                     "session token, which the node does not send. Use a "
                     "permanent access key");
  std::erase(res, "");
  return res;
}

} // namespace jindou::actors::http
