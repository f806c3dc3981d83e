#pragma once

#include "storage/backup/offsite/format/object_names.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Finds the chains and forks in a listing. The results point into it. Pure.
namespace jindou::storage::offsite {

using object_refs = std::vector<const stored_object*>;

/// A base with all its pieces.
struct stored_base {
  const stored_object* object = nullptr;
  object_refs pieces = {};
  bool is_checked = false;

  const base_head& head() const {
    return *object->as<base_head>();
  }
};

/// A segment as far as it belongs to a span.
struct span_segment {
  /// The fewest parts that have it, in their order. Two of them can overlap,
  /// and the last can reach beyond `bytes`.
  object_refs parts;
  std::uint64_t bytes = 0;

  const log_part& first() const {
    return *parts.front()->as<log_part>();
  }

  log_place end() const {
    return {first().segment_id, bytes};
  }
};

/// Some bases, and the unbroken log after the first of them. The spans of a
/// fork share what came before it.
struct offsite_span {
  /// It is unique in the listing.
  std::string name;
  /// In the order of the log. It is not empty.
  std::vector<stored_base> bases;
  std::vector<span_segment> segments = {};
  bool ends_at_gap = false;

  const std::string& data_uuid() const {
    return bases.front().object->run.data_uuid;
  }

  std::uint64_t chain() const {
    return bases.front().head().chain;
  }

  /// The time of the last batch, or that of the last base if it is later.
  std::uint64_t end_ms() const;

  /// True if the log reaches `x`, or if `x` is the beginning of the chain.
  bool reaches(const log_place& x) const;
};

/// Returns the spans, in the order of their ends.
std::vector<offsite_span> spans_in(const object_list& all);

/// Returns the bases that have all their pieces.
std::vector<stored_base> bases_in(const object_list& all);

/// Finds the bytes of `x` in a later listing.
std::optional<span_segment> segment_in(const object_list& all,
                                       const span_segment& x);

/// Returns the newest settings that belong to `span`, or null.
const stored_object* settings_of(const offsite_span& span,
                                 const object_list& all);

} // namespace jindou::storage::offsite
