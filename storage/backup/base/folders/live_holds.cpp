#include "storage/backup/base/folders/live_holds.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "storage/chat/files/file_reads.hpp"
#include "storage/offline/offline_store.hpp"

#include <utility>
#include <vector>

namespace jindou::storage {

stored_holds::stored_holds(std::string dir, duplicate_window window,
                           std::string notes_dir)
    : dir_(std::move(dir)), window_(window), notes_dir_(std::move(notes_dir)) {
  // nop
}

stored_holds::~stored_holds() = default;

live_holds::found_file stored_holds::after(const std::string& key) {
  if (!walk_ || key < passed_) {
    TRY(first, merge_of(""));
    walk_ = std::move(first);
  }
  for (;;) {
    auto res = next_live(*walk_);
    if (!res || !*res) {
      walk_.reset();
      return res;
    }
    passed_ = (*res)->key;
    if (passed_ > key)
      return res;
  }
}

live_holds::found_file stored_holds::find(const std::string& key) {
  TRY(holds, merge_of(key));
  auto res = next_live(holds);
  // The prefix also matches the same key with an extension.
  if (res && *res && (*res)->key != key)
    res->reset();
  return res;
}

void stored_holds::refresh() {
  store_.reset();
}

result<void> stored_holds::open() {
  if (store_)
    return {};
  const auto damage = std::make_shared<std::string>();
  TRY(opened,
      offline_store::open(dir_, window_,
                          [damage](const std::string& x) { *damage = x; }));
  if (!damage->empty())
    return error{fault::corrupt, 0, 0,
                 "the holds of files are not known: " + *damage};
  store_ = std::move(opened);
  // A note begins before the first use of its key, and ends after the arrival.
  // So it is read after the store, and before the files.
  if (!notes_dir_.empty())
    awaited_ = read_awaited_uploads(awaited_uploads_path(notes_dir_));
  return {};
}

result<hold_merge> stored_holds::merge_of(const std::string& prefix) {
  TRY(open());
  std::vector<group_id> groups;
  groups.reserve(store_->replicas().size());
  for (const auto& x : store_->replicas())
    groups.push_back(x.first);
  return hold_merge{groups, prefix};
}

live_holds::found_file stored_holds::next_live(hold_merge& from) {
  TRY(open());
  for (;;) {
    if (auto x = from.next()) {
      x->is_used = x->is_used && !awaited_.contains(x->key);
      // The key becomes a path, and can come from a corrupt store.
      if (x->is_live && is_file_key(x->key))
        return x;
      continue;
    }
    const auto* query = from.needed();
    if (query == nullptr)
      return std::optional<held_file>{};
    const auto group = store_->replicas().find(query->group);
    if (group == store_->replicas().end())
      return error{fault::foreign, 0, 0, dir_ + " has another store now"};
    TRY(page, view_of(*query, group->second));
    from.add(std::move(page));
  }
}

} // namespace jindou::storage
