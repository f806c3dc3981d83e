#include "apps/move/api_client.hpp"

#include "apps/exit_code.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <cstdlib>
#include <curl/curl.h>
#include <thread>

namespace jindou::moving {

namespace {

/// The maximum size of a response. v2 has no limit of its own. This size is
/// enough for a list of 3,000,000 uids, or for 120 of the largest messages.
constexpr std::size_t answer_bytes_max = 128 << 20;

std::size_t take_bytes(char* bytes, std::size_t, std::size_t n, void* to) {
  auto& body = *static_cast<std::string*>(to);
  if (body.size() + n > answer_bytes_max)
    return 0;
  body.append(bytes, n);
  return n;
}

/// True if `x` is nested more than 200 levels deep. Copying and writing JSON is
/// recursive, so deep nesting could overflow the stack. Such input is possible,
/// because the snapshot of a streamed message can hold any JSON.
bool is_too_deep(const json& x, int depth = 0) {
  if (x.is_structured())
    for (auto& inner : x)
      if (depth == 200 || is_too_deep(inner, depth + 1))
        return true;
  return false;
}

bool is_temporary(long status, const std::string& why) {
  return status == 0 || status == 429 || status > 500 || why == "unknown"
         || why == "busy" || why == "stopping" || why.starts_with("unavailable")
         || why.ends_with("deadline exceeded");
}

std::string reason_in(const json& body, long status) {
  const auto text = text_in(body, "msg").substr(0, 400);
  return text.empty()
           ? fmt::format("HTTP {}, not the JSON of this call", status)
           : text;
}

} // namespace

curl_handle new_curl_handle() {
  curl_handle res{curl_easy_init(), curl_easy_cleanup};
  auto* x = res.get();
  curl_easy_setopt(x, CURLOPT_PROTOCOLS_STR, "http,https");
  // A node that only receives a move accepts writes only from this agent.
  curl_easy_setopt(x, CURLOPT_USERAGENT, "jindou-move");
  // Never use a proxy, because the responses contain the tokens of all users.
  curl_easy_setopt(x, CURLOPT_PROXY, "");
  // Do not normalize the path, because ".." is a valid channel id.
  curl_easy_setopt(x, CURLOPT_PATH_AS_IS, 1L);
  curl_easy_setopt(x, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(x, CURLOPT_CONNECTTIMEOUT, 10L);
  // libcurl ignores this variable, and knows only Debian's CA bundle.
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  if (const auto* trusted = std::getenv("SSL_CERT_FILE"))
    curl_easy_setopt(x, CURLOPT_CAINFO, trusted);
  return res;
}

api_client::api_client(const api_access& to, std::chrono::seconds patience,
                       report& log)
    : url_(to.url),
      patience_(patience),
      log_(log),
      headers_(curl_slist_append(nullptr, "Content-Type: application/json"),
               curl_slist_free_all),
      curl_(new_curl_handle()) {
  curl_slist_append(headers_.get(), "Expect:");
  if (!to.token.empty())
    curl_slist_append(headers_.get(), ("token: " + to.token).c_str());
  auto* x = curl_.get();
  curl_easy_setopt(x, CURLOPT_HTTPHEADER, headers_.get());
  curl_easy_setopt(x, CURLOPT_TIMEOUT, 300L);
  curl_easy_setopt(x, CURLOPT_WRITEFUNCTION, take_bytes);
}

answer api_client::get(const std::string& path, const std::string& node) {
  curl_easy_setopt(curl_.get(), CURLOPT_HTTPGET, 1L);
  return call(node.empty() ? url_ : node, path);
}

answer api_client::post(const std::string& path, const json& body,
                        const std::string& node) {
  return post_text(path, text_of(body), node);
}

answer api_client::post_text(const std::string& path, const std::string& text,
                             const std::string& node) {
  curl_easy_setopt(curl_.get(), CURLOPT_POSTFIELDS, text.c_str());
  return call(node.empty() ? url_ : node, path);
}

api_client::response api_client::exchange() {
  response res;
  curl_easy_setopt(curl_.get(), CURLOPT_WRITEDATA, &res.body);
  if (auto e = curl_easy_perform(curl_.get()); e != CURLE_OK)
    return {0, curl_easy_strerror(e), e == CURLE_WRITE_ERROR};
  curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &res.status);
  return res;
}

answer api_client::call(const std::string& node, const std::string& path) {
  auto url = node.substr(0, node.find_last_not_of('/') + 1) + path;
  curl_easy_setopt(curl_.get(), CURLOPT_URL, url.c_str());
  url = url.substr(0, url.find('?')).substr(0, 300);
  auto until = std::chrono::steady_clock::now() + patience_;
  while (!log_.stopped()) {
    auto got = exchange();
    if (got.too_large)
      return refusal{url + ": the answer has more than 128 MiB", true};
    auto body = json::parse(got.body, nullptr, false);
    if (got.status == 200 && !body.is_discarded() && !is_too_deep(body))
      return body;
    const auto why = got.status == 0 ? got.body : reason_in(body, got.status);
    if (got.status == 401)
      log_.stop(exit_code::refused,
                url
                  + " wants another manager token; see "
                    "--from-token-file and --to-token-file");
    else if (!is_temporary(got.status, why))
      return refusal{fmt::format("{}: {}", url, why),
                     got.status == 413 || why == "too_large",
                     got.status == 404};
    else if (std::chrono::steady_clock::now() >= until)
      log_.stop(exit_code::cannot_connect, fmt::format("{}: {}", url, why));
    else
      std::this_thread::sleep_for(std::chrono::milliseconds{250});
  }
  return refusal{"stopped"};
}

answer as_list(answer x) {
  if (x && !x->is_array() && !x->is_null())
    return refusal{"the answer is no list"};
  return x;
}

} // namespace jindou::moving
