#include "apps/node/files/bucket_client.hpp"

#include "messages/basics/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <curl/curl.h>
#include <memory>

namespace jindou::app {

namespace {

using actors::http::bucket_response;

/// The longest response is a page of a listing.
constexpr std::size_t probe_response_bytes_max = 1'048'576;

std::size_t keep_probe_body(char* bytes, std::size_t, std::size_t size,
                            void* to) {
  auto& body = *static_cast<std::string*>(to);
  body.append(bytes, std::min(size, probe_response_bytes_max - body.size()));
  return size;
}

bucket_response perform_probe(CURL* handle) {
  bucket_response res;
  std::array<char, CURL_ERROR_SIZE> why{};
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, why.data());
  curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, keep_probe_body);
  curl_easy_setopt(handle, CURLOPT_WRITEDATA, &res.body);
  const auto code = curl_easy_perform(handle);
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, nullptr);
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

} // namespace

bucket_response send_to_bucket(const actors::http::bucket_probe& x,
                               std::chrono::seconds timeout) {
  thread_local const std::unique_ptr<CURL, void (*)(CURL*)> owner{
    curl_easy_init(), curl_easy_cleanup};
  const std::unique_ptr<curl_slist, void (*)(curl_slist*)> lines{
    curl_slist_append(nullptr, "Expect:"), curl_slist_free_all};
  auto* handle = owner.get();
  if (handle == nullptr || !lines)
    return {.body = "libcurl cannot start"};
  for (const auto& [name, value] : x.headers)
    curl_slist_append(lines.get(), (name + ": ").append(value).c_str());
  curl_easy_setopt(handle, CURLOPT_URL, x.url.c_str());
  curl_easy_setopt(handle, CURLOPT_CUSTOMREQUEST, x.method.c_str());
  curl_easy_setopt(handle, CURLOPT_HTTPHEADER, lines.get());
  curl_easy_setopt(handle, CURLOPT_TIMEOUT, static_cast<long>(timeout.count()));
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  if (!x.body.empty())
    curl_easy_setopt(handle, CURLOPT_POSTFIELDS, x.body.c_str());
  // The other TLS clients of the node also follow this variable of OpenSSL.
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  if (const auto* trusted = std::getenv("SSL_CERT_FILE"))
    curl_easy_setopt(handle, CURLOPT_CAINFO, trusted);
  auto res = perform_probe(handle);
  // This drops the pointers to the request, and keeps the connections.
  curl_easy_reset(handle);
  return res;
}

} // namespace jindou::app
