#include "storage/state/formats/line_runs.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/feature_mark.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

using keyed::counted_runs_max;
using keyed::line_run_row;
using keyed::press_run_row;

/// Counts the messages of `runs` above `after` up to `last` that still exist.
template <class Run>
result<message_seq> count_in_runs(const result<std::vector<Run>>& runs,
                                  expired_seqs& expired, message_seq after,
                                  message_seq last) {
  TRY(runs);
  message_seq res = 0;
  for (const auto& x : *runs) {
    if (x.first > last)
      break;
    TRY(to, expired.kept_to(std::min(x.last, last)));
    TRY(from, expired.kept_to(std::max(x.first - 1, after)));
    res += to - std::min(from, to);
  }
  return res;
}

} // namespace

result<bool> line_runs::can_exist() const {
  const auto level = in_.mark().feature_level;
  if (of_.key.type == channel_type::person && level >= seventh_feature_level)
    return has_feature_mark(in_, of_.key);
  return of_.key.type == channel_type::group && level >= sixth_feature_level;
}

bool line_runs::can_have_presses() const {
  return of_.key.type == channel_type::group
         && in_.mark().feature_level >= eighth_feature_level;
}

bool line_runs::takes(const command::append_message& x) const {
  const auto level = in_.mark().feature_level;
  const auto is_group = of_.key.type == channel_type::group;
  if (is_group && is_own_group_line(x))
    return level >= sixth_feature_level;
  return (is_group || of_.key.type == channel_type::person)
         && level >= seventh_feature_level && is_status_line(x);
}

result<void> line_runs::add(message_seq seq, const command::append_message& x) {
  if (!is_quiet_line(x) || !takes(x))
    return {};
  if (of_.key.type == channel_type::person)
    TRY(add_feature_mark(in_, of_.key));
  return extend(seq);
}

result<void> line_runs::add_press(message_seq seq, std::uint64_t card_sender) {
  TRY(before, in_.rows().find<press_run_row>(of_.key, seq - 1));
  press_run_row run{of_.key, seq, seq, card_sender};
  if (before && before->card_sender == card_sender) {
    run.first = before->first;
    in_.rows().drop<press_run_row>(of_.key, seq - 1);
  }
  in_.rows().put(run);
  return extend(seq);
}

result<press_run_row> line_runs::press_run_of(message_seq seq) {
  if (!can_have_presses())
    return press_run_row{};
  TRY(next, in_.rows().list(rows_with<press_run_row>(of_.key).from(seq), 1));
  return next.empty() || next.front().first > seq ? press_run_row{}
                                                  : next.front();
}

result<std::vector<press_run_row>>
line_runs::presses_for_reader(message_seq after) {
  if (reader_ == 0 || !can_have_presses())
    return std::vector<press_run_row>{};
  auto res = in_.rows().list(rows_with<press_run_row>(of_.key).after(after),
                             counted_runs_max);
  if (res)
    std::erase_if(*res, [this](auto& x) { return x.card_sender != reader_; });
  return res;
}

result<void> line_runs::extend(message_seq seq) {
  TRY(before, in_.rows().find<line_run_row>(of_.key, seq - 1));
  if (before)
    in_.rows().drop<line_run_row>(of_.key, seq - 1);
  in_.rows().put(line_run_row{of_.key, seq, before ? before->first : seq});
  return {};
}

result<message_seq> line_runs::count(message_seq after, message_seq last) {
  if (after >= last)
    return message_seq{0};
  TRY(any, can_exist());
  if (!any)
    return message_seq{0};
  expired_seqs expired{in_.rows(), of_};
  TRY(all, count_in_runs(
             in_.rows().list(rows_with<line_run_row>(of_.key).after(after),
                             counted_runs_max),
             expired, after, last));
  if (all == 0)
    return all;
  TRY(unread, count_in_runs(presses_for_reader(after), expired, after, last));
  return all - std::min(all, unread);
}

result<message_seq> line_runs::skip_back(message_seq seq) {
  TRY(any, can_exist());
  if (!any)
    return seq;
  TRY(next, in_.rows().list(rows_with<line_run_row>(of_.key).from(seq), 1));
  if (next.empty() || next.front().first > seq)
    return seq;
  auto res = next.front().first - 1;
  TRY(presses, presses_for_reader(res));
  for (const auto& x : presses)
    if (x.first <= seq)
      res = std::min(x.last, seq);
  return res;
}

} // namespace jindou::storage
