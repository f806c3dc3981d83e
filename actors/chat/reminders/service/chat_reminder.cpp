#include "actors/chat/reminders/service/chat_reminder.hpp"

#include "actors/chat/push/service/push_content.hpp"
#include "actors/sessions/rules/login_rules.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/text/number_list.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// After an outage, the messages in the logs are overdue. The first chat of a
/// user then waits this long for the chats of the other Raft groups.
constexpr std::int64_t gather_ms_max = 10'000;

/// A check that is at least this far away will see a message that has just
/// been stored.
constexpr std::int64_t far_check_ms = 15'000;

/// No event says that the reported messages are read or gone. So a chat whose
/// new messages are withheld is checked at least this often.
constexpr std::int64_t silent_check_ms_max = 3'600'000;

} // namespace

bool may_be_reminded(const std::string& uid, const channel_key& channel) {
  wire::connect_frame login;
  login.uid = uid;
  return judge_login(login) == login_verdict::ask
         && is_speakable(device_push::channel_id_for(channel, uid));
}

/// Shape: `waiting` has four numbers for each noted message. Two more can
/// follow for `mention_`, and then one for `only_back_end_`. Earlier releases
/// ignore what they do not know.
chat_reminder::chat_reminder(keyed::reminder_row stored)
    : stored_(stored), row_(std::move(stored)) {
  std::string_view text = row_.waiting;
  auto left = text.empty() ? 0 : std::ranges::count(text, ' ') + 1;
  for (noted_message x;
       left >= 4 && take_number(text, x.seq) && take_number(text, x.sent_ms)
       && take_number(text, x.marks_from_ms) && take_number(text, x.urgency);
       left -= 4)
    noted_.push_back(x);
  if (noted_message x; (left == 2 || left == 3) && take_number(text, x.seq)
                       && take_number(text, x.urgency))
    mention_ = x;
  only_back_end_ = left == 1 || left == 3;
}

keyed::reminder_row chat_reminder::row() const {
  auto res = row_;
  res.waiting.clear();
  for (const auto& x : noted_)
    append_numbers(res.waiting, x.seq, x.sent_ms, x.marks_from_ms, x.urgency);
  if (mention_.seq != 0)
    append_numbers(res.waiting, mention_.seq, mention_.urgency);
  if (only_back_end_)
    append_numbers(res.waiting, 1);
  return res;
}

message_seq chat_reminder::first_seq() const {
  return std::max(row_.first_seq, row_.reported_seq + 1);
}

bool chat_reminder::knows(message_seq seq) const {
  return seq <= std::max(row_.reported_seq, row_.request_seq)
         || std::ranges::count(noted_, seq, &noted_message::seq) != 0;
}

bool chat_reminder::is_withheld(message_seq read_to, int urgency,
                                std::int64_t now_ms) const {
  return read_to < row_.reported_seq && now_ms < quiet_until_ms()
         && urgency <= (read_to < mention_.seq ? mention_.urgency : 0);
}

/// A check reads only the newest messages of its range, and the noted ones.
std::optional<chat_reminder>
chat_reminder::reported_part(message_seq read_to, std::int64_t now_ms) const {
  if (!is_withheld(read_to, 0, now_ms))
    return std::nullopt;
  chat_reminder res{{.uid = row_.uid,
                     .channel = row_.channel,
                     .first_seq = row_.first_seq,
                     .request_seq = row_.reported_seq}};
  if (mention_.seq != 0 && mention_.seq < row_.reported_seq)
    res.noted_.push_back(mention_);
  res.noted_.push_back({row_.reported_seq});
  return res;
}

bool chat_reminder::is_silent(const unread_chat& x) const {
  return x.reported_urgency
         && std::ranges::none_of(noted_,
                                 [&x](const noted_message& one) {
                                   return one.urgency > x.reported_urgency;
                                 })
         && std::ranges::none_of(x.messages, [this](const auto& one) {
              return one.note.seq > row_.reported_seq
                     && yields_to(one.is_from_back_end);
            });
}

bool chat_reminder::repair(reminder_time at) {
  if (!may_be_reminded(row_.uid, row_.channel))
    return std::exchange(row_.due_ms, 0) != 0;
  auto is_ahead = false;
  const auto correct = [&]<class Time>(Time& ms) {
    if (std::cmp_less_equal(ms, at.now_ms + clock_slack_ms))
      return;
    ms = static_cast<Time>(at.now_ms);
    is_ahead = true;
  };
  correct(row_.reported_ms);
  correct(row_.request_ms);
  for (auto& x : noted_) {
    correct(x.sent_ms);
    correct(x.marks_from_ms);
  }
  if (!is_ahead && due_ms() <= latest_due_ms(at) + clock_slack_ms)
    return false;
  // The check finds the right time.
  postpone(at.now_ms);
  return true;
}

/// The delay begins again. A new member or observer is also reminded of a chat
/// that was reported before.
void chat_reminder::prepare_announcement(const device_push::push_message& x) {
  if (x.announced != keyed::announced_by::switch_on && row_.reported_seq != 0
      && std::cmp_less(row_.reported_ms, x.sent_ms)) {
    row_.reported_seq = 0;
    mention_ = {};
    only_back_end_ = false;
  }
  std::erase_if(noted_, [this, &x](const noted_message& one) {
    return one.seq == x.seq && one.sent_ms < x.sent_ms
           && one.seq > row_.request_seq;
  });
}

