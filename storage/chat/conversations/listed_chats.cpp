#include "storage/chat/conversations/listed_chats.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"

namespace jindou::storage {

result<bool> has_muted(state& of, const std::string& uid,
                       const channel_key& channel) {
  TRY(row, of.rows().find<keyed::settings_row>(uid, channel));
  return row && row->mute;
}

listed_chat listed_chat_of(served_replicas& replicas, const std::string& uid,
                           const conversation_view& x, attention_depth depth,
                           listing_rules rules) {
  auto chat = replicas.read(data_owner::channel(x.channel), [&](state& in) {
    return attended_chat_of(in, uid, x, depth, rules);
  });
  if (!chat
      || (depth == attention_depth::is_alerting && !chat->now().gets_alerts()))
    return {};
  if (x.archived_until != 0 || chat->now().is_alerting()) {
    const auto muted = replicas.read(data_owner::user(uid), [&](state& in) {
      return has_muted(in, uid, x.channel);
    });
    chat->facts.muted = muted && *muted;
  }
  const auto res = chat->now();
  return {.is_listed = res.is_listed,
          .is_archived = res.is_archived,
          .is_unread = res.is_unread(),
          .flags = chat->flags,
          .is_alerting = res.is_alerting(),
          .is_deleted = chat->facts.may_read && !res.is_listed,
          .has_messages = chat->facts.newest > chat->view.deleted_at};
}

std::vector<listed_chat> listed_chats_of(const fetch_listed_chats& what,
                                         served_replicas& replicas,
                                         message_lifetimes* lifetimes) {
  const auto held = replicas.hold();
  return replicas.each(what.chats, [&](const conversation_view& x) {
    return listed_chat_of(replicas, what.uid, x, attention_depth::is_unread,
                          {lifetimes, what.since_join});
  });
}

} // namespace jindou::storage
