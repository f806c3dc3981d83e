#include "actors/http/api/threads/card_checks.hpp"

#include "messages/threads/card.hpp"
#include "messages/threads/card_terms.hpp"

namespace jindou::actors::http {

result<void, api_error> check_pressers(const http_call& call,
                                       std::string_view payload) {
  const auto pressers = pressers_in(payload);
  command::append_message card;
  card.flags = command::append_flags::no_duplicate_check;
  card.payload = payload;
  if (!pressers || !buttons_of(card))
    return {};
  if (!pressers->is_well_formed)
    return invalid_request("pressable_by must be a list of at most 1000 uids");
  if (call.options.node.awaits_level(ninth_feature_level))
    return error_of(errc::unavailable);
  if (!call.options.node.has_level(ninth_feature_level))
    return needs_finalize("a card with pressable_by");
  return {};
}

} // namespace jindou::actors::http
