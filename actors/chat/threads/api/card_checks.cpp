#include "actors/chat/threads/api/card_checks.hpp"

#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/card_terms.hpp"

namespace jindou::actors::http {

result<void, api_error> check_pressers(std::string_view payload) {
  const auto pressers = pressers_in(payload);
  command::append_message card;
  card.flags = command::append_flags::no_duplicate_check;
  card.payload = payload;
  if (!pressers || !buttons_of(card))
    return {};
  if (!pressers->is_well_formed)
    return invalid_request("pressable_by must be a list of at most 1000 uids");
  return {};
}

} // namespace jindou::actors::http
