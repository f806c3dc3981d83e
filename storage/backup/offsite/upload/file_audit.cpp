#include "storage/backup/offsite/upload/file_audit.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace jindou::storage::offsite {

namespace {

/// Returns the parts up to `tip` that name files.
object_refs parts_with_files(const offsite_span& span, const log_tip& tip) {
  object_refs res;
  for (const auto& segment : span.segments)
    for (const auto* x : segment.parts)
      if (const auto& part = *x->as<log_part>();
          (part.flags & log_part::names_files) != 0
          && std::pair{part.segment, part.to}
               <= std::pair{tip.segment, tip.end.offset})
        res.push_back(x);
  return res;
}

} // namespace

result<void> file_audit::run(archive& in, const scope& x) {
  const user_files files{in, x.span.data_uuid()};
  TRY(list(files, x));
  std::set<std::string_view> sources;
  for (const auto& base : x.span.bases)
    if (base.is_checked)
      TRY(compare(files, x, *sources.insert(base.object->name).first,
                  base.head().segment, [&](const auto& each) {
                    return each_file_of_base(in, base.pieces, each);
                  }));
  for (const auto* part : parts_with_files(x.span, x.tip))
    TRY(compare(files, x, *sources.insert(part->name).first,
                part->as<log_part>()->segment, [&](const auto& each) {
                  return each_file_of_part(in, *part, each);
                }));
  std::erase_if(named_,
                [&](const auto& one) { return !sources.contains(one.first); });
  damaged_ = {};
  stored_before_ = {};
  return {};
}

result<void> file_audit::list(const user_files& files, const scope& x) {
  piece_counts found;
  TRY(files.each_piece([&found](const user_files::piece& y) {
    found[y.id] += y.is_draft ? 0 : 1;
  }));
  stored_before_.merge(stored_);
  stored_ = std::move(found);
  waiting_.clear();
  for (const auto& key : x.waiting)
    waiting_.insert(files.id_of(key));
  return {};
}

bool file_audit::is_missing(const named_file& x) const {
  const auto stored = stored_.find(x.id);
  const auto pieces = stored == stored_.end() ? 0 : stored->second;
  if (const auto i = gone_.find(x.id); i != gone_.end() && i->second == pieces)
    return false;
  // The lane of the files uploads only what the copy lacks.
  return damaged_.contains(x.id)
         || (pieces < x.pieces && !waiting_.contains(x.id));
}

result<void> file_audit::compare(const user_files& files, const scope& x,
                                 std::string_view name, std::uint64_t segment,
                                 const file_source& source) {
  if (const auto i = named_.find(name);
      i != named_.end() && std::ranges::none_of(i->second, [this](auto y) {
        return is_missing(y);
      }))
    return {};
  std::vector<named_file> all;
  auto done = source([&](const listed_file& y) -> result<void> {
    const auto file = all.emplace_back(
      named_file{files.id_of(y.key), pieces_of_file(y.sum.bytes)});
    if (!is_missing(file))
      return {};
    const auto found = files.upload(y.key, &y.sum, x.folders(segment));
    // A file that was deleted before its upload is no loss.
    losses_ += static_cast<unsigned>(!found || *found
                                     || stored_before_.contains(file.id));
    TRY(found);
    damaged_.erase(file.id);
    if (!*found) {
      gone_[file.id] = stored_.contains(file.id) ? stored_[file.id] : 0;
      return {};
    }
    gone_.erase(file.id);
    stored_[file.id] = file.pieces;
    return x.step();
  });
  // The listing and the reading of the history notice the loss of `source`.
  if (!done)
    return is_loss(done.error()) ? result<void>{} : done;
  named_[std::string{name}] = std::move(all);
  return x.step();
}

} // namespace jindou::storage::offsite
