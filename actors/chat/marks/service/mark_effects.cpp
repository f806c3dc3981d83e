#include "actors/chat/marks/service/mark_effects.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou::actors {

namespace {

/// Every stored sequence number has 32 bits.
std::uint32_t up_to_last(message_seq x, const mark_facts& facts) {
  return static_cast<std::uint32_t>(std::min(x, facts.last_seq));
}

} // namespace

void ask_for_facts(const std::string& uid, std::span<const asked_mark> marks,
                   fetch_mark_facts& to) {
  for (const auto& x : marks)
    to.chats.push_back({uid, x.channel});
}

bool decides_marks(std::span<const asked_mark> marks,
                   std::span<const mark_facts> known) {
  return std::ranges::equal(marks, known, [](const auto& x, const auto& facts) {
    return facts.readable && x.delivered_seq <= facts.last_seq;
  });
}

std::optional<command::conversation_mark>
conversation_mark_of(const std::string& uid, const asked_mark& x,
                     const mark_facts& facts) {
  const auto seq = up_to_last(x.read_seq, facts);
  if (facts.denied || seq <= facts.read_to.value_or(0))
    return std::nullopt;
  return command::conversation_mark{uid, x.channel, seq, !facts.read_to};
}

std::optional<command::receipt_mark> receipt_mark_of(const std::string& uid,
                                                     const asked_mark& x,
                                                     const mark_facts& facts) {
  const auto read = facts.hides_reading ? 0 : up_to_last(x.read_seq, facts);
  const auto delivered = up_to_last(x.delivered_seq, facts);
  if (!facts.stored
      || (read <= facts.stored->read_seq
          && delivered <= facts.stored->delivered_seq))
    return std::nullopt;
  return command::receipt_mark{facts.chan_no, uid, read, delivered};
}

} // namespace jindou::actors
