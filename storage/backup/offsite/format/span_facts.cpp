#include "storage/backup/offsite/format/span_facts.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/log/log_format.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage::offsite {

namespace {

result<void> read_part_facts(archive& from, const stored_object& part,
                             restorable_span& to) {
  namespace log = backup_log;
  TRY(got, from.get(part.name));
  auto frames = as_bytes(got.content);
  if (part.as<log_part>()->from == 0) {
    frames = frames.subspan(std::min(frames.size(), log::segment_magic.size()));
    TRY(header, log::decode_header(log::take_body(frames)));
    to.id = to.id.empty() ? header.history : to.id;
    to.descent = header.descent;
    to.tally = header.tally;
  }
  if (frames.empty())
    return {};
  byte_span last;
  while (!frames.empty())
    last = log::take_body(frames);
  TRY(batch, log::decode_batch(last));
  to.tally = batch.tally;
  return {};
}

backup_log::history_end end_of_part(const stored_object* x) {
  return {x->as<log_part>()->segment, x->as<log_part>()->to};
}

/// Returns the parts of each chain that has no span, in the order of the log.
std::vector<object_refs>
chains_without_span(const object_list& all,
                    const std::vector<offsite_span>& spans) {
  std::map<std::pair<std::string, std::uint64_t>, object_refs> chains;
  for (const auto& x : all)
    if (const auto* part = x.as<log_part>())
      chains[{x.run.data_uuid, part->chain}].push_back(&x);
  for (const auto& x : spans)
    chains.erase({x.data_uuid(), x.chain()});
  std::vector<object_refs> res;
  for (auto& [id, parts] : chains) {
    std::ranges::sort(parts, {}, end_of_part);
    res.push_back(std::move(parts));
  }
  return res;
}

} // namespace

result<void> read_span_facts(archive& from, const offsite_span& span,
                             restorable_span& to) {
  return facts_reader{}.add(from, span, to);
}

result<restorable_span> facts_reader::read(archive& from,
                                           const stored_object& first,
                                           const stored_object& last) {
  if (const auto i = known_.find(last.name); i != known_.end())
    return i->second;
  restorable_span res;
  TRY(read_part_facts(from, first, res));
  if (&first != &last)
    TRY(read_part_facts(from, last, res));
  return known_[last.name] = std::move(res);
}

result<void> facts_reader::add(archive& from, const offsite_span& span,
                               restorable_span& to) {
  if (span.segments.empty())
    return {};
  const auto& parts = span.segments.back().parts;
  const auto facts = read(from, *parts.front(), *parts.back());
  if (!facts) {
    // The descent still orders a span whose last part is damaged.
    if (is_loss(facts.error()))
      static_cast<void>(read_part_facts(from, *parts.front(), to));
    return facts.error();
  }
  to.descent = facts->descent;
  to.tally = facts->tally;
  return {};
}

result<std::vector<restorable_span>>
facts_reader::remains(archive& from, const object_list& all,
                      const std::vector<offsite_span>& spans) {
  std::vector<restorable_span> res;
  for (const auto& parts : chains_without_span(all, spans)) {
    const auto header = std::find_if(parts.rbegin(), parts.rend(), [](auto* x) {
      return x->template as<log_part>()->from == 0;
    });
    if (header == parts.rend())
      continue;
    auto x = read(from, **header, *parts.back());
    if (!x && !is_loss(x.error()))
      return x.error();
    if (!x)
      continue;
    x->history = x->id;
    x->data_uuid = parts.back()->run.data_uuid;
    x->bases_ms = {parts.front()->as<log_part>()->until_ms};
    x->end_ms = parts.back()->as<log_part>()->until_ms;
    x->end = end_of_part(parts.back());
    x->position = x->tally ? x->tally->position : 0;
    res.push_back(*std::move(x));
  }
  return res;
}

void facts_reader::forget_all_but(const object_list& all) {
  std::erase_if(known_, [&all](const auto& x) {
    return !std::ranges::binary_search(all, x.first, {}, &stored_object::name);
  });
}

} // namespace jindou::storage::offsite
