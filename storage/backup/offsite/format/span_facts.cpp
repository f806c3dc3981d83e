#include "storage/backup/offsite/format/span_facts.hpp"

#include "storage/backup/log/log_format.hpp"

#include <algorithm>

namespace jindou::storage::offsite {

namespace {

result<void> read_part_facts(archive& from, const stored_object& part,
                             restorable_span& to) {
  namespace log = backup_log;
  const auto got = from.get(part.name);
  if (!got)
    return got.error();
  auto frames = as_bytes(got->content);
  if (part.as<log_part>()->from == 0) {
    frames = frames.subspan(std::min(frames.size(), log::segment_magic.size()));
    const auto header = log::decode_header(log::take_body(frames));
    if (!header)
      return header.error();
    to.descent = header->descent;
    to.tally = header->tally;
  }
  if (frames.empty())
    return {};
  byte_span last;
  while (!frames.empty())
    last = log::take_body(frames);
  const auto batch = log::decode_batch(last);
  if (!batch)
    return batch.error();
  to.tally = batch->tally;
  return {};
}

} // namespace

result<void> read_span_facts(archive& from, const offsite_span& span,
                             restorable_span& to) {
  if (span.segments.empty())
    return {};
  const auto& parts = span.segments.back().parts;
  auto done = read_part_facts(from, *parts.front(), to);
  return done && parts.size() > 1 ? read_part_facts(from, *parts.back(), to)
                                  : done;
}

} // namespace jindou::storage::offsite
