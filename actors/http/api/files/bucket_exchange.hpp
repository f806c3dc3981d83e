#pragma once

#include "actors/http/api/files/file_addresses.hpp"
#include "messages/basics/bucket_url.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

/// A request of the node to the bucket, and what the response means. Pure.
namespace jindou::actors::http {

struct bucket_probe {
  std::string method;
  std::string url;
  header_list headers = {};
  std::string body = {};
};

struct bucket_response {
  /// It is 0 if there was no response. `body` then says why.
  long status = 0;
  /// The names are in lower case.
  std::map<std::string, std::string> headers = {};
  std::string body = {};
};

using send_probe_fun = std::function<bucket_response(const bucket_probe&)>;

/// Returns the code of an S3 error, such as `NoSuchKey`, or "". The rest of an
/// error can repeat the signature, so it is never shown.
std::string store_code_in(std::string_view body);

bool says_no_such_key(const bucket_response& x);

bool is_bucket_listing(const bucket_response& x);

/// A listing is a request to the bucket itself, so it needs these two parts of
/// an address.
struct bucket_and_folder {
  std::string url;
  /// It is empty, or ends with a slash.
  std::string folder;
};

/// The URL does not say whether the bucket's name is in its path or its host.
std::vector<bucket_and_folder> possible_buckets_of(const bucket_url& x);

/// Says what has failed, and what to check. `url_option` is the name of the
/// option with the address of the request, in the section `files` or `backup`.
std::string store_failure(const bucket_response& x,
                          std::string_view url_option = "files.bucket-url");

} // namespace jindou::actors::http
