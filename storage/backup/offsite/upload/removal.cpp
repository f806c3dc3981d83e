#include "storage/backup/offsite/upload/removal.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/format/user_files.hpp"

#include <set>
#include <string_view>

namespace jindou::storage::offsite {

namespace {

result<void> remove_each(archive& in, const object_refs& these) {
  for (const auto* x : these)
    TRY(in.remove(x->name));
  return {};
}

/// Returns the objects of the data directory that will be left.
result<object_list> left_after(archive& in, const deletion& plan) {
  auto res = in.history();
  std::set<std::string_view> gone;
  for (const auto* x : plan.others)
    gone.insert(x->name);
  if (res)
    std::erase_if(*res, [&](const stored_object& x) {
      return x.run.data_uuid != plan.data_uuid || gone.contains(x.name);
    });
  return res;
}

/// A node uploads a file only after an object that names it. So the files are
/// listed before those objects.
result<void> remove_unnamed_files(archive& in, const deletion& plan) {
  const user_files files{in, plan.data_uuid};
  TRY(unnamed, files.list(false));
  if (unnamed.empty())
    return {};
  TRY(left, left_after(in, plan));
  const auto keep = [&](const listed_file& x) {
    unnamed.erase(files.id_of(x.key));
    return result<void>{};
  };
  // A corrupt object restores no file, and must not keep erased ones.
  const auto has_failed = [](const result<void>& x) {
    return !x && x.error().what != fault::corrupt;
  };
  for (const auto& x : bases_in(left))
    if (auto done = each_file_of_base(in, x.pieces, keep); has_failed(done))
      return done;
  for (const auto& x : left) {
    const auto* part = x.as<log_part>();
    if (unnamed.empty() || part == nullptr
        || (part->flags & log_part::names_files) == 0)
      continue;
    if (auto done = each_file_of_part(in, x, keep); has_failed(done))
      return done;
  }
  return files.remove(unnamed);
}

} // namespace

result<void> carry_out(archive& in, const deletion& plan) {
  TRY(remove_each(in, plan.heads));
  if (plan.has_files)
    TRY(remove_unnamed_files(in, plan));
  return remove_each(in, plan.others);
}

} // namespace jindou::storage::offsite
