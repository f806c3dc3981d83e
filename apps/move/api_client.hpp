#pragma once

#include "apps/move/json_values.hpp"
#include "apps/move/report.hpp"
#include "messages/basics/result.hpp"

#include <chrono>
#include <memory>
#include <string>

struct curl_slist;

namespace jindou::moving {

/// The reason why an HTTP request failed.
struct refusal {
  std::string text;
  /// True if the request or the response exceeded a size limit.
  bool too_large = false;
  /// True for status 404.
  bool no_such_route = false;
};

using answer = result<json, refusal>;

/// The URL and the manager token of the HTTP API of v2 or of jindou.
struct api_access {
  std::string url;
  std::string token;
};

using curl_handle = std::unique_ptr<void, void (*)(void*)>;

/// Returns a handle of libcurl with the settings that all requests share.
curl_handle new_curl_handle();

/// A blocking HTTP client that reuses its connections. Every request of an
/// import is safe to retry, so the client retries for up to `patience` while
/// the server is unreachable or busy. It stops the run when that time is over,
/// or when the server rejects the token.
class api_client {
public:
  api_client(const api_access& to, std::chrono::seconds patience, report& log);

  /// Sends a GET request. If `node` is not empty, the request goes to that URL,
  /// which belongs to another node of the same cluster.
  answer get(const std::string& path, const std::string& node = {});
  answer post(const std::string& path, const json& body,
              const std::string& node = {});
  answer post_text(const std::string& path, const std::string& text,
                   const std::string& node = {});

private:
  /// A raw HTTP response.
  /// Shape: if no response arrived, `status` is 0 and `body` is the error text.
  struct response {
    long status = 0;
    std::string body;
    bool too_large = false;
  };

  answer call(const std::string& node, const std::string& path);
  response exchange();

  std::string url_;
  std::chrono::seconds patience_;
  report& log_;
  std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers_;
  curl_handle curl_;
};

/// Returns `x` if it is an array or null (Go writes an empty list as null).
/// Returns an error for any other JSON, so that the caller does not mistake it
/// for an empty list.
answer as_list(answer x);

} // namespace jindou::moving
