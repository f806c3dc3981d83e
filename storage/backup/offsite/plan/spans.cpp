#include "storage/backup/offsite/plan/spans.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace jindou::storage::offsite {

namespace {

const log_part& part_of(const stored_object* x) {
  return *x->as<log_part>();
}

/// Returns the parts that continue each other from the segment's first byte.
span_segment joined_parts(object_refs parts) {
  std::ranges::stable_sort(parts, [](const auto* x, const auto* y) {
    return std::tie(part_of(x).from, part_of(y).to)
           < std::tie(part_of(y).from, part_of(x).to);
  });
  span_segment res;
  for (const auto* x : parts)
    if (part_of(x).from <= res.bytes && part_of(x).to > res.bytes) {
      res.parts.push_back(x);
      res.bytes = part_of(x).to;
    }
  return res;
}

span_segment cut_at(span_segment x, std::uint64_t bytes) {
  std::erase_if(x.parts,
                [bytes](const auto* y) { return part_of(y).from >= bytes; });
  x.bytes = bytes;
  return x;
}

/// The objects of one chain. Its segments form a tree, or several after a loss.
class chain_tree {
public:
  std::vector<stored_base> bases;
  std::map<std::uint64_t, object_refs> parts;

  void add_spans(std::vector<offsite_span>& to) {
    std::ranges::sort(bases, {}, [](const stored_base& x) {
      return std::pair{x.head().segment, x.head().made_ms};
    });
    std::set<log_place> continued;
    for (const auto& [id, some] : parts)
      if (auto x = joined_parts(some); !x.parts.empty()) {
        continued.insert(x.first().after);
        segments_.emplace(id, std::move(x));
      }
    for (const auto& [id, x] : segments_)
      if (!continued.contains(x.end()))
        add_span(path_to(x), to);
    add_spans_without_log(to);
  }

private:
  std::vector<span_segment> path_to(const span_segment& last) const {
    std::vector res{last};
    for (;;) {
      const auto after = res.back().first().after;
      const auto i = segments_.find(after.segment_id);
      if (i == segments_.end() || after.offset == 0
          || i->second.bytes < after.offset
          || i->second.first().segment + 1 != res.back().first().segment)
        break;
      res.push_back(cut_at(i->second, after.offset));
    }
    std::ranges::reverse(res);
    return res;
  }

  static bool is_on_path(const base_head& x,
                         const std::vector<span_segment>& path) {
    const auto index = x.segment - path.front().first().segment;
    if (index >= path.size())
      return index == path.size() && x.place == path.back().end();
    const auto& next = path[index].first();
    return x.place == next.after || x.place == log_place{next.segment_id, 0};
  }

  void add_span(std::vector<span_segment> path, std::vector<offsite_span>& to) {
    offsite_span res;
    for (const auto& x : bases)
      if (is_on_path(x.head(), path)) {
        res.bases.push_back(x);
        placed_.insert(x.object);
      }
    if (res.bases.empty())
      return;
    const auto& last = part_of(path.back().parts.back());
    res.ends_at_gap = (last.flags & log_part::ends_at_gap) != 0
                      || has_log_after_loss(last.until_ms);
    std::erase_if(path, [&res](const span_segment& x) {
      return x.first().segment < res.bases.front().head().segment;
    });
    res.segments = std::move(path);
    to.push_back(std::move(res));
  }

  void add_spans_without_log(std::vector<offsite_span>& to) const {
    std::map<std::pair<std::uint64_t, log_place>, offsite_span> found;
    for (const auto& x : bases)
      if (!placed_.contains(x.object))
        found[{x.head().segment, x.head().place}].bases.push_back(x);
    for (auto& [place, x] : found) {
      x.ends_at_gap = has_log_after_loss(x.end_ms());
      to.push_back(std::move(x));
    }
  }

  /// True if a part after this time lacks the one before it.
  bool has_log_after_loss(std::uint64_t time_ms) const {
    for (const auto& [id, some] : parts)
      for (const auto* x : some) {
        const auto& part = part_of(x);
        const auto needs
          = part.from == 0 ? part.after : log_place{id, part.from};
        const auto i = segments_.find(needs.segment_id);
        if (part.until_ms > time_ms && needs != log_place{}
            && (i == segments_.end() || i->second.bytes < needs.offset))
          return true;
      }
    return false;
  }