void chat_reminder::add(const device_push::waiting_push& x,
                        const push_facts& facts, reminder_time at) {
  // Without this, a busy group would cause writes for its absent members all
  // day. The next check finds the message in the history.
  if (is_withheld(facts.read_to, 0, at.now_ms) && !noted_.empty()
      && row_.request_id.empty() && due_ms() >= at.now_ms + far_check_ms
      && !x.is_mention() && x.message->streamed_as.empty()
      && !x.message->is_announced() && !yields_to(x.message->is_from_back_end))
    return;
  std::erase_if(noted_, [&facts](const noted_message& one) {
    return device_push::has_read(one.seq, one.marks_from_ms, facts);
  });
  insert(note_of(x), at.now_ms);
  if (row_.first_seq == 0 || x.first_seq < row_.first_seq)
    row_.first_seq = x.first_seq;
  if (!row_.request_id.empty())
    return;
  const auto due
    = std::max(std::min(x.message->sent_ms, at.now_ms) + at.delay_ms,
               at.now_ms + std::min(at.delay_ms / 2, gather_ms_max));
  if (due_ms() == 0 || due < due_ms())
    postpone(due);
}

/// The alerts of an observer can have begun again since the check.
void chat_reminder::drop_skipped(const device_push::skipped_pushes& all) {
  for (const auto& x : all)
    std::erase_if(noted_, [&x](const noted_message& one) {
      const auto& message = *x.first.message;
      return one.seq == message.seq
             && (x.second != device_push::skip_cause::observer
                 || one.sent_ms <= message.sent_ms);
    });
}

void chat_reminder::review(const unread_chat& x, reminder_time at) {
  drop_skipped(x.skipped);
  // An edit can add or remove a mention.
  for (const auto& one : x.messages)
    if (const auto own
        = std::ranges::find(noted_, one.note.seq, &noted_message::seq);
        own != noted_.end())
      own->urgency = one.note.urgency;
  if (!x.messages.empty() && !knows(x.messages.front().note.seq))
    insert(x.messages.front().note, at.now_ms);
  if (x.reported_urgency)
    postpone(next_check_in_silence_ms(x, at));
  else if (!noted_.empty())
    postpone(ready_ms(at.delay_ms));
  // The row prevents a second reminder if the alerts begin again.
  else if (x.only_observes && at.now_ms < quiet_until_ms())
    postpone(quiet_until_ms());
  else
    row_.due_ms = 0;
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

void chat_reminder::leave_request(const unread_chat* reported,
                                  reminder_time at) {
  const auto last = std::exchange(row_.request_seq, 0);
  row_.request_id.clear();
  row_.request_ms = 0;
  if (reported == nullptr)
    return postpone(at.now_ms);
  auto urgency = 1;
  for (const auto& x : reported->messages)
    if (x.note.urgency >= urgency) {
      urgency = x.note.urgency;
      mention_ = {.seq = x.note.seq, .urgency = urgency};
    }
  only_back_end_
    = (only_back_end_ || !is_withheld(reported->read_to, 0, at.now_ms))
      && std::ranges::all_of(reported->messages,
                             &unread_message::is_from_back_end);
  row_.reported_seq = last;
  row_.reported_ms = static_cast<std::uint64_t>(at.now_ms);
  std::erase_if(noted_, [last](const auto& x) { return x.seq <= last; });
  postpone(noted_.empty() ? quiet_until_ms()
                          : std::max(at.now_ms, ready_ms(at.delay_ms)));
}

/// The oldest message stays, or a busy chat would never become due. The second
/// one takes its place after a recall.
void chat_reminder::insert(noted_message x, std::int64_t now_ms) {
  // A message keeps the time of a clock that was ahead.
  x.sent_ms = std::min(x.sent_ms, now_ms);
  noted_.insert(
    std::ranges::lower_bound(noted_, x.seq, {}, &noted_message::seq), x);
  if (noted_.size() > noted_max)
    noted_.erase(std::ranges::min_element(noted_.begin() + 2, noted_.end() - 1,
                                          {}, &noted_message::urgency));
}

/// Most recalls and reads come soon after a reminder, so the pauses grow.
std::int64_t chat_reminder::next_check_in_silence_ms(const unread_chat& x,
                                                     reminder_time at) const {
  auto res = quiet_until_ms();
  if (noted_.empty())
    return res;
  const auto age_ms = at.now_ms - static_cast<std::int64_t>(row_.reported_ms);
  const auto pause_ms
    = std::max(at.delay_ms, std::min(age_ms / 4, silent_check_ms_max));
  res = std::min(res, at.now_ms + pause_ms);
  for (const auto& one : noted_)
    if (one.urgency > x.reported_urgency)
      res = std::min(res, one.sent_ms + at.delay_ms);
  for (const auto& one : x.messages)
    if (one.note.seq > row_.reported_seq && yields_to(one.is_from_back_end))
      res = std::min(res, one.note.sent_ms + at.delay_ms);
  return res;
}

/// Each chat can also wait for the retry of the user's request.
std::int64_t chat_reminder::latest_due_ms(reminder_time at) const {
  const auto retry_ms = at.now_ms + retry_pause_ms_max;
  if (!row_.request_id.empty())
    return retry_ms;
  if (noted_.empty())
    return std::max(retry_ms, quiet_until_ms());
  const auto silent_ms = row_.reported_seq == 0 ? 0 : silent_check_ms_max;
  return std::max(retry_ms, at.now_ms + std::max(at.delay_ms, silent_ms));
}

std::int64_t chat_reminder::quiet_until_ms() const {
  return static_cast<std::int64_t>(row_.reported_ms) + quiet_ms;
}

std::int64_t chat_reminder::ready_ms(std::int64_t delay_ms) const {
  return std::ranges::min(noted_, {}, &noted_message::sent_ms).sent_ms
         + delay_ms;
}

} // namespace jindou::actors::reminders
