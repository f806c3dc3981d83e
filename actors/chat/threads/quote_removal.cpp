#include "actors/chat/threads/quote_removal.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/raft/cache_validity.hpp"
#include "messages/text/number_list.hpp"

#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// A deletion must still respond within `limits::request_deadline`.
constexpr std::int64_t quote_removal_ms_per_call = 2'000;

constexpr std::size_t quote_scan_page_messages = 512;

/// Reading this many messages costs about as much as writing a row.
constexpr std::size_t quote_scan_reads_per_row = 8;

waiting<result<void>> drop_quotes(node_call& call,
                                  std::vector<keyed::quote_row> rows) {
  std::vector<history_range> ranges;
  ranges.reserve(rows.size());
  for (const auto& x : rows)
    ranges.push_back(
      {x.channel, x.seq, x.seq, 1, history_range::order::oldest});
  const auto found = co_await read_applied_all(call, ranges);
  proposal_list all;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    CO_TRY(found[i]);
    const auto& reply = found[i]->messages;
    all.add(rows[i].channel,
            quote_drop_of(rows[i], reply.empty() ? nullptr : &reply.front()));
  }
  co_return first_error(co_await call.propose_all(std::move(all)));
}

/// Notes the quotes of the next messages from before feature level 10. `range`
/// is the value with the name `keyed::quote_scan_name`.
waiting<result<std::size_t>> scan_for_quotes(node_call& call, group_id group,
                                             std::string range) {
  log_cursor from{group};
  record::log_index last = 0;
  if (std::string_view text = range; take_number(text, from.passed))
    take_number(text, last);
  log_page_request query{.page = {{from}},
                         .messages_max = quote_scan_page_messages,
                         .with_imported = true,
                         .only_kept = true};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  if (page.cursors.front().applied == 0)
    co_return errc::unavailable;
  proposal_list all;
  for (const auto& x : page.messages)
    for (const auto& parent : quotes_of(x.stored.body))
      if (parent.seq < x.stored.seq)
        all.add(
          data_owner::group(group),
          command::quote_put{x.channel, parent.seq, x.stored.seq, parent.id});
  // In one list, the position could be applied after a failed proposal.
  CO_TRY(noted, co_await call.propose_all(std::move(all)));
  command::control_put rest{std::string{keyed::quote_scan_name}, {}};
  if (const auto passed = page.cursors.front().passed; passed < last)
    append_numbers(rest.value, passed, last);
  const std::vector<command::any> progress{std::move(rest)};
  CO_TRY(co_await call.propose(data_owner::group(group), progress));
  co_return 1 + noted.size()
    + (page.messages.size() / quote_scan_reads_per_row);
}

} // namespace

waiting<result<std::size_t>> remove_some_quotes(node_call call,
                                                group_id group) {
  const fetch_stale_quotes query{group};
  CO_TRY(stale, co_await call.read_local(query));
  const auto count = stale.rows.size();
  if (count == 0 && !stale.scan.empty())
    co_return co_await scan_for_quotes(call, group, std::move(stale.scan));
  if (count != 0)
    CO_TRY(co_await drop_quotes(call, std::move(stale.rows)));
  co_return count;
}

waiting<void> remove_quotes_of(node_call& call, channel_key channel) {
  const fetch_stale_quotes query{call.group_of(data_owner::channel(channel)),
                                 channel};
  const auto end = boot_clock_ms() + quote_removal_ms_per_call;
  for (auto in_time = true; in_time; in_time = boot_clock_ms() < end) {
    auto stale = co_await call.read_local(query);
    if (!stale || stale->rows.empty())
      co_return;
    if (const auto done = co_await drop_quotes(call, std::move(stale->rows));
        !done)
      co_return;
  }
}

} // namespace jindou::actors