  std::map<std::uint64_t, span_segment> segments_;
  std::set<const stored_object*> placed_;
};

/// Returns a number that stays the same while the span grows: the first segment
/// that none of its namesakes has.
std::uint64_t branch_of(const offsite_span& x,
                        const std::vector<offsite_span*>& namesakes) {
  for (const auto& segment : x.segments)
    if (std::ranges::none_of(namesakes, [&](const offsite_span* y) {
          return y != &x && y->chain() == x.chain()
                 && y->reaches(segment.end());
        }))
      return segment.first().segment_id;
  return x.bases.back().head().base;
}

void name_spans(std::vector<offsite_span>& all) {
  std::map<std::uint64_t, std::vector<offsite_span*>> by_history;
  for (auto& x : all)
    by_history[x.bases.front().head().history].push_back(&x);
  for (const auto& [history, some] : by_history)
    for (auto* x : some) {
      x->name = id_text(history);
      const auto is_forked
        = std::ranges::count_if(
            some, [x](const auto* y) { return y->chain() == x->chain(); })
          > 1;
      const auto branch = is_forked ? branch_of(*x, some) : 0;
      if (some.size() > 1)
        x->name += '-' + id_text(x->chain() ^ branch).substr(0, 6);
    }
}

/// A history that has begun another chain has gone on without this one. Another
/// history of the same UUID proves nothing, because it can be that of a copy.
void mark_gaps_between_chains(std::vector<offsite_span>& all) {
  for (auto& x : all)
    for (const auto& y : all)
      if (y.data_uuid() == x.data_uuid() && y.chain() != x.chain()
          && y.bases.front().head().history == x.bases.front().head().history
          && y.bases.front().head().made_ms > x.end_ms())
        x.ends_at_gap = true;
}

} // namespace

std::uint64_t offsite_span::end_ms() const {
  return std::max(
    bases.back().head().made_ms,
    segments.empty() ? 0 : part_of(segments.back().parts.back()).until_ms);
}

bool offsite_span::reaches(const log_place& x) const {
  return x == log_place{} || x == bases.front().head().place
         || (!segments.empty() && x == segments.front().first().after)
         || std::ranges::any_of(segments, [&x](const span_segment& y) {
              return y.first().segment_id == x.segment_id
                     && y.bytes >= x.offset;
            });
}

std::vector<stored_base> bases_in(const object_list& all) {
  std::map<std::uint64_t, std::map<std::uint64_t, const stored_object*>> pieces;
  std::set<std::uint64_t> checked;
  std::map<std::uint64_t, const stored_object*> heads;
  // An upload that has timed out can exist twice.
  for (const auto& x : all)
    if (const auto* piece = x.as<base_piece>())
      pieces[piece->base][piece->index] = &x;
    else if (const auto* mark = x.as<check_mark>())
      checked.insert(mark->base);
    else if (const auto* head = x.as<base_head>())
      heads[head->base] = &x;
  std::vector<stored_base> res;
  for (const auto& [id, head] : heads) {
    stored_base x{head, {}, checked.contains(id)};
    for (const auto& [index, piece] : pieces[id])
      if (index == x.pieces.size())
        x.pieces.push_back(piece);
    if (x.pieces.size() == x.head().pieces)
      res.push_back(std::move(x));
  }
  return res;
}

std::vector<offsite_span> spans_in(const object_list& all) {
  std::map<std::pair<std::string, std::uint64_t>, chain_tree> chains;
  for (auto& x : bases_in(all))
    chains[{x.object->run.data_uuid, x.head().chain}].bases.push_back(x);
  for (const auto& x : all)
    if (const auto* part = x.as<log_part>())
      chains[{x.run.data_uuid, part->chain}].parts[part->segment_id].push_back(
        &x);
  std::vector<offsite_span> res;
  for (auto& [id, chain] : chains)
    chain.add_spans(res);
  std::ranges::stable_sort(res, {}, &offsite_span::end_ms);
  name_spans(res);
  mark_gaps_between_chains(res);
  return res;
}

std::optional<span_segment> segment_in(const object_list& all,
                                       const span_segment& x) {
  object_refs parts;
  for (const auto& y : all)
    if (const auto* part = y.as<log_part>();
        part != nullptr && part->chain == x.first().chain
        && part->segment_id == x.first().segment_id)
      parts.push_back(&y);
  auto res = joined_parts(std::move(parts));
  if (res.bytes < x.bytes)
    return std::nullopt;
  return cut_at(std::move(res), x.bytes);
}

const stored_object* settings_of(const offsite_span& span,
                                 const object_list& all) {
  std::set<run_id> runs;
  for (const auto& x : span.bases)
    runs.insert(x.object->run);
  for (const auto& segment : span.segments)
    for (const auto* x : segment.parts)
      runs.insert(x->run);
  const auto rank = [&runs](const stored_object* x) {
    return std::pair{runs.contains(x->run), x->written_ms};
  };
  const stored_object* res = nullptr;
  for (const auto& x : all)
    if (x.as<settings_copy>() != nullptr && x.run.data_uuid == span.data_uuid()
        && (res == nullptr || rank(&x) > rank(res)))
      res = &x;
  return res;
}

} // namespace jindou::storage::offsite
