#include "storage/log/history_part.hpp"

#include "messages/command_parts.hpp"
#include "messages/record.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::storage {

namespace {

using order = history_range::order;

bool is_of(const jindou::result<command::append_message>& x,
           const channel_key& channel) {
  return x && (x->flags & command::append_flags::expired) == 0
         && x->channel_type == channel.type
         && (x->chan_no != 0 || x->channel_id == channel.id);
}

message_seq first_of(const history& x) {
  auto a = x.messages.empty() ? x.missing.front() : x.messages.front().seq;
  return x.missing.empty() ? a : std::min(a, x.missing.front());
}

message_seq last_of(const history& x) {
  auto a = x.messages.empty() ? x.missing.back() : x.messages.back().seq;
  return x.missing.empty() ? a : std::max(a, x.missing.back());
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
                   std::span<const shared_bytes> records) {
  history res;
  for (std::size_t i = 0; i < records.size(); ++i) {
    auto body = records[i].size() == 0
                  ? jindou::result<command::append_message>{errc::corrupt}
                  : command::decode_append(records[i].span());
    if (is_of(body, channel))
      res.messages.push_back(
        {records[i], *body, seqs[i], record::peek(records[i].span()).time});
    else
      res.missing.push_back(seqs[i]);
  }
  return res;
}

std::optional<history_range> rest_of(const history_range& page,
                                     const history& part) {
  auto res = page;
  res.limit = static_cast<std::uint32_t>(part.missing.size());
  if (page.which == order::newest) {
    res.first = std::max<message_seq>(oldest_of(page), 1);
    res.last = first_of(part) - 1;
    if (res.last < res.first)
      return std::nullopt;
  } else {
    res.first = last_of(part) + 1;
    if (page.last != 0 && res.first > page.last)
      return std::nullopt;
  }
  return res.limit == 0 ? std::nullopt : std::optional{std::move(res)};
}

void add_part(history& to, history&& part, order which) {
  join(to.messages, part.messages, which);
  join(to.missing, part.missing, which);
  to.last_seq = part.last_seq;
  to.own_seq = part.own_seq;
}

} // namespace jindou::storage
