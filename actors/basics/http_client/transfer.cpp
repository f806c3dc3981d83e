#include "actors/basics/http_client/transfer.hpp"

#include "actors/basics/steady_ms.hpp"
#include "messages/limits.hpp"
#include "messages/wire/base64.hpp"

#include <algorithm>
#include <cerrno>
#include <sys/socket.h>
#include <system_error>
#include <utility>

namespace jindou::actors::outbound {

namespace {

std::string basic_line(const std::string& field, const url& of) {
  return field + ": Basic " + wire::base64_encode(as_bytes(of.credentials));
}

/// Makes a new TLS connection verify its server against the certificates that
/// are already in memory. libcurl would parse the CA file again, which blocks
/// all other requests, and would notice a changed file without a reload.
CURLcode use_trust(CURL*, void* context, void* trust) {
  auto* fresh = static_cast<SSL_CTX*>(context);
  auto* store = SSL_CTX_get_cert_store(static_cast<SSL_CTX*>(trust));
  SSL_CTX_set_options(fresh, SSL_OP_NO_RENEGOTIATION);
  // libcurl would write the session keys to the file in SSLKEYLOGFILE.
  SSL_CTX_set_keylog_callback(fresh, nullptr);
  return SSL_CTX_set1_verify_cert_store(fresh, store) == 1
           ? CURLE_OK
           : CURLE_SSL_CACERT_BADFILE;
}

} // namespace

transfer::transfer(const http_request& request, host_memory& host,
                   SSL_CTX* trust, bool on_kept_http2)
    : request_(request),
      host_(host),
      on_kept_http2_(on_kept_http2),
      began_ms_(steady_ms()),
      handle_(curl_easy_init(), curl_easy_cleanup) {
  choose(CURLOPT_NOSIGNAL, 1L);
  // Without this option, a timeout or a shutdown waits for the name server.
  choose(CURLOPT_QUICK_EXIT, 1L);
  // libcurl also divides this time among the addresses of the host.
  auto time_ms = std::max(request.deadline_ms - began_ms_, 1L);
  choose(CURLOPT_TIMEOUT_MS, time_ms);
  if (request.to.grpc)
    choose_grpc(request, time_ms);
  else if (request.multiplexed)
    choose_multiplexing();
  else
    choose(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  choose_message(request);
  choose_route(request);
  if (request.to.tls)
    choose_tls(trust);
  choose_callbacks();
}

transfer::~transfer() {
  if (looking_up_)
    host_.on_lookup_abandoned();
  if (!connected_ && !on_kept_http2_)
    host_.on_unreachable();
}

void transfer::append(header_list& to, const std::string& line) {
  auto* first = curl_slist_append(to.get(), line.c_str());
  usable_ = usable_ && first != nullptr;
  if (!to)
    to.reset(first);
}

void transfer::choose_message(const http_request& request) {
  choose(CURLOPT_USERAGENT, "jindou");
  // An empty value removes a header of libcurl. "Expect: 100-continue" would
  // delay a long body by a round trip, or by a second.
  append(headers_, "Expect:");
  append(headers_, "Accept:");
  for (const auto& line : request.headers)
    append(headers_, line);
  if (!request.to.credentials.empty())
    append(headers_, basic_line("Authorization", request.to));
  choose(CURLOPT_HTTPHEADER, headers_.get());
  if (!request.body)
    return;
  choose(CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body->size()));
  choose(CURLOPT_POSTFIELDS, request.body->data());
}

/// With "prior knowledge", libcurl 7.88 starts HTTP/2 a second time on a kept
/// connection, and the request fails. The other setting uses such a connection
/// as it is. It would speak HTTP/1.1 on a new one, which `on_address` prevents.
void transfer::choose_grpc(const http_request& request, long time_ms) {
  grpc_.emplace(request.body ? request.body->size() : 0);
  choose(CURLOPT_HTTP_VERSION, on_kept_http2_
                                 ? long{CURL_HTTP_VERSION_2TLS}
                                 : long{CURL_HTTP_VERSION_2_PRIOR_KNOWLEDGE});
  // The server gets more time. Its reset would not look like a timeout.
  append(headers_, "grpc-timeout: " + std::to_string(time_ms + 100) + 'm');
  // Without this header, some servers compress their responses.
  append(headers_, "grpc-accept-encoding: identity");
  choose(CURLOPT_HTTPPROXYTUNNEL, 1L);
  if (!request.to.socket_path.empty())
    choose(CURLOPT_UNIX_SOCKET_PATH, request.to.socket_path.c_str());
}

void transfer::choose_multiplexing() {
  constexpr long day_s = 86'400;
  choose(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_2TLS});
  choose(CURLOPT_PIPEWAIT, 1L);
  // By default, libcurl replaces a connection that was idle for two minutes.
  choose(CURLOPT_MAXAGE_CONN, day_s);
  choose(CURLOPT_TCP_KEEPALIVE, 1L);
}

