#include "storage/chat/history/retry_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "storage/chat/marks/mark_reads.hpp"

namespace jindou::storage {

namespace {

/// True if the membership in which the user got the message still lasts. A
/// command is due until it is acknowledged, and nobody can edit it.
result<bool> still_receives(const fetch_retries::message& x, state& in) {
  if (has_two_ends(x.channel) || is_command_channel(x.channel.id) || x.seq == 0)
    return true;
  TRY(found, in.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr
      || (found->row.flags & command::channel_flags::disband) != 0)
    return false;
  TRY(observer, find_observer(in, found->row, x.uid));
  if (observer)
    return x.seq > observer->after_seq;
  TRY(reads, takes_part(in, x.channel, found, x.uid));
  if (!reads)
    return false;
  TRY(joined, joined_after(in, x.channel, x.uid));
  return x.seq > joined;
}

} // namespace

result<retry_verdict> view_of(const fetch_retries::message& what, state& of,
                              message_lifetimes* lifetimes) {
  TRY(receives, still_receives(what, of));
  if (!receives)
    return retry_verdict::skip;
  TRY(same,
      view_of(fetch_readable::message{what.channel, what.seq}, of, lifetimes));
  return same ? retry_verdict::as_sent : retry_verdict::changed;
}

} // namespace jindou::storage
