#include "apps/node/move/v3_folder.hpp"

#include "configs/src/wukongim/v3/files.hpp"
#include "storage/start/data_folder.hpp"

namespace jindou::app {

using configs::wk::v3::data_folder_around;

std::string rejection_for_v3_data(const configs::options& x) {
  const auto folder = data_folder_around(x.node.data_dir);
  if (folder.empty()
      || storage::data_folder::unlocked(x.node.data_dir).has_store())
    return {};
  return "node.data-dir: " + folder
         + " holds the data of WuKongIM v3. jindou can neither read nor move "
           "that data, and does not write to its folder. To start without any "
           "users or messages of v3, set "
         + (x.wukongim.data_dir.empty() ? "node.data-dir"
                                        : "node.data_dir (WK_NODE_DATA_DIR)")
         + " to a new folder outside of it.";
}

std::string warning_for_v3_data(const configs::options& x) {
  auto folder = data_folder_around(x.node.data_dir);
  if (folder.empty() && !x.wukongim.data_dir.empty())
    folder = data_folder_around(x.wukongim.data_dir);
  if (folder.empty())
    return {};
  return folder
         + " holds the data of WuKongIM v3, which jindou does not move. The "
           "node has none of its users or messages";
}

} // namespace jindou::app
