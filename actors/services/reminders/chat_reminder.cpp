#include "actors/services/reminders/chat_reminder.hpp"

#include "messages/basics/number_list.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// After an outage, the messages in the logs are overdue. The first chat of a
/// user then waits this long for the chats of the other Raft groups.
constexpr std::int64_t gather_ms_max = 10'000;

/// A check that is at least this far away will see a new message, whatever the
/// clock of its node says.
constexpr std::int64_t far_check_ms = 3'600'000;

} // namespace

chat_reminder::chat_reminder(keyed::reminder_row stored)
    : stored_(stored), row_(std::move(stored)) {
  std::string_view text = row_.waiting;
  for (noted_message x; take_number(text, x.seq) && take_number(text, x.sent_ms)
                        && take_number(text, x.marks_from_ms)
                        && take_number(text, x.urgency);)
    noted_.push_back(x);
}

keyed::reminder_row chat_reminder::row() const {
  auto res = row_;
  res.waiting.clear();
  for (const auto& x : noted_)
    append_numbers(res.waiting, x.seq, x.sent_ms, x.marks_from_ms, x.urgency);
  return res;
}

message_seq chat_reminder::first_seq() const {
  return std::max(row_.first_seq, row_.reported_seq + 1);
}

bool chat_reminder::knows(message_seq seq) const {
  return seq <= std::max(row_.reported_seq, row_.request_seq)
         || std::ranges::count(noted_, seq, &noted_message::seq) != 0;
}

bool chat_reminder::is_withheld(message_seq read_to,
                                std::int64_t now_ms) const {
  return read_to < row_.reported_seq && now_ms < quiet_until_ms();
}

void chat_reminder::add(const device_push::waiting_push& x,
                        const push_facts& facts, reminder_time at) {
  // Without this, a busy group would cause writes for its absent members all
  // day. The check at the end of that day finds the message in the history.
  if (is_withheld(facts.read_to, at.now_ms + far_check_ms) && !noted_.empty()
      && !x.is_mention() && x.message->streamed_as.empty())
    return;
  std::erase_if(noted_, [&facts](const noted_message& one) {
    return device_push::has_read(one.seq, one.marks_from_ms, facts);
  });
  insert(note_of(x));
  if (row_.first_seq == 0 || x.first_seq < row_.first_seq)
    row_.first_seq = x.first_seq;
  if (!row_.request_id.empty())
    return;
  const auto due
    = std::max(x.message->sent_ms + at.delay_ms,
               at.now_ms + std::min(at.delay_ms / 2, gather_ms_max));
  if (due_ms() == 0 || due < due_ms())
    postpone(due);
}

void chat_reminder::review(const unread_chat& x, reminder_time at) {
  for (const auto& [one, why] : x.skipped)
    std::erase_if(noted_, [seq = one.message->seq](const noted_message& y) {
      return y.seq == seq;
    });
  if (!x.messages.empty() && !knows(x.messages.front().note.seq))
    insert(x.messages.front().note);
  if (is_withheld(x.read_to, at.now_ms))
    postpone(quiet_until_ms());
  else if (noted_.empty())
    row_.due_ms = 0;
  else
    postpone(ready_ms(at.delay_ms));
}

void chat_reminder::postpone(std::int64_t until_ms) {
  row_.due_ms = static_cast<std::uint64_t>(std::max<std::int64_t>(until_ms, 1));
}

void chat_reminder::join_request(const std::string& id, message_seq last,
                                 std::int64_t now_ms) {
  row_.request_id = id;
  row_.request_seq = last;
  row_.request_ms = static_cast<std::uint64_t>(now_ms);
  postpone(now_ms);
}

void chat_reminder::leave_request(bool is_reported, reminder_time at) {
  const auto last = std::exchange(row_.request_seq, 0);
  row_.request_id.clear();
  row_.request_ms = 0;
  if (!is_reported)
    return postpone(at.now_ms);
  row_.reported_seq = last;
  row_.reported_ms = static_cast<std::uint64_t>(at.now_ms);
  std::erase_if(noted_, [last](const auto& x) { return x.seq <= last; });
  postpone(noted_.empty() ? quiet_until_ms()
                          : std::max(at.now_ms, ready_ms(at.delay_ms)));
}

/// The oldest message stays, or a busy chat would never become due. The second
/// one takes its place after a recall.
void chat_reminder::insert(const noted_message& x) {
  noted_.insert(
    std::ranges::lower_bound(noted_, x.seq, {}, &noted_message::seq), x);
  if (noted_.size() > noted_max)
    noted_.erase(std::ranges::min_element(noted_.begin() + 2, noted_.end() - 1,
                                          {}, &noted_message::urgency));
}

std::int64_t chat_reminder::quiet_until_ms() const {
  return static_cast<std::int64_t>(row_.reported_ms) + quiet_ms;
}

std::int64_t chat_reminder::ready_ms(std::int64_t delay_ms) const {
  return std::ranges::min(noted_, {}, &noted_message::sent_ms).sent_ms
         + delay_ms;
}

} // namespace jindou::actors::reminders
