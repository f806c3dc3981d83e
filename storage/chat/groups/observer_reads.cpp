#include "storage/chat/groups/observer_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "storage/chat/marks/mark_reads.hpp"

#include <utility>

namespace jindou::storage {

namespace {

bool is_observed(const channel_row& x) {
  return (x.flags & command::channel_flags::observed) != 0;
}

} // namespace

result<std::optional<keyed::observer_row>>
find_observer(state& in, const channel_row& of, std::string_view uid) {
  if (!is_observed(of))
    return std::optional<keyed::observer_row>{};
  return in.rows().find<keyed::observer_row>(of.key, uid);
}

result<bool> is_observer(state& in, const channel_row& of,
                         std::string_view uid) {
  if (!is_observed(of))
    return false;
  return in.rows().has<keyed::observer_row>(of.key, uid);
}

result<std::vector<std::string>> observers_of(state& in,
                                              const channel_row& of) {
  std::vector<std::string> res;
  if (!is_observed(of))
    return res;
  TRY(all, in.rows().list(rows_with<keyed::observer_row>(of.key)));
  res.reserve(all.size());
  for (auto& x : all)
    res.push_back(std::move(x.uid));
  return res;
}

result<reader_facts> place_of_reader(state& in, const channel_row& of,
                                     std::string_view uid) {
  TRY(subscribed,
      in.rows().has<member_row>(of.chan_no, command::list::subscriber, uid));
  if (subscribed)
    return reader_facts{.subscribed = true};
  TRY(observer, is_observer(in, of, uid));
  return reader_facts{.observer = observer};
}

bool alerts_observers(const channel_row& x) {
  return (x.flags & command::channel_flags::alerts_observers) != 0;
}

policy::attention_facts attention_facts_of(const channel_row& of,
                                           std::string_view uid,
                                           reader_facts place) {
  return {may_read(of.key, uid, place), place.observer, alerts_observers(of)};
}

result<message_seq> reads_after(state& in, const channel_key& key,
                                const std::string& uid, bool observes) {
  if (!observes)
    return joined_after(in, key, uid);
  TRY(row, in.rows().find<keyed::observer_row>(key, uid));
  return row.value_or(keyed::observer_row{}).after_seq;
}

result<bool> is_announced(state& in, const channel_key& key,
                          const std::string& uid, message_seq seq) {
  if (in.mark().feature_level < eighth_feature_level)
    return false;
  TRY(row, in.rows().find<keyed::alert_row>(key, uid));
  return row && row->last_seq >= seq;
}

result<bool> is_new_observer(state& in, const channel_key& key,
                             std::string_view uid, std::uint64_t after) {
  if (key.type != channel_type::group)
    return false;
  TRY(found, in.channels().find(key.type, key.id));
  if (found == nullptr)
    return result<bool>{false};
  TRY(x, find_observer(in, found->row, uid));
  return x && x->position > after;
}

} // namespace jindou::storage
