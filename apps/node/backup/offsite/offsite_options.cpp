#include "apps/node/backup/offsite/offsite_options.hpp"

#include "apps/node/backup/offsite/bucket_store.hpp"
#include "messages/basics/bucket_url.hpp"
#include "messages/basics/try.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <sstream>
#include <utility>
#include <vector>

namespace jindou::app::offsite {

namespace {

constexpr std::size_t key_file_bytes_max = 65'536;

/// A file of variables from Windows leaves a carriage return in each value.
std::string option_or_variable(const std::string& value, const char* name) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  const auto* found = std::getenv(name);
  auto res = value.empty() && found != nullptr ? found : value;
  res.erase(res.find_last_not_of(" \t\r\n") + 1);
  return res;
}

storage::error wrong_setting(const std::string& text) {
  return storage::offsite::failure(storage::fault::foreign, text);
}

storage::result<storage::offsite::age_key>
read_key_file(const std::string& path) {
  if (path.empty())
    return wrong_setting("backup.key-file: an off-site copy needs its key. For "
                         "a new copy, run jindou-node --make-backup-key FILE");
  const auto text = storage::offsite::read_whole_file(path, key_file_bytes_max);
  if (!text)
    return wrong_setting("backup.key-file: "
                         + storage::offsite::text_of(text.error()));
  auto res = storage::offsite::parse_key_file(*text);
  return res ? res
             : wrong_setting("backup.key-file: " + path + ": "
                             + res.error().context);
}

storage::result<void> add_bucket(storage::offsite::offsite_access& to,
                                 const std::string& address,
                                 const option_values& x) {
  const auto url = parse_bucket_url(address);
  if (!url)
    return wrong_setting(
      "backup.url: the address of a bucket has the form "
      "https://HOST/BUCKET/FOLDER or https://BUCKET.HOST/FOLDER, without a "
      "user or a query. The folder is optional");
  auto region = x.backup.region;
  if (region.empty())
    region = region_in_host(url->host);
  region = option_or_variable(option_or_variable(region, "AWS_REGION"),
                              "AWS_DEFAULT_REGION");
  actors::http::bucket_access bucket
    = {address, region.empty() ? "us-east-1" : region,
       option_or_variable(x.backup.access_key_id, "AWS_ACCESS_KEY_ID"),
       option_or_variable(x.backup.secret_access_key, "AWS_SECRET_ACCESS_KEY")};
  bucket.is_region_guessed = x.backup.region.empty();
  if (x.backup.access_key_id.empty())
    bucket.session_token = option_or_variable({}, "AWS_SESSION_TOKEN");
  if (bucket.access_key_id.empty())
    return wrong_setting("backup.access-key-id: a bucket needs this option, or "
                         "the variable AWS_ACCESS_KEY_ID");
  if (bucket.secret_access_key.empty())
    return wrong_setting("backup.secret-access-key: a bucket needs this "
                         "option, or the variable AWS_SECRET_ACCESS_KEY");
  to.open_bucket = std::bind_front(bucket_store, bucket);
  return {};
}

} // namespace

std::string region_in_host(std::string_view host) {
  if (host.ends_with(".r2.cloudflarestorage.com"))
    return "auto";
  if (host.ends_with(".amazonaws.com.cn"))
    host.remove_suffix(3);
  std::vector<std::string> labels;
  std::istringstream in{std::string{host}};
  for (std::string x; std::getline(in, x, '.');)
    if (x != "dualstack")
      labels.push_back(x);
  // OVHcloud has s3.REGION.io.cloud.ovh.net and s3.REGION.cloud.ovh.net.
  if (const auto s3 = std::ranges::find(labels, "s3");
      host.ends_with(".cloud.ovh.net") && s3 != labels.end())
    return s3[1];
  // The last two labels are the provider, and a bucket's name can come first.
  if (labels.size() < 3)
    return {};
  const auto& last = labels[labels.size() - 3];
  if (last.starts_with("s3-") && host.ends_with(".amazonaws.com"))
    return last.substr(3);
  const auto service = labels.size() > 3 ? labels[labels.size() - 4] : "";
  const auto has_digit_or_dash = last.find_first_of("-0123456789") != last.npos;
  return (service == "s3" || service == "cos") && has_digit_or_dash ? last : "";
}

storage::result<storage::offsite::offsite_access>
access_to(const std::string& address, const option_values& options) {
  storage::offsite::offsite_access res;
  // The folder can be on the disk of the store, which must fill later.
  res.free_bytes_min = std::max<std::uint64_t>(
    options.backup.free_bytes_min, 2 * options.storage.free_bytes_min);
  TRY(key, read_key_file(options.backup.key_file));
  res.key = std::move(key);
  if (!storage::offsite::is_url(address))
    res.folder = address;
  else
    TRY(add_bucket(res, address, options));
  return res;
}

} // namespace jindou::app::offsite
