#pragma once

#include <boost/asio/awaitable.hpp>

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::actors::http {

class loop_gate;

/// Which of the two ports a request came in by.
enum class http_port : unsigned char { api, monitor };

/// One request; its texts are good until it is answered.
struct http_request {
  http_port port = http_port::api;
  /// HEAD comes as GET: the answer is the same, and loses its body on its way.
  std::string_view method;
  std::string_view path;
  /// As on the wire, without the question mark.
  std::string_view query;
  /// What the header `token` says.
  std::string_view token;
  std::string_view body;
  /// The way back to the HTTP thread.
  std::shared_ptr<loop_gate> gate;
};

/// What a caller gets back.
struct http_answer {
  unsigned status = 200;
  std::string body;
  std::string_view content_type = "application/json; charset=utf-8";
};

/// What runs on the HTTP thread and may wait, never block.
template <class T>
using waiting = boost::asio::awaitable<T>;

/// What becomes of a request, as far as its header tells.
struct admission {
  /// Answers when the body is read. Without one, no body is and `answer`
  /// stands.
  std::function<waiting<http_answer>(const http_request&)> handler = {};
  http_answer answer = {};
  /// Anybody may call it, so no large body is read.
  bool open = false;
};

/// All that a server knows of what it serves. Lives on the HTTP thread.
class http_service {
public:
  virtual ~http_service() = default;

  /// Looks at a request that has no body yet.
  virtual admission admit(const http_request& head) = 0;
};

} // namespace jindou::actors::http
