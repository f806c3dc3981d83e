#include "actors/chat/reminders/service/user_reminders.hpp"

#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// The pause after the store has failed to give the facts of a chat.
constexpr std::int64_t failed_check_pause_ms = 2'000;

const unread_chat* result_for(const chat_reminder& x,
                              std::span<const unread_chat> all) {
  const auto res = std::ranges::find(all, x.channel(), &unread_chat::channel);
  return res == all.end() ? nullptr : &*res;
}

} // namespace

std::int64_t retry_pause_ms(std::int64_t age_ms) {
  return std::clamp<std::int64_t>(age_ms / 4, 1'000, retry_pause_ms_max);
}

user_reminders::user_reminders(std::string uid,
                               std::vector<keyed::reminder_row> rows,
                               reminder_time at)
    : uid_(std::move(uid)), at_(at) {
  std::ranges::sort(rows, {}, [](const keyed::reminder_row& x) {
    return std::pair{x.request_id.empty(), x.due_ms};
  });
  chats_.reserve(rows.size());
  for (auto& x : rows)
    chats_.emplace_back(std::move(x));
}

bool user_reminders::repair() {
  auto res = false;
  for (auto& x : chats_)
    res = x.repair(at_) || res;
  return res;
}

const chat_reminder* user_reminders::request() const {
  const auto res = std::ranges::find_if(
    chats_, [](const chat_reminder& x) { return !x.request_id().empty(); });
  return res == chats_.end() ? nullptr : &*res;
}

std::vector<chat_reminder> user_reminders::to_check() const {
  std::vector<chat_reminder> res;
  if (chats_.empty() || chats_.front().due_ms() > at_.now_ms)
    return res;
  const auto& id = chats_.front().request_id();
  for (const auto& x : chats_)
    if (res.size() < chats_max && x.request_id() == id
        && (!id.empty() || x.due_ms() <= at_.now_ms || !x.noted().empty()))
      res.push_back(x);
  return res;
}

void user_reminders::plan(std::span<const unread_chat> all) {
  if (request() != nullptr)
    return;
  std::vector<std::pair<chat_reminder*, message_seq>> unread;
  auto is_due = false;
  for (std::size_t i = 0; i < chats_.size(); ++i) {
    auto& x = chats_[i];
    const auto* found = result_for(x, all);
    // Another leader can have reported the messages since the check.
    if (found == nullptr || found->reported_seq != x.reported_seq()) {
      if (x.due_ms() <= at_.now_ms && i < chats_max)
        x.postpone(at_.now_ms + failed_check_pause_ms);
      continue;
    }
    x.review(*found, at_);
    if (found->messages.empty() || x.is_silent(*found)
        || found->messages.back().note.seq < x.first_seq() || x.due_ms() == 0)
      continue;
    unread.emplace_back(&x, found->messages.back().note.seq);
    is_due = is_due || x.due_ms() <= at_.now_ms;
  }
  if (!is_due)
    return;
  const auto id = new_request_id();
  for (const auto& [x, last] : unread)
    x->join_request(id, last, at_.now_ms);
}

void user_reminders::postpone(std::int64_t until_ms) {
  for (auto& x : chats_)
    if (x.due_ms() <= at_.now_ms)
      x.postpone(until_ms);
}

void user_reminders::finish(const std::string& id,
                            std::span<const unread_chat> all) {
  for (auto& x : chats_)
    if (x.request_id() == id)
      x.leave_request(result_for(x, all), at_);
}

/// The chats beyond the limit of the command stay due, so they follow at once.
command::reminders_put user_reminders::changes() const {
  command::reminders_put res;
  for (const auto& x : chats_)
    if (res.rows.size() < chats_max && x.has_changed())
      res.rows.push_back(x.row());
  return res;
}

/// Each request changes a version, so the next one of the user has another id.
std::string user_reminders::new_request_id() const {
  auto text = uid_ + '\0' + std::to_string(at_.now_ms);
  for (const auto& x : chats_)
    text += ' ' + std::to_string(x.row().version);
  return hex_of(wire::sha256(as_bytes(text)))
    .substr(0, keyed::reminder_row::request_id_bytes);
}

} // namespace jindou::actors::reminders
