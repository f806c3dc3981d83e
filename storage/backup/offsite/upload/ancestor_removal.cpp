#include "storage/backup/offsite/upload/ancestor_removal.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/format/user_files.hpp"
#include "storage/log.hpp"

namespace jindou::storage::offsite {

namespace {

result<bool> has_all_files(archive& in, const stored_base& base) {
  TRY(text, in.get(base.object->name));
  TRY(manifest, parse_manifest(text.content));
  if (manifest.files.missing.lost != 0)
    return false;
  const user_files files{in, base.object->run.data_uuid};
  TRY(known, files.list());
  auto res = true;
  TRY(each_file_of_base(in, base.pieces, [&](const listed_file& x) {
    res = res && known.contains(files.id_of(x.key));
    return result<void>{};
  }));
  return res;
}

} // namespace

result<deletion> replaced_ancestor(archive& in, deletion plan,
                                   const offsite_span& own) {
  if (plan.is_empty() || !is_proved(own.bases.back()))
    return deletion{};
  TRY(is_complete, has_all_files(in, own.bases.back()));
  if (!is_complete)
    return deletion{};
  storage::log().info("[offsite-history-removed] the node removes the off-site "
                      "histories of the store {}, from which it was restored",
                      plan.data_uuid);
  return plan;
}

} // namespace jindou::storage::offsite
