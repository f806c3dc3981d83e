#include "storage/chat/threads/thread_rules.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/threads/card_rules.hpp"
#include "storage/chat/threads/thread_reads.hpp"
#include "storage/state/formats/feature_mark.hpp"

namespace jindou::storage {

namespace {

/// If this node's copy of the parent is corrupt, it accepts the claim. It then
/// agrees with the other replicas on each true claim.
bool is_claimed_parent(const command::reply_link& x, byte_span rec) {
  const auto parent = intact_message(rec);
  return !parent || parent->message_id == x.parent_id;
}

result<void> join_thread(keyed_tables& rows, const keyed::reply_root_row& x,
                         bool can_expire) {
  TRY(found, rows.find<keyed::thread_row>(x.channel, x.root));
  auto thread = found.value_or(keyed::thread_row{x.channel, x.root});
  ++thread.replies;
  thread.last_reply = x.seq;
  thread.can_expire = thread.can_expire || can_expire;
  rows.put(thread);
  rows.put(keyed::thread_reply_row{x.channel, x.root, x.seq});
  rows.put(x);
  return {};
}

/// Does nothing for a reply that has left at an earlier stage.
result<void> leave_thread(keyed_tables& rows, const keyed::reply_root_row& x) {
  TRY(listed, rows.find<keyed::thread_reply_row>(x.channel, x.root, x.seq));
  if (!listed)
    return {};
  rows.drop<keyed::thread_reply_row>(x.channel, x.root, x.seq);
  TRY(thread, rows.find<keyed::thread_row>(x.channel, x.root));
  if (thread && thread->replies > 1) {
    --thread->replies;
    rows.put(*thread);
  } else {
    rows.drop<keyed::thread_row>(x.channel, x.root);
  }
  return {};
}

} // namespace

result<void> add_to_thread(state& in, channel& of,
                           const command::append_message& x) {
  const auto& key = of.row.key;
  const auto seq = of.head.last_seq;
  if (x.reply.parent_seq >= seq)
    return {};
  TRY(parent, current_record(in, of, x.reply.parent_seq));
  if (!parent || !is_claimed_parent(x.reply, *parent))
    return {};
  if (x.reply.choice != 0)
    TRY(add_press(in, of, x, *parent));
  TRY(root, thread_root_of(in, key, x.reply.parent_seq));
  TRY(join_thread(in.rows(), {key, seq, root}, x.expire != 0));
  return add_feature_mark(in, key);
}

result<void> drop_message_rows(table_tag<keyed::thread_reply_row>,
                               const leaving_messages& x) {
  auto& rows = x.in.rows();
  const auto& channel = x.of.row.key;
  TRY(any, has_replies(x.in, channel));
  if (!any)
    return {};
  if (x.stage == message_stage::purge) {
    rows.drop<keyed::thread_reply_row>(channel);
    rows.drop<keyed::thread_row>(channel);
    return {};
  }
  TRY(all,
      rows_up_to(rows, rows_with<keyed::reply_root_row>(channel).from(x.first),
                 x.last));
  for (const auto& one : all)
    TRY(leave_thread(rows, one));
  return {};
}

} // namespace jindou::storage
