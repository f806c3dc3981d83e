#pragma once

#include "actors/basics/net/loop_gate.hpp"
#include "actors/http/server/http_answer.hpp"
#include "messages/raft/write_deadline.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

struct browser_request;

/// The port on which a request arrived.
enum class http_port : unsigned char { api, monitor, client };

/// The headers and the address of a request that only the client API needs. A
/// missing header is empty.
struct client_headers {
  std::string_view authorization = {};
  /// The headers `X-Uid` and `X-Device-Flag`.
  std::string_view uid = {};
  std::string_view device_flag = {};
  /// The IP address of the client. See `http_shared::client_of`.
  std::string address = {};
  /// The size of the body. For chunks that are not all read, it is the limit.
  std::uint64_t body_bytes = 0;
  std::string_view host = {};
  /// True if the client has used TLS, with the node or with a proxy.
  bool is_https = false;
};

/// One HTTP request. Its string views stay valid until the response is ready.
struct http_request {
  http_port port = http_port::api;
  /// The HTTP method. HEAD is passed as GET, and the server removes the body
  /// from the response.
  std::string_view method;
  std::string_view path;
  /// The query string, still URL-encoded and without the question mark.
  std::string_view query;
  /// The value of the `token` header.
  std::string_view token;
  std::string_view body;
  /// Lets other threads post tasks to the HTTP thread.
  std::shared_ptr<loop_gate> gate;
  /// The value of the `User-Agent` header.
  std::string_view user_agent = {};
  /// The client API has it only for the method GET.
  std::shared_ptr<const browser_request> browser = {};
  /// On the API port, only a call without the manager token has the address.
  client_headers client = {};
  /// The value of the `Accept` header.
  std::string_view accept = {};
  /// Counts from the arrival of the request at this machine.
  write_deadline writes_until = no_write_deadline;
};

/// The decision on how to handle a request, made from its headers before the
/// body is read.
struct admission {
  /// Produces the response after the body has been read. If it is empty, the
  /// body is not read and `answer` is sent instead.
  std::function<waiting<http_answer>(const http_request&)> handler = {};
  http_answer answer = {};
  /// True if the endpoint needs no token. The server then accepts only a small
  /// body.
  bool open = false;
  /// True for the web console. Browsers keep several idle connections each, so
  /// the server keeps only some of them open.
  bool from_browser = false;
  /// If set, it runs before the body is read. If it returns a response, the
  /// server sends that one and does not read the body.
  std::function<waiting<std::optional<http_answer>>(const http_request&)>
    before_body = {};
};

/// The interface through which the HTTP server calls the API. Each thread of a
/// listener has its own.
class http_service {
public:
  virtual ~http_service() = default;

  /// Decides how to handle a request whose body has not been read yet.
  virtual admission admit(const http_request& head) = 0;

  /// True if `path` is that of a call or a file. Only the public port asks.
  virtual bool has_path(std::string_view /*path*/) const {
    return false;
  }
};

} // namespace jindou::actors::http