void transfer::choose_route(const http_request& request) {
  const auto& to = request.to;
  const auto& proxy = request.proxy;
  auto origin = to.grpc ? "http://" + to.authority() : to.origin();
  choose(CURLOPT_URL, (origin + to.target).c_str());
  choose(CURLOPT_PROTOCOLS_STR, "http,https");
  choose(CURLOPT_PATH_AS_IS, 1L);
  // A container that restarts often gets another address.
  choose(CURLOPT_DNS_CACHE_TIMEOUT, 1L);
  // Even empty values take precedence over http_proxy and no_proxy.
  choose(CURLOPT_PROXY, proxy ? proxy->origin().c_str() : "");
  choose(CURLOPT_NOPROXY, "");
  if (proxy && !proxy->credentials.empty())
    append(proxy_headers_, basic_line("Proxy-Authorization", *proxy));
  choose(CURLOPT_PROXYHEADER, proxy_headers_.get());
}

void transfer::choose_tls(SSL_CTX* trust) {
  constexpr const char* none = nullptr;
  usable_ = usable_ && trust != nullptr;
  choose(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
  // A resumed session would not be verified against reloaded certificates.
  choose(CURLOPT_SSL_SESSIONID_CACHE, 0L);
  choose(CURLOPT_CAINFO, none);
  choose(CURLOPT_CAPATH, none);
  choose(CURLOPT_SSL_CTX_FUNCTION, use_trust);
  choose(CURLOPT_SSL_CTX_DATA, trust);
}

void transfer::choose_callbacks() {
  choose(CURLOPT_RESOLVER_START_FUNCTION, on_lookup);
  choose(CURLOPT_OPENSOCKETFUNCTION, on_address);
  choose(CURLOPT_PREREQFUNCTION, on_connected);
  choose(CURLOPT_HEADERFUNCTION, on_header);
  choose(CURLOPT_WRITEFUNCTION, on_body);
  for (auto option :
       {CURLOPT_RESOLVER_START_DATA, CURLOPT_OPENSOCKETDATA, CURLOPT_PREREQDATA,
        CURLOPT_HEADERDATA, CURLOPT_WRITEDATA})
    choose(option, this);
}

void transfer::end_lookup() {
  if (std::exchange(looking_up_, false))
    host_.on_lookup_finished();
}

int transfer::on_lookup(void*, void*, void* of) {
  auto& self = *static_cast<transfer*>(of);
  self.looking_up_ = self.host_.admit_lookup(steady_ms());
  return self.looking_up_ ? 0 : 1;
}

curl_socket_t transfer::on_address(void* of, curlsocktype, curl_sockaddr* to) {
  auto& self = *static_cast<transfer*>(of);
  self.end_lookup();
  // libcurl also connects again if the server has closed a reused connection.
  self.connected_ = false;
  if (self.on_kept_http2_)
    return CURL_SOCKET_BAD;
  if (const auto& allows = self.request_.may_connect;
      allows && !allows(to->addr)) {
    self.refused_ = true;
    return CURL_SOCKET_BAD;
  }
  const std::string address{reinterpret_cast<const char*>(&to->addr),
                            to->addrlen};
  if (auto failed = std::exchange(self.tried_[to->family], address);
      !failed.empty())
    self.host_.avoid(failed);
  if (!self.host_.avoids(address))
    return socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
  self.skipped_ = true;
  return CURL_SOCKET_BAD;
}

int transfer::on_connected(void* of, char*, char*, int, int) {
  auto& self = *static_cast<transfer*>(of);
  self.connected_ = true;
  self.connected_ms_ = steady_ms();
  return CURL_PREREQFUNC_OK;
}

std::size_t transfer::on_header(char* line, std::size_t, std::size_t size,
                                void* of) {
  auto& self = *static_cast<transfer*>(of);
  const std::string_view text{line, size};
  if (self.grpc_ && self.connected_)
    self.grpc_->add_header(text);
  self.header_bytes_ += size;
  if (self.header_bytes_ > limits::http_header_bytes_max)
    return 0;
  // The responses of a proxy to CONNECT and 1xx responses also end like this.
  if (text == "\r\n" || text == "\n")
    self.has_final_header_
      = self.number_of(CURLINFO_RESPONSE_CODE) >= 200 && self.connected_;
  return size;
}

std::size_t transfer::on_body(char* part, std::size_t, std::size_t size,
                              void* of) {
  auto& self = *static_cast<transfer*>(of);
  if (self.body_.size() + size > self.request_.response_bytes_max)
    return 0;
  self.body_.append(part, size);
  return size;
}

long transfer::number_of(CURLINFO which) const {
  long res = 0;
  curl_easy_getinfo(handle_.get(), which, &res);
  return res;
}

response transfer::finish(CURLcode code) {
  if (code == CURLE_OPERATION_TIMEDOUT)
    return {.failure = "no answer in time", .timed_out = true};
  end_lookup();
  if (refused_ && tried_.empty())
    return {.failure = "the host has only private addresses",
            .address_refused = true};
  if (grpc_)
    return finish_grpc(*grpc_, code);
  if (!has_final_header_)
    return {.failure = failure_of(code),
            .is_unreachable = code == CURLE_COULDNT_RESOLVE_HOST
                              || code == CURLE_COULDNT_RESOLVE_PROXY
                              || code == CURLE_COULDNT_CONNECT};
  response res{static_cast<unsigned>(number_of(CURLINFO_RESPONSE_CODE))};
  if (code == CURLE_OK)
    res.body = std::move(body_);
  // After the headers, only `on_body` ends a transfer with this code.
  res.body_too_long = code == CURLE_WRITE_ERROR;
  curl_off_t wait_s = 0;
  curl_easy_getinfo(handle_.get(), CURLINFO_RETRY_AFTER, &wait_s);
  res.retry_after_s = wait_s;
  if (request_.multiplexed)
    res.stream_wait_ms = connected_ms_ - began_ms_;
  char* location = nullptr;
  curl_easy_getinfo(handle_.get(), CURLINFO_REDIRECT_URL, &location);
  if (location != nullptr)
    res.location = location;
  return res;
}

response transfer::finish_grpc(const grpc_response& x, CURLcode code) const {
  auto status = has_final_header_ ? number_of(CURLINFO_RESPONSE_CODE) : 0;
  if (auto res = x.result(static_cast<unsigned>(status), body_))
    return *std::move(res);
  // If RST_STREAM arrives together with the headers during the upload, libcurl
  // 7.88 discards all headers but this one.
  curl_header* ignored = nullptr;
  auto found
    = curl_easy_header(handle_.get(), ":status", 0, CURLH_PSEUDO, 0, &ignored);
  if (found == CURLHE_OK && !has_final_header_)
    return x.result_of_early_end();
  if (!connected_)
    return {.failure = failure_of(code)};
  if (has_final_header_)
    return {.failure = "the response ended without a gRPC status"};
  return {.failure = "the server closed the connection, or is no gRPC server "
                     "without TLS. For an HTTP server, use webhook.http-addr"};
}

/// The detailed error texts of libcurl are not used, because they can quote the
/// URL or the server.
std::string transfer::failure_of(CURLcode code) const {
  if (auto status = number_of(CURLINFO_HTTP_CONNECTCODE); status >= 300)
    return "the proxy opens no tunnel: status " + std::to_string(status);
  auto error = static_cast<int>(number_of(CURLINFO_OS_ERRNO));
  auto verified = number_of(CURLINFO_SSL_VERIFYRESULT);
  switch (code) {
  case CURLE_COULDNT_RESOLVE_HOST:
  case CURLE_COULDNT_RESOLVE_PROXY:
    return "no connection: the host name cannot be resolved";
  case CURLE_COULDNT_CONNECT:
    return "no connection: "
           + std::generic_category().message(error != 0 ? error : ENOTCONN);
  case CURLE_PEER_FAILED_VERIFICATION:
    // OpenSSL checks the chain, and libcurl then checks the name.
    return verified > X509_V_ERR_UNSPECIFIED
             ? std::string{"TLS: "} + X509_verify_cert_error_string(verified)
             : "TLS: hostname mismatch";
  case CURLE_SSL_CONNECT_ERROR:
    return "TLS: no handshake";
  case CURLE_GOT_NOTHING:
  case CURLE_SEND_ERROR:
  case CURLE_RECV_ERROR:
    return "closed without an answer";
  case CURLE_OK:
  case CURLE_UNSUPPORTED_PROTOCOL:
  case CURLE_WEIRD_SERVER_REPLY:
  case CURLE_WRITE_ERROR:
    return "the answer is not HTTP";
  default:
    return curl_easy_strerror(code);
  }
}

response fetch(const http_request& request) {
  host_memory host;
  transfer x{request, host, nullptr};
  return x.finish(curl_easy_perform(x.handle()));
}

} // namespace jindou::actors::outbound
