#pragma once

#include "messages/basics/bucket_url.hpp"
#include "messages/options.hpp"

#include <chrono>
#include <map>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// A request that a client will send to the bucket.
struct bucket_request {
  std::string_view method;
  /// It must need no percent-encoding.
  std::string_view key;
  std::chrono::seconds life;
  /// The headers besides Host that the client must send. The names are in lower
  /// case, and the values have no leading, trailing or repeated spaces.
  std::map<std::string, std::string> headers = {};
  /// Further parameters of the query. The values are not encoded.
  std::map<std::string, std::string> query = {};
};

/// A bucket, and an access key for it.
struct bucket_access {
  std::string url;
  std::string region;
  std::string access_key_id;
  std::string secret_access_key;
  /// It belongs to a temporary access key, or is empty.
  std::string session_token = {};
  /// True if the store may correct `region`.
  bool is_region_guessed = false;
};

/// Makes presigned URLs with AWS Signature Version 4. Pure.
class url_signer {
public:
  /// Shape: `access.url` is valid.
  url_signer(const bucket_access& access,
             std::chrono::system_clock::time_point now);

  /// Signs for `files.bucket-url`.
  url_signer(const option_sections::files& files,
             std::chrono::system_clock::time_point now);

  std::string sign(bucket_request x) const;

private:
  bucket_url bucket_;
  /// Such as 20260101T120000Z.
  std::string time_;
  std::string scope_;
  std::string credential_;
  std::string signing_key_;
};

} // namespace jindou::actors::http
