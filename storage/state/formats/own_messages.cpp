#include "storage/state/formats/own_messages.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/kept_unread_row.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/text/number_list.hpp"

#include <algorithm>
#include <string>

namespace jindou::storage {

namespace {

using keyed::kept_unread_row;

own_messages own_messages_in(const kept_unread_row& x) {
  own_messages res{x.answered_to};
  std::string_view left = x.runs;
  message_seq first = 0;
  message_seq last = 0;
  while (take_number(left, first) && take_number(left, last))
    res.kept.push_back({first, last});
  return res;
}

bool can_keep_unread(state& in) {
  return in.mark().feature_level >= sixth_feature_level;
}

} // namespace

result<own_messages> own_messages_of(state& in, channel& of,
                                     std::string_view uid, message_seq above) {
  if (of.head.last_seq <= above)
    return own_messages{};
  TRY(last, in.channels().last_of(of, uid));
  const auto sender = last.seq != 0 ? sender_digest(uid) : 0;
  if (!last.exact || last.seq <= above)
    return own_messages{.sender = sender};
  if (!can_keep_unread(in))
    return own_messages{last.seq, {}, sender};
  TRY(row, in.rows().find<kept_unread_row>(of.row.key, uid));
  auto res = row ? own_messages_in(*row) : own_messages{};
  if (res.kept.empty() || res.kept.back().last != last.seq)
    res = {last.seq};
  res.sender = sender;
  return res;
}

result<void> note_kept_unread(state& in, channel& of,
                              const command::append_message& x) {
  if ((x.flags & command::append_flags::keeps_unread) == 0
      || !can_keep_unread(in))
    return {};
  // The replicas must agree, but know different senders up to these messages.
  TRY(unnoted, in.channels().last_unnoted(of));
  TRY(own, own_messages_of(in, of, x.from_uid,
                           std::max<message_seq>(unnoted, of.row.hidden_to)));
  auto& runs = own.kept;
  const message_seq seq = of.head.last_seq + 1;
  if (!runs.empty() && runs.back().last + 1 == seq)
    runs.back().last = seq;
  else
    runs.push_back({seq, seq});
  if (runs.size() > kept_unread_row::runs_max)
    runs.erase(runs.begin());
  kept_unread_row row{of.row.key, std::string{x.from_uid}, own.answered_to};
  for (const auto& one : runs)
    append_numbers(row.runs, one.first, one.last);
  in.rows().put(row);
  return {};
}

} // namespace jindou::storage
