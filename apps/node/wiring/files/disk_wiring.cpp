#include "apps/node/wiring/files/disk_wiring.hpp"

#include "actors/chat/files/transfers/file_folder.hpp"
#include "actors/chat/files/upload_holds.hpp"
#include "messages/basics/try.hpp"

#include <spdlog/spdlog.h>

#include <utility>

namespace jindou::app {

secret_file files_secret_file(const option_values& x) {
  return {"secret of files",
          x.files.dir.empty() ? "" : secret_dir_of(x) + "/files.secret"};
}

result<std::shared_ptr<actors::http::disk_files>, start_error>
open_disk_files(actors::http::disk_files::parts x, actors::node_port& node,
                std::size_t members) {
  const auto& chosen = *x.config;
  x.folder = files_folder_of(chosen);
  if (x.folder.empty())
    return std::shared_ptr<actors::http::disk_files>{};
  const auto store = file_store_of(chosen.files);
  if (store == file_store::disk && members > 1)
    return start_error{78, "files.dir works only on a single node, but this "
                           "node is a member of a cluster. Set "
                           "files.bucket-url instead"};
  if (store == file_store::bucket && actors::http::has_stored_files(x.folder))
    spdlog::warn("[files-dir-ignored] {} has files, but files.bucket-url wins "
                 "over files.dir, so the node does not serve them. Copy them "
                 "to the bucket, and then remove the folder and files.dir.",
                 x.folder);
  if (const auto ec = actors::http::prepare_file_folder(x.folder))
    return start_error{1, "files.dir: cannot write to " + x.folder + ": "
                            + ec.message()};
  TRY(secret, secret_of(files_secret_file(chosen)));
  x.secret = std::move(secret);
  x.may_store
    = [&node, config = x.config](auto loop, std::string key, uploader by) {
        return actors::may_store_file({node, std::move(loop)}, std::move(key),
                                      std::move(by), config);
      };
  return std::make_shared<actors::http::disk_files>(std::move(x));
}

} // namespace jindou::app
