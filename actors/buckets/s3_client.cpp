#include "actors/buckets/s3_client.hpp"

#include "actors/buckets/s3_retries.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/base64.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The request is sent at once, but the clock of the store can differ.
constexpr std::chrono::seconds own_request_life{900};

/// An address that has never responded is probably wrong.
constexpr std::chrono::milliseconds first_contact_patience{5'000};

/// A page has 1,000 objects at most stores.
constexpr std::size_t listing_pages_max = 200'000;

/// They take about 40 MB. The next call deletes the rest.
constexpr std::size_t hidden_versions_max = 100'000;

std::string content_md5_of(std::string_view body) {
  std::array<unsigned char, 16> sum{};
  EVP_Digest(body.data(), body.size(), sum.data(), nullptr, EVP_md5(), nullptr);
  return wire::base64_encode(std::as_bytes(std::span{sum}));
}

/// OSS and COS can use their own prefixes for these headers.
std::string s3_header(const bucket_response& x, std::string_view ending) {
  for (const auto& [name, value] : x.headers)
    if (name.ends_with(ending))
      return lower_case(value);
  return {};
}

deletion deletion_shown_by(const bucket_response& x) {
  return s3_header(x, "-delete-marker") == "true" ? deletion::hidden
                                                  : deletion::complete;
}

bool says_no_such_key(const bucket_response& x) {
  return x.status == 404 && store_error_in(x.body).code == "NoSuchKey";
}

/// The URL does not say whether the bucket's name is in its path or its host.
std::vector<bucket_and_folder> possible_buckets_of(const bucket_url& x) {
  const auto origin = x.scheme + x.host;
  if (x.path.empty())
    return {{origin, ""}};
  const auto path = x.path.substr(1) + '/';
  const auto name = path.substr(0, path.find('/') + 1);
  return {{origin + '/' + name, path.substr(name.size())}, {origin, path}};
}

/// Collects the versions to delete from a listing.
class hidden_versions {
public:
  explicit hidden_versions(const s3_client::version_filter& which)
      : which_(which) {
    // nop
  }

  void add(listed_object x) {
    if (x.is_latest && !x.is_delete_marker)
      return;
    if (x.is_latest && which_(x) && chosen_.size() < hidden_versions_max)
      chosen_.insert(x.key);
    // Without its id, a deletion would hide the current version.
    if (x.version_id.empty() || hidden_.size() == hidden_versions_max)
      incomplete_from_ = std::min(incomplete_from_.value_or(x.key), x.key);
    else
      hidden_.push_back(std::move(x));
  }

  /// A marker goes last, because the version below it would come back.
  std::vector<listed_object> take() {
    std::erase_if(hidden_, [this](const listed_object& x) {
      return !chosen_.contains(x.key)
             || (x.is_latest && incomplete_from_ && x.key >= *incomplete_from_);
    });
    std::ranges::stable_sort(hidden_, {}, [](const listed_object& x) {
      return std::tie(x.key, x.is_latest);
    });
    return std::move(hidden_);
  }

private:
  const s3_client::version_filter& which_;
  std::set<std::string> chosen_;
  std::vector<listed_object> hidden_;
  /// The first key of which a version was left out.
  std::optional<std::string> incomplete_from_;
};

/// Also removes `folder` from the keys. The objects can be deleted, so the
/// store's own filter is not trusted.
void keep_below(const std::string& prefix, const std::string& folder,
                listing_page& x) {
  std::erase_if(x.objects, [&](const listed_object& y) {
    return !y.key.starts_with(prefix);
  });
  for (auto& y : x.objects)
    y.key.erase(0, folder.size());
}

} // namespace

bool says_file_is_missing(const bucket_response& x) {
  return says_no_such_key(x)
         || (x.status == 403 && store_error_in(x.body).code == "AccessDenied");
}

s3_client::s3_client(bucket_access access, std::string url_option,
                     s3_transport by)
    : access_(std::move(access)),
      url_option_(std::move(url_option)),
      by_(std::move(by)) {
  // nop
}

