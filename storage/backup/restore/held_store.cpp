#include "storage/backup/restore/held_store.hpp"

#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "storage/backup/log/history/history_note.hpp"

namespace jindou::storage {

held_data held_data_of(const std::string& dir, const store_extent& extent) {
  const auto& origin = extent.cluster_origin;
  const auto backup = read_manifest(dir);
  return {extent.data_uuid, extent.entries(),
          origin.empty() ? 0 : hash64{}.add(origin).value(),
          backup ? backup->log.history
                 : backup_log::history_note{dir}.last_history()};
}

result<held_data> read_store_of_node(const std::string& data_dir) {
  TRY(extent, read_extent(data_dir));
  auto res = held_data_of(data_dir, extent);
  if (!extent.complete())
    res.position = held_data::unknown_position;
  res.catches_up = true;
  return res;
}

} // namespace jindou::storage
