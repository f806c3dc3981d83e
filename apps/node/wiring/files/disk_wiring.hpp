#pragma once

#include "actors/chat/files/transfers/disk_files.hpp"
#include "actors/node_api/node_port.hpp"
#include "apps/node/start/secret_file.hpp"

#include <cstddef>
#include <memory>

namespace jindou::app {

/// Returns the file of the secret that signs the addresses of `files.dir`. Its
/// path is empty without that option.
secret_file files_secret_file(const option_values& x);

/// Prepares `files.dir` and its secret, and completes `x` with them. It does so
/// also while a bucket wins, because a reload can remove the bucket. Returns
/// null if `files.dir` is empty.
/// Shape: the node has locked its data directory. `members` is the size of the
/// member list in its store.
result<std::shared_ptr<actors::http::disk_files>, start_error>
open_disk_files(actors::http::disk_files::parts x, actors::node_port& node,
                std::size_t members);

} // namespace jindou::app