s3_client::s3_client(const option_sections::files& files, std::int64_t now_ms,
                     send_probe_fun send)
    : s3_client({files.delete_url.empty() ? files.bucket_url : files.delete_url,
                 files.region, files.access_key_id, files.secret_access_key},
                files.delete_url.empty() ? "files.bucket-url"
                                         : "files.delete-url",
                {std::move(send), [now_ms] {
                   return std::chrono::system_clock::time_point{
                     std::chrono::milliseconds{now_ms}};
                 }}) {
  // nop
}

// -- objects ------------------------------------------------------------------

/// Object Lock demands the checksum. The store also verifies the body with it.
s3_client::outcome<void> s3_client::put(std::string_view key,
                                        std::string body) {
  const auto sum = content_md5_of(body);
  const auto got
    = send(access_.url, {"PUT", key, {}, {{"content-md5", sum}}},
           {.headers = {{"Content-Type", "application/octet-stream"},
                        {"Content-MD5", sum}},
            .body = std::move(body)});
  return got.status == 200 ? outcome<void>{} : failure_of(got);
}

s3_client::outcome<std::optional<std::string>>
s3_client::get(const std::string& key) {
  auto got = send(access_.url, {"GET", key, {}});
  if (got.status == 200)
    return std::optional{std::move(got.body)};
  if (says_no_such_key(got))
    return std::optional<std::string>{};
  // Ceph denies the read of a missing object to a key for one folder.
  if (got.status == 403)
    if (const auto page = list_some(key, {}, 1);
        page && (page->objects.empty() || page->objects[0].key != key))
      return std::optional<std::string>{};
  return failure_of(got);
}

bucket_response s3_client::get_first_byte(std::string_view key) {
  return send(access_.url, {"GET", key, {}},
              {.headers = {{"Range", "bytes=0-0"}}});
}

s3_client::outcome<deletion> s3_client::remove(std::string_view key,
                                               bool verifies) {
  const auto got = send(access_.url, {"DELETE", key, {}});
  if (says_no_such_key(got))
    return deletion_shown_by(got);
  if (got.status != 204 && got.status != 200)
    return failure_of(got);
  if (!verifies)
    return deletion_shown_by(got);
  // A proxy can answer every request with a success. Only a store then says
  // that the file is missing.
  const auto left = get_first_byte(key);
  if (says_file_is_missing(left))
    return std::max(deletion_shown_by(got), deletion_shown_by(left));
  if (left.status == 206 || left.headers.contains("etag"))
    return "the file is still there after its deletion. " + url_option_
           + " must reach the store itself";
  return failure_of(left);
}

// -- listings -----------------------------------------------------------------

namespace {

bool shows_support_of_versions(const query_values& query, long status) {
  return query.contains("versions") && (status == 200 || status == 501);
}

} // namespace

s3_client::outcome<listing_page> s3_client::list_some(const std::string& prefix,
                                                      const std::string& after,
                                                      std::size_t most) {
  return list_page(
    prefix, {{"list-type", "2"}, {"max-keys", std::to_string(most)}}, after);
}

s3_client::outcome<void> s3_client::list(const std::string& prefix,
                                         const visitor& each) {
  return list_all(prefix, {{"list-type", "2"}}, each);
}

s3_client::outcome<listing_page>
s3_client::list_page(const std::string& prefix, query_values query,
                     const std::string& after) {
  std::string failure;
  for (const auto& x :
       bucket_ ? std::vector{*bucket_}
               : possible_buckets_of(*parse_bucket_url(access_.url))) {
    const auto whole_prefix = query["prefix"] = x.folder + prefix;
    if (!after.empty())
      query["start-after"] = x.folder + after;
    std::optional<listing_page> page;
    // An address that has never given a listing can be the wrong one.
    const auto is_whole = [&](std::string_view body) {
      page = listing_in(body);
      return page || !(bucket_ || is_broken_xml(body));
    };
    const auto got = send(x.url, {"GET", "", {}, {}, query}, {}, is_whole);
    if (shows_support_of_versions(query, got.status))
      lacks_versions_ = got.status == 501;
    if (page) {
      bucket_ = x;
      keep_below(whole_prefix, x.folder, *page);
      return *std::move(page);
    }
    if (failure.empty())
      failure = failure_of(got);
    if (is_transient(got))
      break;
  }
  return failure;
}

