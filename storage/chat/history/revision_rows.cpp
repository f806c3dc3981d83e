#include "storage/chat/history/revision_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

std::optional<stored_message> message_of(revision_row x) {
  const shared_bytes bytes{std::move(x.record)};
  auto head = record::read(bytes.span());
  auto body = command::decode_append(bytes.span());
  if (!head || !body)
    return std::nullopt;
  return stored_message{bytes,     *body,     x.seq,    head->time,
                        x.updated, x.version, x.deleted};
}

std::uint64_t revision_range::value_of(const revision_key& x) const {
  if (by == order::seq)
    return x.seq;
  return by == order::entry ? x.entry : x.change;
}

bool revision_range::contains(const revision_key& x) const {
  auto at = value_of(x);
  return at >= first && at <= last && (x.deleted || !only_deleted)
         && (x.chan_no == chan_no || !of_one_channel());
}

void revision_range::arrange(std::vector<revision_key>& all) const {
  std::ranges::sort(all, [this](const auto& a, const auto& b) {
    return descending ? value_of(a) > value_of(b) : value_of(a) < value_of(b);
  });
  all.resize(std::min<std::uint64_t>(all.size(), limit));
}

} // namespace jindou::storage
