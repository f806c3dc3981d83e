// The object store in an S3-compatible bucket.

#include "actors/http/api/files/bucket_exchange.hpp"
#include "apps/node/files/bucket_client.hpp"
#include "apps/node/offsite/stores/object_store.hpp"

#include <charconv>
#include <chrono>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::app::offsite {

namespace {

using actors::http::bucket_and_folder;
using actors::http::bucket_response;
using query_values = std::map<std::string, std::string>;

/// The request is sent at once, but the clock of the store can differ.
constexpr std::chrono::seconds offsite_signature_life{900};

/// An object of 16 MiB may take an hour, as long as bytes move.
constexpr std::chrono::seconds offsite_request_time_max{3'600};
constexpr std::chrono::seconds offsite_silence_max{20};

/// A page has 1,000 objects at most stores.
constexpr std::size_t listing_pages_max = 200'000;

/// Returns the text of the next element `tag`, and moves `xml` past it.
std::optional<std::string_view> take_element(std::string_view& xml,
                                             const std::string& tag) {
  const auto begin = xml.find('<' + tag + '>');
  const auto end = xml.find("</" + tag + '>', begin);
  if (end == std::string_view::npos)
    return std::nullopt;
  const auto res = xml.substr(0, end).substr(begin + tag.size() + 2);
  xml.remove_prefix(end);
  return res;
}

std::string_view element_in(std::string_view xml, const std::string& tag) {
  return take_element(xml, tag).value_or("");
}

void visit_page(std::string_view xml, const std::string& root,
                const std::string& folder, const object_store::visitor& each) {
  const auto prefix = root + folder;
  while (const auto one = take_element(xml, "Contents")) {
    const auto key = element_in(*one, "Key");
    const auto size = element_in(*one, "Size");
    std::uint64_t bytes = 0;
    std::from_chars(size.begin(), size.end(), bytes);
    // The objects can be deleted, so the store's own filter is not trusted.
    if (key.starts_with(prefix))
      each(key.substr(root.size()), bytes);
  }
}

error bucket_failure(const bucket_response& x) {
  if (x.status != 0 && x.status < 500
      && actors::http::store_code_in(x.body).empty())
    return failure(fault::io, "status " + std::to_string(x.status)
                                + ", which is not the response of a bucket. "
                                  "Check backup.url");
  return failure(fault::io, actors::http::store_failure(x, "backup.url"));
}

class bucket_objects final : public object_store {
public:
  bucket_objects(actors::http::bucket_access access, std::string session_token,
                 cancel_check is_cancelled)
      : access_(std::move(access)),
        session_token_(std::move(session_token)),
        limits_{offsite_request_time_max, offsite_silence_max, object_bytes_max,
                std::move(is_cancelled)} {
    // nop
  }

  result<void> put(const std::string& name, std::string body) override {
    const auto got
      = connection_.send({"PUT",
                          signed_url(access_.url, "PUT", name),
                          {{"Content-Type", "application/octet-stream"}},
                          std::move(body)},
                         limits_);
    return got.status == 200 ? result<void>{} : bucket_failure(got);
  }

  result<std::string> get(const std::string& name) override {
    auto got = send("GET", name);
    if (actors::http::says_no_such_key(got))
      return failure(fault::not_found, "the object " + name + " is missing");
    if (got.status != 200)
      return bucket_failure(got);
    return std::move(got.body);
  }

  result<void> list(const std::string& folder, const visitor& each) override {
    std::string token;
    for (std::size_t i = 0; i < listing_pages_max; ++i) {
      const auto page = page_after(folder, token);
      if (!page)
        return page.error();
      visit_page(*page, bucket_->folder, folder, each);
      if (element_in(*page, "IsTruncated") != "true")
        return {};
      const auto next = element_in(*page, "NextContinuationToken");
      if (next.empty() || next == token)
        break;
      token = next;
    }
    return failure(fault::io, "the listing of the bucket does not end");
  }

  result<void> remove(const std::string& name) override {
    const auto got = send("DELETE", name);
    if (got.status == 204 || got.status == 200
        || actors::http::says_no_such_key(got))
      return {};
    return bucket_failure(got);
  }

private:
  std::string signed_url(const std::string& url, std::string_view method,
                         std::string_view name, query_values query = {}) const {
    auto access = access_;
    access.url = url;
    if (!session_token_.empty())
      query["X-Amz-Security-Token"] = session_token_;
    return actors::http::url_signer{access, std::chrono::system_clock::now()}
      .sign({method, name, offsite_signature_life, {}, std::move(query)});
  }

  bucket_response send(const std::string& method, const std::string& name) {
    return connection_.send({method, signed_url(access_.url, method, name)},
                            limits_);
  }

  /// The first listing finds out whether the bucket's name is in the host.
  result<std::string> page_after(const std::string& folder,
                                 const std::string& token) {
    std::optional<error> first;
    for (const auto& x : bucket_ ? std::vector{*bucket_}
                                 : actors::http::possible_buckets_of(
                                     *parse_bucket_url(access_.url))) {
      query_values query{{"list-type", "2"}, {"prefix", x.folder + folder}};
      if (!token.empty())
        query["continuation-token"] = token;
      auto got = connection_.send(
        {"GET", signed_url(x.url, "GET", "", std::move(query))}, limits_);
      if (actors::http::is_bucket_listing(got)) {
        bucket_ = x;
        return std::move(got.body);
      }
      if (!first)
        first = bucket_failure(got);
      if (got.status == 0 || got.status >= 500)
        break;
    }
    return *first;
  }

  actors::http::bucket_access access_;
  std::string session_token_;
  request_limits limits_;
  bucket_connection connection_;
  std::optional<bucket_and_folder> bucket_;
};

} // namespace

std::unique_ptr<object_store> bucket_store(actors::http::bucket_access access,
                                           std::string session_token,
                                           cancel_check is_cancelled) {
  return std::make_unique<bucket_objects>(
    std::move(access), std::move(session_token), std::move(is_cancelled));
}

} // namespace jindou::app::offsite
