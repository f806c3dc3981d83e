#include "actors/node_api/proposal_list.hpp"

#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"
#include "messages/log/entries/record.hpp"

namespace jindou::actors {

namespace {

bool fills_round(std::size_t entries, std::size_t bytes) {
  return entries >= limits::proposal_batch_entries_max
         || bytes >= limits::proposal_batch_bytes_max;
}

} // namespace

void proposal_list::add(data_owner owner, const command::any& x,
                        std::uint64_t time) {
  if (all_.empty() || all_.back().owner != owner
      || fills_round(all_.back().ends.size(), all_.back().block.size()))
    all_.push_back({owner, {}, {}});
  auto& to = all_.back();
  auto begin = to.block.size();
  if (auto e = command::encode(x, to.block); e != errc::none) {
    error_ = e;
    return;
  }
  to.ends.push_back(static_cast<std::uint32_t>(to.block.size()));
  auto rec = std::span{to.block}.subspan(begin);
  auto head = record::peek(rec);
  head.time = time;
  record::stamp(rec, head);
}

data_owners proposal_list::owners() const {
  data_owners res;
  res.reserve(all_.size());
  for (const auto& x : all_)
    res.push_back(x.owner);
  return res;
}

/// The proposals that are submitted together (a wave) are limited to about one
/// log batch, because client SENDs have to wait while they are applied.
std::vector<keyed_records> proposal_list::take_wave() {
  std::vector<keyed_records> wave;
  std::size_t entries = 0;
  std::size_t bytes = 0;
  while (taken_ < all_.size() && !fills_round(entries, bytes)) {
    const auto& x = wave.emplace_back(std::move(all_[taken_++]));
    entries += x.ends.size();
    bytes += x.block.size();
  }
  return wave;
}

} // namespace jindou::actors
