#pragma once

#include "actors/basics/http_client/grpc_call.hpp"
#include "actors/basics/http_client/host_memory.hpp"
#include "actors/basics/http_client/http_request.hpp"
#include "actors/basics/net/tls_context.hpp"

#include <curl/curl.h>
#include <map>
#include <memory>

namespace jindou::actors::outbound {

/// A libcurl handle that is set up for one request, and collects its response.
/// All libcurl options of the node are set here. The handle follows no
/// redirect, and reads neither proxy variables nor `.netrc`.
class transfer {
public:
  /// HTTPS requires `trust`, which holds the CA certificates. The arguments
  /// must outlive the transfer. A gRPC request with `on_kept_http2` can use
  /// only the connection of an earlier one, and fails if that is closed.
  transfer(const http_request& request, host_memory& host, SSL_CTX* trust,
           bool on_kept_http2 = false);
  transfer(const transfer&) = delete;
  ~transfer();

  /// Returns the handle, or null if it could not be set up.
  CURL* handle() const {
    return usable_ ? handle_.get() : nullptr;
  }

  /// Returns the response. Call it once, with the result that libcurl reports.
  response finish(CURLcode code);

  /// True once a connection is ready for the request.
  bool connected() const {
    return connected_;
  }

  /// True if no connection was made, but an avoided address was not tried.
  bool has_untried_address() const {
    return skipped_ && !connected_;
  }

private:
  using header_list = std::unique_ptr<curl_slist, void (*)(curl_slist*)>;

  template <class Value>
  void choose(CURLoption option, Value x) {
    usable_ = usable_ && curl_easy_setopt(handle_.get(), option, x) == CURLE_OK;
  }

  void append(header_list& to, const std::string& line);
  void choose_message(const http_request& request);
  void choose_grpc(const http_request& request, long time_ms);
  void choose_multiplexing();
  void choose_route(const http_request& request);
  void choose_tls(SSL_CTX* trust);
  void choose_callbacks();
  long number_of(CURLINFO which) const;
  response finish_grpc(const grpc_response& x, CURLcode code) const;
  std::string failure_of(CURLcode code) const;
  void end_lookup();

  static int on_lookup(void*, void*, void* of);
  static curl_socket_t on_address(void* of, curlsocktype, curl_sockaddr* to);
  static int on_connected(void* of, char*, char*, int, int);
  static std::size_t on_header(char* line, std::size_t, std::size_t size,
                               void* of);
  static std::size_t on_body(char* part, std::size_t, std::size_t size,
                             void* of);

  const http_request& request_;
  host_memory& host_;
  /// The latest address of each address family. libcurl tries the families
  /// concurrently, and the addresses of one family in turn.
  std::map<int, std::string> tried_;
  std::string body_;
  /// It has a value if this is a gRPC request.
  std::optional<grpc_response> grpc_;
  std::size_t header_bytes_ = 0;
  bool on_kept_http2_;
  bool usable_ = true;
  std::int64_t began_ms_;
  std::int64_t connected_ms_ = 0;
  bool looking_up_ = false;
  bool skipped_ = false;
  bool refused_ = false;
  bool connected_ = false;
  bool has_final_header_ = false;
  header_list headers_{nullptr, curl_slist_free_all};
  header_list proxy_headers_{nullptr, curl_slist_free_all};
  std::unique_ptr<CURL, void (*)(CURL*)> handle_;
};

/// Sends a plain HTTP request and blocks until it has ended. It is meant for
/// commands of the command line.
response fetch(const http_request& request);

} // namespace jindou::actors::outbound
