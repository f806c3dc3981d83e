#pragma once

#include "actors/buckets/bucket_exchange.hpp"
#include "actors/buckets/store_kind.hpp"
#include "actors/buckets/url_signer.hpp"
#include "actors/chat/files/transfers/transfer_address.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

/// Makes the addresses of files, in the form that the store accepts. Pure.
namespace jindou::actors::http {

constexpr std::chrono::seconds upload_url_life{600};

struct signed_upload {
  std::string url;
  /// The request must have exactly these.
  header_list headers;
};

struct announced_file {
  std::string_view key;
  std::uint64_t size = 0;
  std::string_view content_type;
  /// Only the node's disk checks this user's rights again.
  uploader by = {};
};

/// Shape: `files.bucket_url` is valid, and `now_ms` is
/// `node_port::external_ms`.
signed_upload upload_of(const announced_file& x,
                        const option_sections::files& files,
                        std::int64_t now_ms);

/// What the addresses of the files on the node's disk need.
struct disk_location {
  /// The result of `files_url_of`.
  std::string url;
  std::string secret;
};

signed_upload upload_of(const announced_file& x, const disk_location& disk,
                        std::int64_t now_ms);

/// Returns the scheme and the host of a request, unless its host is invalid.
std::optional<std::string> origin_of(std::string_view host, bool is_https);

/// Returns the text before the key in the address of a file on the disk.
/// `origin` is that of the client API. `files.public-url` wins over it.
std::string files_url_of(const option_sections::files& files,
                         std::string_view origin);

/// Returns the text with which all addresses of `download_signer` begin, or ""
/// if the node stores no files. `origin` is that of the client API.
std::string download_folder_of(const option_sections::files& files,
                               std::string_view origin);

/// Signs the downloads of one response. All nodes make the same addresses.
class download_signer {
public:
  /// Shape: as for `upload_of`.
  download_signer(const option_sections::files& files, std::int64_t now_ms);
  download_signer(disk_location disk, std::int64_t now_ms);

  /// A browser saves the file as `name`.
  /// Shape: `key` is well-formed.
  std::string url_of(std::string_view key, std::string_view name = {}) const;

private:
  std::variant<url_signer, disk_location> store_;
  bool overrides_type_ = false;
  /// When an address of the disk expires. Units: seconds since 1970.
  std::uint64_t expires_ = 0;
};

} // namespace jindou::actors::http
