#include "storage/state/overlays/sender_notes.hpp"

namespace jindou::storage {

namespace {

bool says_more(const last_sent& x, const last_sent& known) {
  if (x == dropped_sender)
    return true;
  if (x.exact != known.exact)
    return x.exact;
  return x.exact ? x.seq > known.seq : x.seq < known.seq;
}

} // namespace

bool sender_notes::sent(std::string_view uid, message_seq seq) {
  auto i = notes_.find(uid);
  auto added = i == notes_.end();
  if (added)
    i = notes_.emplace(uid, note{}).first;
  auto& x = i->second;
  x.last = seq == 0 ? dropped_sender : last_sent{seq, true};
  if (!std::exchange(x.fresh, true))
    fresh_.push_back(i);
  return added;
}

bool sender_notes::found(std::string_view uid, last_sent found) {
  auto [i, added] = notes_.try_emplace(std::string{uid});
  auto& x = i->second;
  if (added || (!x.fresh && says_more(found, x.last))) {
    x.last = found;
    await_compaction(x);
  }
  return added;
}

void sender_notes::compacted() {
  for (auto i : written_) {
    auto& x = i->second;
    if (!x.written)
      // The sender's last message changed after this compaction step was
      // prepared, so a later step must write the sender's row again.
      continue;
    x.open = x.written = false;
    --open_;
    if (!x.fresh)
      notes_.erase(i);
  }
  written_.clear();
}

} // namespace jindou::storage
