#include "apps/move/file/merge/file_transfer.hpp"

#include "actors/basics/net/public_addresses.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <cstdio>
#include <cstdlib>
#include <curl/curl.h>
#include <filesystem>
#include <unistd.h>

namespace jindou::moving {

namespace {

using open_file = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;

/// Unlike `tmpfile`, it obeys TMPDIR.
open_file temporary_file() {
  std::error_code ignored;
  auto path = (std::filesystem::temp_directory_path(ignored) / "jindou-XXXXXX")
                .string();
  const auto descriptor = mkstemp(path.data());
  if (descriptor < 0)
    return {nullptr, std::fclose};
  unlink(path.c_str());
  return {fdopen(descriptor, "w+b"), std::fclose};
}

curl_handle handle_of_transfer(const std::string& url) {
  auto res = new_curl_handle();
  curl_easy_setopt(res.get(), CURLOPT_URL, url.c_str());
  curl_easy_setopt(res.get(), CURLOPT_TIMEOUT, 3'600L);
  curl_easy_setopt(res.get(), CURLOPT_LOW_SPEED_LIMIT, 1'024L);
  curl_easy_setopt(res.get(), CURLOPT_LOW_SPEED_TIME, 60L);
  return res;
}

/// Returns "" after a status of success.
std::string failure_of_transfer(CURL* x) {
  if (const auto e = curl_easy_perform(x); e != CURLE_OK)
    return curl_easy_strerror(e);
  long status = 0;
  curl_easy_getinfo(x, CURLINFO_RESPONSE_CODE, &status);
  return status == 200 ? "" : fmt::format("HTTP status {}", status);
}

struct file_download {
  std::FILE* to;
  const transfer_limits& limits;
  copied_file file = {};
  bool has_refused_address = false;

  /// The check is here, so that no later answer of DNS can differ from it.
  static curl_socket_t on_address(void* of, curlsocktype, curl_sockaddr* x) {
    auto& self = *static_cast<file_download*>(of);
    if (actors::may_reach(x->addr, self.limits.networks))
      return socket(x->family, x->socktype | SOCK_CLOEXEC, x->protocol);
    self.has_refused_address = true;
    return CURL_SOCKET_BAD;
  }

  static std::size_t on_bytes(char* bytes, std::size_t, std::size_t count,
                              void* of) {
    auto& self = *static_cast<file_download*>(of);
    self.file.size += count;
    return self.file.size > self.limits.bytes_max
             ? 0
             : std::fwrite(bytes, 1, count, self.to);
  }

  std::string run(const std::string& url) {
    const auto handle = handle_of_transfer(url);
    auto* x = handle.get();
    curl_easy_setopt(x, CURLOPT_PROTOCOLS_STR, "https");
    curl_easy_setopt(x, CURLOPT_OPENSOCKETFUNCTION, on_address);
    curl_easy_setopt(x, CURLOPT_OPENSOCKETDATA, this);
    curl_easy_setopt(x, CURLOPT_WRITEFUNCTION, on_bytes);
    curl_easy_setopt(x, CURLOPT_WRITEDATA, this);
    auto res = failure_of_transfer(x);
    if (file.size > limits.bytes_max)
      return "it is larger than files.bytes-max";
    if (!res.empty() && has_refused_address)
      return "its host has a private address, which --file-networks lacks";
    const char* type = nullptr;
    curl_easy_getinfo(x, CURLINFO_CONTENT_TYPE, &type);
    if (type != nullptr && std::string_view{type}.contains('/'))
      file.content_type = type;
    return res;
  }
};

std::size_t discard_bytes(char*, std::size_t, std::size_t count, void*) {
  return count;
}

/// `signed_upload` is the response of /file/upload.
std::string failure_of_upload(const json& signed_upload, std::FILE* from,
                              std::uint64_t size) {
  const std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers{
    curl_slist_append(nullptr, "Expect:"), curl_slist_free_all};
  const auto& given = field(signed_upload, "headers");
  for (const auto& x : given.items())
    curl_slist_append(
      headers.get(),
      (x.key() + ": " + text_in(given, x.key().c_str())).c_str());
  const auto handle = handle_of_transfer(text_in(signed_upload, "url"));
  auto* x = handle.get();
  curl_easy_setopt(x, CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(x, CURLOPT_UPLOAD, 1L);
  curl_easy_setopt(x, CURLOPT_READDATA, from);
  curl_easy_setopt(x, CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(size));
  curl_easy_setopt(x, CURLOPT_WRITEFUNCTION, discard_bytes);
  return failure_of_transfer(x);
}

} // namespace

result<copied_file, std::string> transfer_file(api_client& node,
                                               const std::string& url,
                                               const channel_key& to,
                                               const transfer_limits& limits) {
  const std::string no_room = "cannot use a temporary file in TMPDIR";
  const auto bytes = temporary_file();
  if (!bytes)
    return no_room;
  file_download download{bytes.get(), limits};
  if (auto why = download.run(url); !why.empty())
    return why;
  if (std::fseek(bytes.get(), 0, SEEK_SET) != 0)
    return no_room;
  auto& res = download.file;
  auto body = json_of(to);
  body.update({{"login_uid", well_known::system_uid},
               {"size", res.size},
               {"content_type", res.content_type},
               {"tracked", 1}});
  const auto address = node.post("/file/upload", body);
  if (!address)
    return address.error().text;
  if (const auto why = failure_of_upload(*address, bytes.get(), res.size);
      !why.empty())
    return "the upload to the store has failed: " + why;
  res.key = text_in(*address, "key");
  return res;
}

} // namespace jindou::moving
