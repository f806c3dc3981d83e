#pragma once

#include "actors/http/api/files/store_kind.hpp"
#include "actors/http/api/files/url_signer.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Makes the addresses of files, in the form that the store accepts. Pure.
namespace jindou::actors::http {

constexpr std::chrono::seconds upload_url_life{600};

/// The address of a download changes once in this time, so a browser can cache
/// the file. Each address is also valid for at least this time.
constexpr std::chrono::seconds download_period{3'600};

using header_list = std::vector<std::pair<std::string, std::string>>;

struct signed_upload {
  std::string url;
  /// The request must have exactly these.
  header_list headers;
};

struct announced_file {
  std::string_view key;
  std::uint64_t size = 0;
  std::string_view content_type;
};

/// Shape: `files.bucket_url` is valid, and `now_ms` is
/// `node_port::external_ms`.
signed_upload upload_of(const announced_file& x,
                        const option_sections::files& files,
                        std::int64_t now_ms);

/// Returns the type with which the store must serve the file.
std::string_view served_type_of(std::string_view key);

/// Signs the downloads of one response. All nodes make the same addresses.
class download_signer {
public:
  /// Shape: as for `upload_of`.
  download_signer(const option_sections::files& files, std::int64_t now_ms);

  /// A browser saves the file as `name`.
  /// Shape: `key` is well-formed.
  std::string url_of(std::string_view key, std::string_view name = {}) const;

private:
  url_signer signer_;
  bool overrides_type_;
};

} // namespace jindou::actors::http
