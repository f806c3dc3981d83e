#pragma once

#include "storage/backup/offsite/errors.hpp"

#include <string>
#include <string_view>
#include <vector>

/// The content of a `settings_copy`: a JSON object whose members `secrets` and
/// `configuration` map the names of files to their bytes in base64.
namespace jindou::storage::offsite {

struct settings_paths {
  std::string data_dir;
  /// The configuration file, and the files that options name. Those below
  /// `data_dir` are secrets, as in a backup.
  std::vector<std::string> named;
};

/// Reads the files. It leaves out those that it cannot read.
std::string pack_settings(const settings_paths& x);

/// Writes the secrets in the form of a backup's secrets. It creates
/// `configuration_dir` only if there are such files.
result<void> unpack_settings(std::string_view packed,
                             const std::string& secrets_dir,
                             const std::string& configuration_dir);

} // namespace jindou::storage::offsite
