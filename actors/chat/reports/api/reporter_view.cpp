#include "actors/chat/reports/api/reporter_view.hpp"

#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Each search for the end of a membership takes up to 32 reads.
constexpr int membership_searches_max = 8;

} // namespace

waiting<result<reporter_view>>
reporter_view::read(http_call& call, std::string uid, channel_key chat) {
  using keyed::membership_row;
  if (is_foreign_chat(chat))
    co_return errc::not_subscribed;
  fetch_reader_ranges query{
    uid, {chat}, is_since_join(*call.options.config), {}};
  CO_TRY(found, co_await call.read(std::move(query)));
  reporter_view res;
  res.chat_ = chat;
  if (const auto& range = found.front(); range.access == errc::none)
    res.hidden_to_
      = std::max(range.deleted_at, range.is_public ? 0 : range.joined_after);
  else if (range.access != errc::not_subscribed)
    co_return errc{range.access};
  else if (co_await need_watch_access(call, uid, chat))
    res.hidden_to_ = 0;
  if (!has_two_ends(chat)) {
    CO_TRY(rows,
           co_await call.list(keyed::rows_with<membership_row>(chat, uid)));
    res.ended_ = std::move(rows);
    std::erase_if(res.ended_, [](const auto& x) { return !x.has_ended(); });
  }
  if (!res.hidden_to_ && res.ended_.empty())
    co_return errc::not_subscribed;
  co_return res;
}

bool reporter_view::has(const stored_message& x) const {
  return (hidden_to_ && x.seq > *hidden_to_)
         || std::ranges::any_of(ended_, [&x](const auto& one) {
              return x.time >= one.joined_at_ms && x.time <= one.left_at_ms;
            });
}

/// Returns the last message up to `last` that was sent by `time`, or 0.
waiting<result<message_seq>>
reporter_view::last_sent_by(node_call& call, std::uint64_t time,
                            message_seq last) const {
  message_seq res = 0;
  for (message_seq first = 1; first <= last;) {
    const auto middle = first + ((last - first) / 2);
    const history_range range{chat_, first, middle, 1};
    CO_TRY(found, co_await read_applied(call, range));
    const auto& one = found.messages;
    if (!one.empty() && one.front().time > time) {
      last = one.front().seq - 1;
      continue;
    }
    res = one.empty() ? res : one.front().seq;
    first = middle + 1;
  }
  co_return res;
}

void reporter_view::prepend_newest(std::vector<stored_message>& to,
                                   const std::vector<stored_message>& page,
                                   std::size_t limit) const {
  for (auto x = page.rbegin(); x != page.rend() && to.size() < limit; ++x)
    if (has(*x))
      to.insert(to.begin(), *x);
}

waiting<result<std::vector<stored_message>>>
reporter_view::read_before(node_call& call, message_seq seq,
                           std::size_t limit) const {
  std::vector<stored_message> res;
  history_range range{chat_, 1, seq == 0 ? 0 : seq - 1,
                      static_cast<std::uint32_t>(limit)};
  for (int n = 0; seq != 1 && n <= membership_searches_max; ++n) {
    CO_TRY(found, co_await read_applied(call, range));
    const auto& page = found.messages;
    prepend_newest(res, page, limit);
    if (res.size() == limit || page.empty())
      break;
    // The next page ends with the last membership that began before this one.
    const auto before
      = std::find_if(ended_.rbegin(), ended_.rend(), [&page](const auto& x) {
          return x.joined_at_ms <= page.front().time;
        });
    if (before == ended_.rend())
      break;
    CO_TRY(last, co_await last_sent_by(call, before->left_at_ms,
                                       page.front().seq - 1));
    if (last == 0)
      break;
    range.last = last;
  }
  co_return res;
}

} // namespace jindou::actors::http
