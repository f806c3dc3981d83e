#pragma once

#include <algorithm>
#include <cstdint>

namespace jindou::app {

/// Lets this process have as many files open as the system allows it, and
/// returns how many that is. Debian's limit for programs that do not ask is
/// 1,024, for those that do over a million.
std::uint64_t raise_open_files();

/// The maximum number of connections of each listener.
struct file_shares {
  std::uint64_t clients = 0;
  std::uint64_t api = 0;
  std::uint64_t monitor = 0;
  std::uint64_t shells = 0;
  std::uint64_t client_api = 0;
  /// The open files of uploads and downloads.
  std::uint64_t transfers = 0;
  std::uint64_t moderators = 0;

  /// Gives the moderators' console as many connections as the monitor port.
  constexpr void add_moderators() {
    moderators = std::min(monitor, clients);
    clients -= moderators;
  }

  /// Gives the client API up to a quarter of the share of the clients.
  constexpr void add_client_api(std::uint64_t wanted) {
    client_api = std::min(wanted, clients / 4);
    clients -= client_api;
  }

  /// Gives transfers one file for each connection of the client API, at most.
  constexpr void add_transfers(std::uint64_t wanted) {
    transfers = std::min(wanted, client_api);
    clients -= transfers;
  }
};

/// Divides `files` descriptors among the listeners. Even if all of them are
/// full, some remain for the store, the other nodes and the webhooks.
/// `pool_size` is the maximum number of connections to the back end.
constexpr file_shares share_files(std::uint64_t files,
                                  std::uint64_t pool_size) {
  // libcurl needs three descriptors for a connection during its name lookup.
  const auto own_max = 192 + 3 * pool_size;
  // The API has 8 parts, the shell 2 and the monitor port 1.
  constexpr std::uint64_t parts = 11;
  constexpr std::uint64_t part_max = 128;
  const auto kept = std::min(own_max + parts * part_max, files / 2);
  const auto own = std::min(own_max, kept / 2);
  const auto part
    = std::clamp<std::uint64_t>((kept - own) / parts, 1, part_max);
  return {files - kept, 8 * part, part, 2 * part};
}

} // namespace jindou::app
