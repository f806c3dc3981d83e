#pragma once

#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/spans.hpp"
#include "storage/backup/restore/sources/backup_source.hpp"

#include <map>
#include <string>
#include <vector>

namespace jindou::storage::offsite {

/// Reads the tally and the descent of a span from the first and the last part
/// of its last segment.
result<void> read_span_facts(archive& from, const offsite_span& span,
                             restorable_span& to);

/// Reads such facts only once for a log that does not grow. A running node asks
/// every few minutes, and a part can have 16 MiB.
class facts_reader {
public:
  /// See `read_span_facts`.
  result<void> add(archive& from, const offsite_span& span,
                   restorable_span& to);

  /// Describes the chains of `all` that have a readable log, but no span.
  result<std::vector<restorable_span>>
  remains(archive& from, const object_list& all,
          const std::vector<offsite_span>& spans);

  /// Shape: `all` is a result of `archive::history`.
  void forget_all_but(const object_list& all);

private:
  result<restorable_span> read(archive& from, const stored_object& first,
                               const stored_object& last);

  /// By the name of the last part.
  std::map<std::string, restorable_span> known_;
};

} // namespace jindou::storage::offsite
