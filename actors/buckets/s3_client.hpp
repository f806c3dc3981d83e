#pragma once

#include "actors/buckets/bucket_exchange.hpp"
#include "actors/buckets/bucket_xml.hpp"
#include "actors/buckets/url_signer.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The network and the clock of an `s3_client`.
struct s3_transport {
  send_probe_fun send;
  std::function<std::chrono::system_clock::time_point()> now;
  /// A request is repeated for this long after its first failure.
  std::chrono::milliseconds patience{0};
  /// Waits before a repetition. Returns false if the caller has given up.
  std::function<bool(std::chrono::milliseconds)> wait = {};
};

enum class deletion : std::uint8_t {
  complete,
  /// The store has added a delete marker, and can keep the bytes.
  hidden,
};

/// A listing is a request to the bucket itself, so it needs these two parts of
/// an address.
struct bucket_and_folder {
  std::string url;
  /// It is empty, or ends with a slash.
  std::string folder;
};

/// What `s3_client::remove_versions` has done.
enum class version_removal : std::uint8_t { none_found, done, forbidden };

/// Makes the node's own requests to a bucket: for the users' files, and for the
/// off-site copy. Pure. Only one thread at a time may use it.
/// Shape: a key needs no percent-encoding.
/// Errors: the cause in words, without a secret or a signed address.
class s3_client {
public:
  template <class T>
  using outcome = result<T, std::string>;
  using visitor = std::function<void(listed_object)>;
  /// Gets the delete marker that hides an object.
  using version_filter = std::function<bool(const listed_object&)>;

  /// `url_option` is the name of the option with `access.url`.
  /// Shape: `access.url` is valid.
  s3_client(bucket_access access, std::string url_option, s3_transport by);

  /// Uses `files.delete-url`, or else `files.bucket-url`. It repeats nothing.
  s3_client(const option_sections::files& files, std::int64_t now_ms,
            send_probe_fun send);

  outcome<void> put(std::string_view key, std::string body);

  /// Returns nothing if the bucket lacks the object.
  outcome<std::optional<std::string>> get(const std::string& key);

  /// Unlike the response to HEAD, this one has an error code.
  bucket_response get_first_byte(std::string_view key);

  /// An object that does not exist counts as removed. With `verifies`, a second
  /// request makes sure that it is gone.
  outcome<deletion> remove(std::string_view key, bool verifies = false);

  /// Returns the first objects whose keys begin with `prefix` and sort after
  /// `after`.
  outcome<listing_page> list_some(const std::string& prefix,
                                  const std::string& after, std::size_t most);

  /// Visits all objects whose keys begin with `prefix`.
  outcome<void> list(const std::string& prefix, const visitor& each);

  /// Deletes all versions of the hidden objects whose keys begin with `prefix`,
  /// if `which` accepts them. It never touches an object that can be read.
  outcome<version_removal> remove_versions(const std::string& prefix,
                                           const version_filter& which);

  /// True if a response has shown that the bucket keeps versions.
  bool is_versioned() const {
    return has_hidden_ || (names_versions_ && !lacks_versions_);
  }

  std::string failure_of(const bucket_response& x) const;

private:
  /// Returns false for the body of a success that was damaged on its way.
  using body_check = std::function<bool(std::string_view)>;

  bucket_response send(const std::string& url, bucket_request x,
                       bucket_probe probe = {},
                       const body_check& is_whole = {});
  void note(const bucket_response& x);
  bool learn_region(const bucket_response& x);
  outcome<listing_page> list_page(const std::string& prefix, query_values query,
                                  const std::string& after = {});
  outcome<void> list_all(const std::string& prefix, const query_values& kind,
                         const visitor& each);

  bucket_access access_;
  std::string url_option_;
  s3_transport by_;
  /// The first listing finds out whether the bucket's name is in the host.
  std::optional<bucket_and_folder> bucket_;
  /// True if the last request can succeed later.
  bool was_transient_ = false;
  bool has_responded_ = false;
  /// True if a response has shown a delete marker.
  bool has_hidden_ = false;
  /// Cloudflare R2 names a version for each upload, but keeps none. It does not
  /// implement their listing.
  bool names_versions_ = false;
  bool lacks_versions_ = false;
};

/// True if the response to `get_first_byte` says that the object is missing.
/// AWS denies that read to a key that may not list objects.
bool says_file_is_missing(const bucket_response& x);

} // namespace jindou::actors::http
