#pragma once

#include "actors/chat/push/service/providers/endpoint_rules.hpp"
#include "apps/move/file/merge/file_transfer.hpp"
#include "apps/move/file/merge/node_link.hpp"

#include <optional>
#include <span>
#include <string>

namespace jindou::moving {

/// Where files may come from. Users wrote the addresses, so the rules are those
/// of the endpoints of Web Push. Pure.
class file_sources {
public:
  /// Takes the values of `--file-hosts` and `--file-networks`.
  /// Errors: a sentence that names the first invalid entry.
  static result<file_sources, std::string> parse(const std::string& hosts,
                                                 const std::string& networks);

  /// Returns the URL to fetch, or nothing if the address must stay a link.
  std::optional<std::string> url_of(std::string_view address) const;

  const actors::address_list& networks() const {
    return networks_;
  }

private:
  actors::device_push::providers::endpoint_rules hosts_;
  actors::address_list networks_;
};

/// Returns an address without its query, in which each export has another
/// signature.
std::string lasting_part_of(std::string_view address);

struct file_copy {
  std::string address;
  channel_key to;
  /// It names the message, the user or the chat in an error.
  std::string about;
  /// It is empty if the copy has failed.
  std::optional<copied_file> done = {};
};

/// Copies files to the node's store. With `--check`, it fetches nothing.
class file_copier {
public:
  file_copier(file_sources sources, node_link& node, import_ledger& ledger,
              import_tally& tally, report& log);

  /// Asks the node whether it stores files, and up to which size.
  void read_limits();

  bool may_copy(std::string_view address) const;

  /// Copies on all threads, and names each failure.
  void copy(std::span<file_copy* const> all);

  /// Counts an address that stays a link.
  void count_link(std::string_view address);

private:
  file_sources sources_;
  node_link& node_;
  import_ledger& ledger_;
  import_tally& tally_;
  report& log_;
  transfer_limits limits_;
  bool has_store_ = true;
};

} // namespace jindou::moving
