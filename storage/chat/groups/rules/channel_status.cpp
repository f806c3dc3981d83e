#include "storage/chat/groups/rules/channel_status.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/send_ban.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/chat/groups/rules/apply_sanctions.hpp"
#include "storage/chat/pins/apply_pins.hpp"

namespace jindou::storage {

result<void> note_status(state& in, raft::log_index index, const channel_row& x,
                         std::uint32_t before) {
  using namespace command::channel_flags;
  if (((x.flags ^ before) & (ban | disband | send_ban)) == 0)
    return {};
  // The flags of a user are not shown to the user's peers.
  if (x.key.type == channel_type::person) {
    if (((x.flags ^ before) & send_ban & send_ban_flag_of(x.key)) != 0)
      TRY(note_send_ban(in, x.key, (x.flags & send_ban) != 0));
    change_marks{in, index}.bans(x.key);
    return (before & ~x.flags & ban) != 0 ? note_lifted_ban(in, x.key)
                                          : result<void>{};
  }
  if ((x.flags & disband) != 0)
    TRY(drop_pins(in, index, x.key));
  return change_marks{in, index}.profile(x.key);
}

result<void> note_send_ban(state& in, const channel_key& of, bool banned) {
  if (in.mark().feature_level < eleventh_feature_level)
    return {};
  TRY(last, in.rows().find<keyed::send_ban_row>(of));
  in.rows().put(keyed::send_ban_row{of, last ? last->version + 1 : 1, banned});
  return {};
}

bool has_settings(std::uint32_t flags) {
  using namespace command::channel_flags;
  return (flags & ~(exists | has_lifetimes)) != 0;
}

bool is_frozen(const channel_row& x) {
  return (x.flags & command::channel_flags::frozen) != 0;
}

bool is_frozen_for(const channel_row& x, const command::append_message& body) {
  return is_frozen(x) && (body.flags & command::append_flags::of_back_end) == 0;
}

result<errc> check_not_frozen(state& in, const channel_key& channel) {
  TRY(found, in.channels().find(channel.type, channel.id));
  return found != nullptr && is_frozen(found->row) ? errc::frozen : errc::none;
}

} // namespace jindou::storage