s3_client::outcome<void> s3_client::list_all(const std::string& prefix,
                                             const query_values& kind,
                                             const visitor& each) {
  query_values next;
  for (std::size_t i = 0; i < listing_pages_max; ++i) {
    auto query = next;
    query.insert(kind.begin(), kind.end());
    TRY(page, list_page(prefix, std::move(query)));
    for (auto& x : page.objects)
      each(std::move(x));
    if (!page.has_more)
      return {};
    if (page.next.empty() || std::exchange(next, page.next) == page.next)
      break;
  }
  return std::string{"the listing of the bucket does not end"};
}

// -- versions -----------------------------------------------------------------

/// A page can have its markers apart from its versions. So this deletes only
/// after the whole listing.
s3_client::outcome<version_removal>
s3_client::remove_versions(const std::string& prefix,
                           const version_filter& which) {
  hidden_versions found{which};
  auto done = list_all(prefix, {{"versions", ""}},
                       [&found](listed_object x) { found.add(std::move(x)); });
  const auto all = found.take();
  for (auto x = all.begin(); done && x != all.end(); ++x)
    if (const auto got
        = send(access_.url,
               {"DELETE", x->key, {}, {}, {{"versionId", x->version_id}}});
        got.status != 204 && got.status != 200 && got.status != 404)
      done = failure_of(got);
  if (done)
    return all.empty() ? version_removal::none_found : version_removal::done;
  if (was_transient_)
    return done.error();
  return lacks_versions_ && !has_hidden_ ? version_removal::none_found
                                         : version_removal::forbidden;
}

// -- requests -----------------------------------------------------------------

/// It signs each attempt, because a signature expires.
bucket_response s3_client::send(const std::string& url, bucket_request x,
                                bucket_probe probe,
                                const body_check& is_whole) {
  probe.method = x.method;
  x.life = own_request_life;
  if (!access_.session_token.empty())
    x.query["X-Amz-Security-Token"] = access_.session_token;
  s3_retries retries;
  for (auto may_learn = access_.is_region_guessed;;) {
    auto signed_for = access_;
    signed_for.url = url;
    probe.url = url_signer{signed_for, by_.now()}.sign(x);
    auto got = by_.send(probe);
    note(got);
    if (got.status == 200 && is_whole && !is_whole(got.body))
      got = {.body = "its listing is incomplete or not valid XML"};
    was_transient_ = is_transient(got);
    if (may_learn && learn_region(got)) {
      may_learn = false;
      continue;
    }
    const auto pause = retries.pause_after(
      got, by_.now(),
      has_responded_ ? by_.patience
                     : std::min(by_.patience, first_contact_patience));
    if (!pause || !by_.wait(*pause))
      return got;
  }
}

void s3_client::note(const bucket_response& x) {
  has_responded_ = has_responded_ || x.status != 0;
  const auto version = s3_header(x, "-version-id");
  names_versions_ = names_versions_ || (!version.empty() && version != "null");
  has_hidden_ = has_hidden_ || deletion_shown_by(x) == deletion::hidden;
}

/// A store that rejects a region names its own.
bool s3_client::learn_region(const bucket_response& x) {
  if (x.status != 400 && x.status != 403)
    return false;
  auto region = store_error_in(x.body).region;
  if (region.empty())
    region = s3_header(x, "-bucket-region");
  if (region.empty() || region == access_.region)
    return false;
  access_.region = std::move(region);
  return true;
}

std::string s3_client::failure_of(const bucket_response& x) const {
  const auto is_page = x.status == 404 || (x.status >= 200 && x.status < 300);
  if (is_page && store_error_in(x.body).code.empty())
    return "status " + std::to_string(x.status)
           + ", which is not the response of a bucket. " + url_option_
           + " must reach the store itself, and not a proxy that answers for "
             "it";
  return store_failure(x, url_option_);
}

} // namespace jindou::actors::http
