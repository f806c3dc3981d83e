#include "storage/state/applier/queries/reader_ranges.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "messages/policy/audience.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/state/formats/rows.hpp"

#include <optional>

namespace jindou::storage {

namespace {

/// `channel` is one whose readers must be subscribers or observers.
result<reader_range> range_of_subscriber(const fetch_reader_ranges& by,
                                         const channel_key& channel,
                                         state& of) {
  TRY(found,
      of.channels().find(channel.type, without_command_suffix(channel.id)));
  if (found == nullptr)
    return reader_range{errc::not_subscribed};
  TRY(member, of.rows().find<member_row>(found->row.chan_no,
                                         command::list::subscriber, by.uid));
  TRY(observer, member ? std::optional<keyed::observer_row>{}
                       : find_observer(of, found->row, by.uid));
  if (!may_read(
        channel, by.uid,
        {.subscribed = member.has_value(), .observer = observer.has_value()}))
    return reader_range{errc::not_subscribed};
  const auto is_public = is_public_group(channel, found->row.flags);
  if (!by.with_joins || of.mark().feature_level < third_feature_level)
    return reader_range{.is_public = is_public};
  if (observer)
    return reader_range{errc::none, 0, observer->after_seq,
                        observer->joined_at_ms, is_public};
  TRY(join, of.rows().find<keyed::join_row>(found->row.key, by.uid));
  if (join)
    return reader_range{errc::none, 0, join->after_seq, join->joined_at_ms,
                        is_public};
  return reader_range{errc::none, 0, 0, member->since, is_public};
}

} // namespace

reader_range range_of_reader(const fetch_reader_ranges& by,
                             const channel_key& channel,
                             served_replicas& replicas) {
  if (!needs_reader_facts(channel, by.uid))
    return {may_read(channel, by.uid) ? errc::none : errc::not_subscribed};
  const auto found
    = replicas.read(owner_of_subscribers(channel), [&](state& of) {
        return range_of_subscriber(by, channel, of);
      });
  return found ? *found : reader_range{found.error()};
}

jindou::result<std::vector<reader_range>>
reader_ranges_of(const fetch_reader_ranges& what, served_replicas& replicas) {
  const auto own = data_owner::user(what.uid);
  const auto held = replicas.hold();
  const auto range_in
    = [&](const channel_key& channel) -> jindou::result<reader_range> {
    TRY(chat, replicas.read(own, [&](state& of) {
      return of.rows().find<conversation_row>(what.uid, channel);
    }));
    auto range = range_of_reader(what, channel, replicas);
    range.deleted_at = chat ? chat->deleted_at : 0;
    return range;
  };
  auto res = values_of(replicas.each(what.channels, range_in));
  if (replicas.dead())
    return errc::disk_failed;
  return res;
}

} // namespace jindou::storage
