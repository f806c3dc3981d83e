#pragma once

#include "configs/src/config_error.hpp"
#include "messages/basics/ids.hpp"
#include "messages/options.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::configs {

using option_sections::duration;

/// What to do instead of serving; arguments only, no section of the file.
struct maintenance_options {
  std::string backup_to;
  std::string restore_from;
  /// An empty text stands for `backup.url`, or else `backup.dir`.
  std::optional<std::string> list_backups;
  std::optional<std::string> check_backup;
  /// Without it, a restore takes the newest moment. Units: ms since 1970.
  std::optional<std::uint64_t> restore_until_ms;
  std::string history;
  /// What is restored becomes a new cluster of one.
  bool alone = false;
  bool accept_incomplete = false;
  bool without_files = false;
  bool shrink = false;
  bool check_files = false;
  bool check_bucket = false;
  bool keep_store = false;
  std::string make_backup_key;
  std::string remove_history;
  std::string restore_files;
  std::string check_store;
  std::vector<std::string> compare_stores;
  std::string export_from;
  /// The one to export; without an id, all.
  channel_key channel;
};

/// The folders of WuKongIM v2, as absolute paths. Both are empty outside the
/// compatibility mode.
struct wukongim_folders {
  std::string root_dir;
  std::string data_dir;
};

/// Everything the program can be told.
struct options : option_values {
  maintenance_options maintenance;
  wukongim_folders wukongim{};
  /// Remarks on the sources of the options, such as unknown variables.
  std::vector<std::string> warnings{};
  /// The path of the configuration file, or "".
  std::string config_file{};
  /// The result of `omitted_options`.
  std::vector<std::string> omitted{};
  /// Why no node may serve with these options, or "". Commands still work.
  std::string start_rejection{};
  /// The options that the operator has set, even to their defaults.
  std::set<std::string> given{};
  /// The flag `--throw-away`.
  bool is_throw_away = false;
};

/// Key and address of each listener without which a node does not start; empty:
/// not asked for. Shells are none: where their port is taken, it goes on.
using listen_addresses
  = std::array<std::pair<std::string_view, std::string>, 9>;
listen_addresses addresses_to_listen_at(const options& x);

/// Checks what the bounds of single values cannot say, such as that two
/// listeners never share an address. The error names the key.
result<void, config_error> validate(const options& x);

} // namespace jindou::configs
