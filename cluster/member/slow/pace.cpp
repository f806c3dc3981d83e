#include "cluster/member/slow/pace.hpp"

#include "messages/basics/little_endian.hpp"

#include <algorithm>

namespace jindou::cluster {

namespace {

/// A peer is late if its delay exceeds this, and three times that of the
/// majority. From about this delay on, a leader can grant no read lease.
constexpr std::int64_t late_delay_ms = 300;

/// A peer must be late for this many ticks (750 ms). The election that follows
/// takes up to 2 s, and a change then waits up to 1.3 s for the read leases.
/// The sum must stay below the request timeout.
constexpr unsigned late_ticks_max = 15;

/// A link or a store stays slow for this many ticks (2.5 s), which covers an
/// election. It often recovers as soon as the member has no load.
constexpr unsigned slow_hold_ticks = 50;

/// A write is slow after this many ticks. Five ticks later, the leader would
/// step down without choosing a successor.
constexpr unsigned slow_write_ticks = 15;

/// The applier is slow if an entry waits for this many ticks (2 s).
constexpr unsigned slow_apply_ticks = 40;

} // namespace

void link_pace::tick(sample now) {
  hold_ticks_ -= std::min(hold_ticks_, 1U);
  if (now.majority_ms == 0
      || now.delay_ms <= std::max(late_delay_ms, 3 * now.majority_ms)) {
    // A punctual tick counts twice, so that the pauses of a busy machine do not
    // add up.
    late_ticks_ -= std::min(late_ticks_, 2U);
    return;
  }
  late_ticks_ = std::min(late_ticks_ + 1, late_ticks_max);
  if (late_ticks_ == late_ticks_max && now.alive)
    hold_ticks_ = slow_hold_ticks;
}

bool link_pace::late() const {
  return late_ticks_ == late_ticks_max || slow();
}

void store_pace::tick() {
  hold_ticks_ -= std::min(hold_ticks_, 1U);
}

void store_pace::note(group_id group, sample now) {
  auto& x = groups_[group];
  // The log is shorter after a snapshot has replaced the replica.
  if (now.applied >= std::min(x.awaited, now.appliable))
    x = {.awaited = now.appliable};
  else
    ++x.ticks;
  if (now.write_ticks >= slow_write_ticks || x.ticks >= slow_apply_ticks)
    hold_ticks_ = slow_hold_ticks;
}

byte_vector encode(pace_report x) {
  byte_vector out;
  append_le(out, x.late_peers);
  append_le(out, x.slow_links);
  append_le(out, static_cast<std::uint8_t>(x.slow_store));
  return out;
}

std::optional<pace_report> decode_pace_report(byte_span bytes) {
  le_reader in{bytes};
  const pace_report x{in.number<std::uint8_t>(), in.number<std::uint8_t>(),
                      in.number<std::uint8_t>() != 0};
  return in.good() ? std::optional{x} : std::nullopt;
}

} // namespace jindou::cluster
