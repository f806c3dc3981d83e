#pragma once

#include "messages/basics/result.hpp"
#include "messages/chat/files/uploader.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

/// Signs and checks the addresses of the files on the node's disk. A signature
/// does not cover the host, so a proxy may change it. Pure.
namespace jindou::actors::http {

/// The client API serves a file at this path, followed by its key.
constexpr std::string_view transfer_path = "/files/";

/// The address of a download changes once in this time, so a browser can cache
/// the file. Each address is also valid for at least this time.
constexpr std::chrono::seconds download_period{3'600};

enum class transfer_kind : std::uint8_t { download, upload };

/// What a signed address allows.
struct transfer_grant {
  transfer_kind kind = transfer_kind::download;
  std::string key;
  /// Units: seconds since 1970.
  std::uint64_t expires = 0;
  /// The exact size of an upload.
  std::uint64_t size = 0;
  /// The name under which a browser saves a download. It may be empty.
  std::string name = {};
  /// An upload fails if this user may no longer write in the channel.
  uploader by = {};

  bool operator==(const transfer_grant&) const = default;
};

/// Returns the key and the query, which follow `transfer_path` in the address.
std::string signed_target_of(const transfer_grant& x, std::string_view secret);

enum class address_problem : std::uint8_t {
  none,
  invalid_key,
  invalid_signature,
};

/// Returns what the address of a request allows. The caller checks the expiry.
/// Shape: `key` and `query` are not decoded.
result<transfer_grant, address_problem> grant_of(transfer_kind kind,
                                                 std::string_view key,
                                                 std::string_view query,
                                                 std::string_view secret);

/// Returns the type with which a store must serve the file.
std::string_view served_type_of(std::string_view key);

/// Returns the header `Content-Disposition` of a download.
std::string disposition_of(std::string_view key, std::string_view name);

} // namespace jindou::actors::http
