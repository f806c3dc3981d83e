#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// A request of the node to the bucket, and what the response means. Pure.
namespace jindou::actors::http {

using header_list = std::vector<std::pair<std::string, std::string>>;

struct bucket_probe {
  std::string method = {};
  std::string url = {};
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

/// Says what has failed, and what to check. `url_option` is the name of the
/// option with the address of the request, in the section `files` or `backup`.
std::string store_failure(const bucket_response& x,
                          std::string_view url_option = "files.bucket-url");

} // namespace jindou::actors::http
