#include "storage/chat/marks/marked_chats.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/users/privacy_tables.hpp"
#include "storage/chat/marks/mark_reads.hpp"

#include <utility>

namespace jindou::storage {

namespace {

/// Calls `read` with the replica of a channel, and with a user's conversation
/// with that channel.
template <class T>
jindou::result<T> read_marked_chat(served_replicas& all, const std::string& uid,
                                   const channel_key& channel, auto read) {
  TRY(row, all.read(data_owner::user(uid), [&](state& of) {
    return of.rows().find<conversation_row>(uid, channel);
  }));
  return all.read(data_owner::channel(channel),
                  [&](state& of) -> result<T> { return read(of, row); });
}

jindou::result<bool> hides_read_marks(served_replicas& all,
                                      const std::string& uid) {
  return all.read(data_owner::user(uid), [&](state& of) -> result<bool> {
    if (of.mark().feature_level < fourth_feature_level)
      return false;
    TRY(row, of.rows().find<keyed::privacy_row>(uid));
    return row.value_or(keyed::privacy_row{}).hide_read_marks;
  });
}

} // namespace

jindou::result<std::vector<mark_facts>> marks_of(const fetch_mark_facts& what,
                                                 served_replicas& all) {
  const auto held = all.hold();
  jindou::result<bool> hides = false;
  const std::string* previous_uid = nullptr;
  return values_of(
    all.each(what.chats, [&](const auto& x) -> jindou::result<mark_facts> {
      if (previous_uid == nullptr || *previous_uid != x.uid || !hides)
        hides = hides_read_marks(all, x.uid);
      TRY(hides);
      previous_uid = &x.uid;
      auto one = read_marked_chat<mark_facts>(
        all, x.uid, x.channel, [&](state& in, const auto& row) {
          return mark_facts_of(in, x, what.members_max,
                               row ? std::optional{row->read_to}
                                   : std::nullopt);
        });
      if (one)
        one->hides_reading = *hides;
      return one;
    }));
}

std::vector<std::optional<fully_read>> marks_of(const fetch_fully_read& what,
                                                served_replicas& all) {
  using answer = std::optional<fully_read>;
  const auto held = all.hold();
  return all.each(what.chats, [&](const auto& x) {
    const auto one = read_marked_chat<answer>(
      all, x.uid, x.channel, [](state& in, const auto& row) -> result<answer> {
        return row ? fully_read_of(in, *row) : answer{};
      });
    return one ? *one : answer{};
  });
}

} // namespace jindou::storage
