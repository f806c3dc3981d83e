#include "storage/backup/offsite/upload/chain_start.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage::offsite {

namespace {

/// Without a log, only the same backup shows that the span is of this machine.
bool has_same_base(const local_history& local, const base_head& x) {
  return std::ranges::any_of(local.bases, [&x](const local_base& y) {
    const auto manifest = read_manifest(y.path);
    return manifest && manifest->made == x.made_ms && y.segment == x.segment;
  });
}

std::optional<started_chain> continued_span(const archive& in,
                                            const offsite_span& span,
                                            const local_history& local) {
  if (!span.segments.empty()) {
    std::vector<arrived_file> files;
    auto log = log_uploader::resume(in, local.folder, span, files);
    if (!log)
      return std::nullopt;
    return started_chain{*std::move(log), true, std::move(files)};
  }
  const auto& base = span.bases.back().head();
  const auto has_lost_log
    = base.place.segment_id != 0 && base.place.offset == 0;
  if (has_lost_log || !has_same_base(local, base))
    return std::nullopt;
  return started_chain{{local.folder, base.chain, base.segment, base.place},
                       true};
}

} // namespace

std::optional<started_chain> continued_chain(const archive& in,
                                             const object_list& all,
                                             const std::string& data_uuid,
                                             const local_history& local) {
  auto spans = spans_in(all);
  std::ranges::reverse(spans);
  for (const auto& x : spans)
    if (x.data_uuid() == data_uuid && !x.ends_at_gap
        && id_text(x.bases.front().head().history) == local.folder.id())
      if (auto res = continued_span(in, x, local))
        return res;
  return std::nullopt;
}

started_chain new_chain(const local_history& local) {
  return {{local.folder, random_id(), local.bases.front().segment}};
}

} // namespace jindou::storage::offsite
