#include "storage/start/start_checks.hpp"

#include "messages/basics/try.hpp"
#include "messages/peers/peer_address.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/start/member_check.hpp"
#include "storage/start/start_rows.hpp"
#include "storage/start/tail_scan.hpp"

#include <filesystem>
#include <utility>

namespace jindou::storage {

result<void> check_identity(connection& db, const store_options& x,
                            start_report& found) {
  TRY(read_identity(db, found));
  if (x.any_owner)
    return {};
  if (x.config->node.id != found.node_id)
    return error{fault::foreign, 0, 0,
                 "the store belongs to node " + std::to_string(found.node_id)
                   + ", but node.id is " + std::to_string(x.config->node.id)};
  if (!x.config->cluster.id.empty() && x.config->cluster.id != found.cluster_id)
    return error{fault::foreign, 0, 0,
                 "the store belongs to cluster " + found.cluster_id
                   + ", but cluster.id is " + x.config->cluster.id};
  return {};
}

result<void> check_members(const store_options& x, const start_report& found) {
  auto why = misfit_of(found, peer::configured_ids(*x.config));
  if (x.any_owner || why.empty())
    return {};
  return error{fault::membership, 0, 0, std::move(why)};
}

result<void> check_space(const data_folder& folder, const store_options& x) {
  std::error_code ignored;
  if (std::filesystem::exists(folder.restoring_path(), ignored))
    return error{fault::foreign, 0, 0,
                 "a restore into this directory was interrupted or failed. Run "
                 "the restore again, or remove the file store.restoring"};
  if (folder.has_store() || !x.sign.empty())
    return {}; // `open_store` says what is missing
  TRY(free, folder.free_bytes());
  auto wanted
    = x.config->storage.free_bytes_min + x.config->storage.reserve_bytes;
  if (x.config->storage.free_bytes_min == 0 || free >= wanted)
    return {};
  return error{fault::full, 0, 0,
               std::to_string(free >> 20)
                 + " MiB are free, but a new store needs "
                 + std::to_string(wanted >> 20)
                 + " MiB (storage.free-bytes-min and storage.reserve-bytes)"};
}

error store_gone(const std::string& path, const std::string& sign) {
  return {fault::gone, 0, 0,
          path + " is missing or empty, but " + sign
            + " shows that a store existed here. Mount its disk, restore a "
              "backup, or remove "
            + sign + " to start with an empty store"};
}

result<void> preview_start(store_options x, const std::string& existing) {
  auto folder = data_folder::unlocked(x.dir);
  x.sign = folder.sign();
  TRY(check_space(data_folder::unlocked(existing), x));
  auto db = open_unchanged(x.dir);
  if (!db && (!folder.has_store() || db.error().context.ends_with(" is empty")))
    return x.sign.empty() ? result<void>{}
                          : store_gone(folder.store_path(), x.sign);
  TRY(db);
  start_report found;
  TRY(check_identity(*db, x, found));
  for (auto read : {read_member_list, read_replicas, read_cuts, read_tails})
    TRY(read(*db, found));
  return check_members(x, found);
}

} // namespace jindou::storage
