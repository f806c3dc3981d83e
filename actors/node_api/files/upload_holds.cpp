#include "actors/node_api/files/upload_holds.hpp"

#include "actors/node_api/files/hold_reads.hpp"
#include "messages/files/file_keys.hpp"

namespace jindou::actors {

namespace {

/// A managed key has the first half of the hash of its chat.
bool is_hold_of_upload(const keyed::hold_id& x) {
  const auto half = x.holder.id.substr(0, managed_key_mark.size());
  return x.holder.kind == keyed::holder_kind::chat
         && x.key.find('/' + std::string{managed_key_mark} + half + '/')
              != std::string::npos;
}

} // namespace

waiting<result<bool>> may_store_file(node_call call, std::string key) {
  auto is_kept = false;
  for (hold_pages pages{key}; !pages.ended();) {
    const auto page = co_await pages.next(call);
    if (!page)
      co_return page.error();
    for (const auto& x : *page) {
      // The prefix also matches the same key with an extension.
      if (x.id.key != key)
        continue;
      if (x.revoked == keyed::revocation::none)
        is_kept = is_kept || x.keeps_file();
      else if (is_hold_of_upload(x.id))
        co_return false;
    }
  }
  co_return is_kept;
}

} // namespace jindou::actors
