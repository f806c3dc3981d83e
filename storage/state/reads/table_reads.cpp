#include "storage/state/reads/table_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/users/erasure_job.hpp"

#include <utility>

namespace jindou::storage {

result<std::vector<std::string>> uids_on_list(keyed_tables& in, chan_t chan_no,
                                              command::list which) {
  // Rows of one look at a list: a read transaction stays short.
  constexpr std::size_t page_rows = 10'000;
  std::vector<std::string> res;
  for (auto more = true; more;) {
    auto after = res.empty() ? std::string{} : res.back(); // no uid is empty
    TRY(next, members_after(in, chan_no, which, after, page_rows));
    more = next.size() == page_rows;
    for (auto& x : next)
      res.push_back(std::move(x.uid));
  }
  return res;
}

result<std::vector<list_member>> members_after(keyed_tables& in, chan_t chan_no,
                                               command::list which,
                                               std::string_view after,
                                               std::size_t limit) {
  return in.list<list_member>(
    rows_with<member_row>(chan_no, which).after(after), limit);
}

result<std::vector<conversation_row>>
conversations_after(keyed_tables& in, std::string_view uid, std::uint8_t kind,
                    const channel_key& after, std::size_t limit) {
  auto range = rows_with<conversation_row>(uid).after(after);
  return in.list(std::move(range).where(&conversation_row::kind, kind), limit);
}

result<std::vector<stream_state>> streams_of(keyed_tables& in, chan_t chan_no,
                                             std::string_view client_msg_no) {
  return in.list<stream_state>(rows_with<stream_row>(chan_no, client_msg_no));
}

result<message_seq> imported_seq(keyed_tables& in, chan_t chan_no,
                                 message_id id) {
  TRY(row, in.find<moved_row>(chan_no, id));
  return row.value_or(moved_row{}).seq;
}

result<std::optional<std::string>> control_value(keyed_tables& in,
                                                 std::string_view name) {
  TRY(row, in.find<control_row>(name));
  if (!row)
    return std::optional<std::string>{};
  return std::optional<std::string>{as_text(row->bytes)};
}

result<std::map<std::string, std::string>>
control_values_with(keyed_tables& in, std::string_view prefix) {
  std::map<std::string, std::string> res;
  TRY(any, in.may_have_controls(prefix));
  if (!any)
    return res;
  auto add = [&res, prefix](row_values& values) {
    auto x = keyed::take_row<control_row>(values);
    if (!x.name.starts_with(prefix))
      return false;
    res.emplace(std::move(x.name), as_text(x.bytes));
    return true;
  };
  TRY(in.scan(rows_with<control_row>().from(prefix), add));
  return res;
}

result<bool> has_running_erasure(keyed_tables& in, std::string_view uid) {
  TRY(any, in.may_have_controls(running_erasure_prefix));
  if (!any)
    return false;
  TRY(own, control_values_with(in, std::string{running_erasure_prefix}
                                     + erasure_key(uid)));
  return !own.empty();
}

void put_control(keyed_tables& in, std::string_view name, std::string_view x) {
  const auto bytes = as_bytes(x);
  in.put(control_row{std::string{name}, {bytes.begin(), bytes.end()}});
}

} // namespace jindou::storage
