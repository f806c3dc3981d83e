#include "storage/backup/restore/sources/found_spans.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

using offsite::offsite_span;

/// True if `y` has another version of a segment of `x`, or has more of one that
/// `x` has finished. Two machines on one disk image write such spans.
bool contradicts(const offsite_span& x, const offsite_span& y) {
  if (&x == &y || y.segments.empty()
      || x.bases[0].head().history != y.bases[0].head().history)
    return false;
  return std::ranges::any_of(x.segments, [&](const offsite::span_segment& own) {
    const auto i = own.first().segment - y.segments[0].first().segment;
    return i < y.segments.size()
           && (y.segments[i].first().segment_id != own.first().segment_id
               || (&own != &x.segments.back()
                   && own.bytes < y.segments[i].bytes));
  });
}

restorable_span moments_of(const offsite_span& x) {
  const auto& last = x.bases.back().head();
  restorable_span res{.history = x.name,
                      .data_uuid = x.data_uuid(),
                      .node = static_cast<node_id>(last.node),
                      .bases_ms = {},
                      .end_ms = x.end_ms(),
                      .ends_at_gap = x.ends_at_gap,
                      .id
                      = last.history == 0 ? "" : offsite::id_text(last.history),
                      .end = {last.segment, 0},
                      .uploaded_ms = x.bases.back().object->written_ms};
  if (!x.segments.empty())
    res.end = {x.segments.back().first().segment, x.segments.back().bytes};
  for (const auto& base : x.bases)
    res.bases_ms.push_back(base.head().made_ms);
  std::ranges::sort(res.bases_ms);
  return res;
}

} // namespace

std::vector<restorable_span>
restorable_spans(const std::vector<offsite_span>& all,
                 const facts_fun& add_facts) {
  std::vector<restorable_span> res;
  for (const auto& x : all) {
    auto& found = res.emplace_back(moments_of(x));
    found.is_fork = std::ranges::any_of(all, [&x](const offsite_span& y) {
      return contradicts(x, y) || contradicts(y, x);
    });
    if (add_facts)
      add_facts(x, found);
    if (found.tally)
      found.position = found.tally->position;
  }
  return res;
}

} // namespace jindou::storage
