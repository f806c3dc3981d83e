#include "storage/chat/groups/rules/watcher_chats.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/watcher_chat_row.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/policy/audience.hpp"

#include <string>
#include <utility>

namespace jindou::storage {

using keyed::watcher_chat_row;

result<void> note_watcher_message(state& in, const channel_row& group,
                                  std::string_view sender) {
  if (!is_public_group(group.key, group.flags) || sender.empty()
      || sender == well_known::system_uid
      || in.mark().feature_level < eleventh_feature_level)
    return {};
  const std::string uid{sender};
  TRY(is_noted, in.rows().has<watcher_chat_row>(uid, group.key));
  if (is_noted)
    return {};
  TRY(is_member,
      in.rows().has<member_row>(group.chan_no, command::list::subscriber, uid));
  if (!is_member)
    in.rows().put(watcher_chat_row{uid, group.key});
  return {};
}

result<std::vector<channel_key>> view_of(const fetch_watcher_chats& what,
                                         state& of) {
  std::vector<channel_key> res;
  if (of.mark().feature_level < eleventh_feature_level)
    return res;
  TRY(rows, of.rows().list(rows_with<watcher_chat_row>(what.uid),
                           fetch_watcher_chats::chats_max));
  for (auto& x : rows)
    res.push_back(std::move(x.channel));
  return res;
}

} // namespace jindou::storage
