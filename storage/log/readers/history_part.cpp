#include "storage/log/readers/history_part.hpp"

#include "messages/log/commands/command_parts.hpp"
#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::storage {

namespace {

using order = history_range::order;

bool is_of(const jindou::result<command::append_message>& x,
           const channel_key& channel) {
  return x && x->channel_type == channel.type
         && (x->chan_no != 0 || x->channel_id == channel.id);
}

template <class T>
void join(std::vector<T>& to, std::vector<T>& part, order which) {
  if (to.empty())
    return to.swap(part);
  to.insert(which == order::newest ? to.begin() : to.end(),
            std::move_iterator{part.begin()}, std::move_iterator{part.end()});
}

} // namespace

history history_of(const channel_key& channel,
                   std::span<const message_seq> seqs,
                   std::span<const shared_bytes> records,
                   std::span<const stored_message> revised) {
  history res;
  for (std::size_t i = 0; i < records.size(); ++i) {
    if (!revised.empty() && revised.front().seq == seqs[i]) {
      res.messages.push_back(revised.front());
      revised = revised.subspan(1);
      continue;
    }
    auto body = records[i].size() == 0
                  ? jindou::result<command::append_message>{errc::corrupt}
                  : command::decode_append(records[i].span());
    if (body && (body->flags & command::append_flags::expired) != 0)
      continue;
    if (is_of(body, channel))
      res.messages.push_back(
        {records[i], *body, seqs[i], record::peek(records[i].span()).time});
    else
      res.missing.push_back(seqs[i]);
  }
  return res;
}

std::optional<history_range> rest_of(const history_range& page,
                                     std::span<const message_seq> seqs,
                                     std::size_t found) {
  if (found == seqs.size())
    return std::nullopt;
  auto res = page;
  res.limit = static_cast<std::uint32_t>(seqs.size() - found);
  if (page.which == order::newest) {
    res.first = std::max<message_seq>(oldest_of(page), 1);
    res.last = seqs.front() - 1;
    if (res.last < res.first)
      return std::nullopt;
  } else {
    res.first = seqs.back() + 1;
    if (page.last != 0 && res.first > page.last)
      return std::nullopt;
  }
  return res;
}

void add_part(history& to, history&& part, order which) {
  join(to.messages, part.messages, which);
  join(to.missing, part.missing, which);
  to.last_seq = part.last_seq;
  to.own_seq = part.own_seq;
}

} // namespace jindou::storage
