#include "storage/chat/imports/imported_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/imports/imported_reading_row.hpp"
#include "messages/text/number_list.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <string>

namespace jindou::storage {

namespace {

/// Commands are left where they are, because devices would run them again.
bool is_reversed_import(const channel& x) {
  const auto& row = x.row;
  return row.hidden_to < row.moved_to && row.moved_to == x.head.last_seq
         && !is_command_channel(row.key.id)
         && in_stored_order(row.key) != row.key;
}

} // namespace

result<message_seq> imported_read_to(state& in, const channel_row& of,
                                     std::string_view uid, message_seq above) {
  if (of.moved_to <= above || in.mark().feature_level < tenth_feature_level)
    return message_seq{0};
  for (const auto name : {uid, std::string_view{}}) {
    TRY(found, in.rows().find<keyed::imported_reading_row>(of.key, name));
    if (found)
      return message_seq{found->counts_as_read ? of.moved_to : 0};
  }
  return message_seq{0};
}

void request_search_for_reversed_chats(state& in) {
  if (in.mark().next_chan > 1)
    put_control(in.rows(), reversed_chats::position_name, "1");
}

result<std::optional<reversed_chats>> next_reversed_chats(state& in) {
  TRY(stored, control_value(in.rows(), reversed_chats::position_name));
  const auto position = stored.value_or("");
  std::uint64_t number = 0;
  if (std::string_view text = position; !take_number(text, number))
    return std::optional<reversed_chats>{};
  reversed_chats res;
  const auto end = std::min<std::uint64_t>(number + fetch_repairs::rows_max,
                                           in.mark().next_chan);
  for (; number < end && res.chats.size() < res.chats_max; ++number) {
    TRY(found, in.channels().find(static_cast<chan_t>(number)));
    if (found != nullptr && is_reversed_import(*found))
      res.chats.push_back(found->row.key);
  }
  if (number < in.mark().next_chan)
    res.next = std::to_string(number);
  return std::optional{std::move(res)};
}

} // namespace jindou::storage
