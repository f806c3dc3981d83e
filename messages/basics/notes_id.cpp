#include "messages/basics/notes_id.hpp"

#include "messages/basics/hash.hpp"

namespace jindou {

namespace {

constexpr std::string_view notes_infix = "____notes";

/// One number in 1,024 fits, so this many all fail with a chance of e^-97.
constexpr int notes_numbers_max = 100'000;

/// Returns the digits that follow the infix.
std::string notes_number_of(std::uint8_t type, std::string_view ticket) {
  const auto slot = slot_of(hash_of_channel(type, ticket));
  const auto start = hash64{}.add(type).add(ticket).add(notes_infix);
  for (int i = 0; i < notes_numbers_max; ++i) {
    auto digits = std::to_string(i);
    if (slot_of(hash64{start}.add(digits).value()) == slot)
      return digits;
  }
  return {};
}

} // namespace

channel_key notes_channel_of(const channel_key& ticket) {
  auto res = ticket;
  res.id += notes_infix;
  res.id += notes_number_of(ticket.type, ticket.id);
  return res;
}

/// It also accepts a higher number with the same slot. That saves the search,
/// and no group with such an id gets the flag.
std::string_view ticket_of_notes(std::uint8_t type, std::string_view id) {
  if (type != channel_type::group)
    return {};
  auto ticket = id;
  while (!ticket.empty() && ticket.back() >= '0' && ticket.back() <= '9')
    ticket.remove_suffix(1);
  if (ticket.size() == id.size() || !ticket.ends_with(notes_infix))
    return {};
  ticket.remove_suffix(notes_infix.size());
  const auto fits = slot_of(hash_of_channel(type, ticket))
                    == slot_of(hash_of_channel(type, id));
  return fits ? ticket : std::string_view{};
}

} // namespace jindou
