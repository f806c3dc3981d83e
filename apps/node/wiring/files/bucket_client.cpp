#include "apps/node/wiring/files/bucket_client.hpp"

#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <curl/curl.h>

namespace jindou::app {

namespace {

using actors::http::bucket_response;

constexpr int cancel_check_interval_ms = 100;

struct probe_body {
  std::string& text;
  std::size_t bytes_max;
};

std::size_t keep_probe_body(char* bytes, std::size_t, std::size_t size,
                            void* to) {
  auto& body = *static_cast<probe_body*>(to);
  body.text.append(bytes, std::min(size, body.bytes_max - body.text.size()));
  return size;
}

CURLcode await_transfer(CURLM* pool, CURL* handle, const request_limits& x) {
  auto res = CURLE_ABORTED_BY_CALLBACK;
  auto running = 0;
  curl_multi_add_handle(pool, handle);
  while (curl_multi_perform(pool, &running) == CURLM_OK && running != 0
         && !(x.is_cancelled && x.is_cancelled()))
    curl_multi_poll(pool, nullptr, 0, cancel_check_interval_ms, nullptr);
  if (const auto* end = curl_multi_info_read(pool, &running))
    res = end->data.result;
  curl_multi_remove_handle(pool, handle);
  return res;
}

bucket_response perform_probe(CURLM* pool, CURL* handle,
                              const request_limits& limits) {
  bucket_response res;
  probe_body body{res.body, limits.body_bytes};
  std::array<char, CURL_ERROR_SIZE> why{};
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, why.data());
  curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, keep_probe_body);
  curl_easy_setopt(handle, CURLOPT_WRITEDATA, &body);
  const auto code = await_transfer(pool, handle, limits);
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, nullptr);
  if (code == CURLE_ABORTED_BY_CALLBACK)
    return {.body = "the request was cancelled"};
  if (code != CURLE_OK)
    return {.body = why[0] == 0 ? curl_easy_strerror(code) : why.data()};
  curl_easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &res.status);
  curl_header* x = nullptr;
  while ((x = curl_easy_nextheader(handle, CURLH_HEADER, -1, x)) != nullptr) {
    // A browser also joins the values of a repeated header.
    auto& value = res.headers[lower_case(x->name)];
    value.append(value.empty() ? "" : ", ").append(x->value);
  }
  return res;
}

void apply_request_limits(CURL* handle, const request_limits& x) {
  const auto silence = static_cast<long>(x.silence.count());
  curl_easy_setopt(handle, CURLOPT_TIMEOUT, static_cast<long>(x.time.count()));
  curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT, silence);
  curl_easy_setopt(handle, CURLOPT_LOW_SPEED_TIME, silence);
  curl_easy_setopt(handle, CURLOPT_LOW_SPEED_LIMIT, silence == 0 ? 0L : 1L);
  // A cancelled request must not wait for a name server.
  curl_easy_setopt(handle, CURLOPT_QUICK_EXIT, x.is_cancelled ? 1L : 0L);
}

} // namespace

bucket_connection::bucket_connection()
    : pool_(nullptr, [](void* x) { curl_multi_cleanup(x); }),
      handle_(curl_easy_init(), curl_easy_cleanup) {
  pool_.reset(curl_multi_init()); // The first handle has initialized libcurl.
}

bucket_response bucket_connection::send(const actors::http::bucket_probe& x,
                                        const request_limits& limits) {
  const std::unique_ptr<curl_slist, void (*)(curl_slist*)> lines{
    curl_slist_append(nullptr, "Expect:"), curl_slist_free_all};
  auto* handle = handle_.get();
  if (handle == nullptr || !pool_ || !lines)
    return {.body = "libcurl cannot start"};
  for (const auto& [name, value] : x.headers)
    curl_slist_append(lines.get(), (name + ": ").append(value).c_str());
  curl_easy_setopt(handle, CURLOPT_URL, x.url.c_str());
  curl_easy_setopt(handle, CURLOPT_CUSTOMREQUEST, x.method.c_str());
  curl_easy_setopt(handle, CURLOPT_HTTPHEADER, lines.get());
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  apply_request_limits(handle, limits);
  if (!x.body.empty()) {
    curl_easy_setopt(handle, CURLOPT_POSTFIELDSIZE_LARGE,
                     static_cast<curl_off_t>(x.body.size()));
    curl_easy_setopt(handle, CURLOPT_POSTFIELDS, x.body.data());
  }
  // The other TLS clients of the node also follow this variable of OpenSSL.
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  if (const auto* trusted = std::getenv("SSL_CERT_FILE"))
    curl_easy_setopt(handle, CURLOPT_CAINFO, trusted);
  auto res = perform_probe(pool_.get(), handle, limits);
  // This drops the pointers to the request.
  curl_easy_reset(handle);
  return res;
}

bucket_response send_to_bucket(const actors::http::bucket_probe& x,
                               std::chrono::seconds timeout) {
  thread_local bucket_connection connection;
  return connection.send(x, {timeout});
}

} // namespace jindou::app
