#include "messages/chat/history/message_details.hpp"

#include "messages/chat/groups/group_line_type.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/text/has_bytes.hpp"
#include "messages/wire/strict_payload.hpp"

#include <array>
#include <string>
#include <string_view>

namespace jindou {

namespace {

/// A back end must never ignore a press that the replicas take as the first.
bool reads_alike_everywhere(std::string_view payload,
                            const reply_claim& claim) {
  const auto found = wire::check_payload(payload, "");
  return !claim.is_unusual
         && (found == wire::payload_check::good
             || found == wire::payload_check::bad_type);
}

} // namespace

std::uint16_t line_flags_of(const command::append_message& x) {
  using namespace command::detail_flags;
  const auto is_from_system = x.from_uid == well_known::system_uid;
  if ((!is_from_system && !x.is_from_back_end())
      || !has_bytes(x.payload, std::to_string(group_line_type)))
    return 0;
  const std::array<std::string, 1> keys{"action"};
  const auto fields = search::read_fields(x.payload, keys);
  if (!fields || fields->type != group_line_type)
    return 0;
  const auto is_status
    = x.is_from_back_end() && fields->text("action") == "status";
  return (is_from_system ? system_line : 0) | (is_status ? status_line : 0);
}

command::message_details details_of_press(const command::append_message& x,
                                          const reply_claim& claim,
                                          bool since_join) {
  using namespace command::detail_flags;
  const auto version = claim.card_version;
  command::message_details res{0, version.value_or(0), claim.label,
                               claim.quote};
  if (version)
    res.flags |= names_version;
  if (version && claim.card_time != 0) {
    res.flags |= names_edit_time;
    res.quote = static_cast<std::uint32_t>(claim.card_time);
  }
  if (since_join)
    res.flags |= history_since_join;
  if (!reads_alike_everywhere(x.payload, claim))
    res.flags |= unreadable;
  if (claim.has_other_content)
    res.flags |= other_content;
  return res;
}

} // namespace jindou
