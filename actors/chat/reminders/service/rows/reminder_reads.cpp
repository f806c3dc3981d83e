#include "actors/chat/reminders/service/rows/reminder_reads.hpp"

#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/push/service/push_check.hpp"
#include "actors/chat/push/service/push_content.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace jindou::actors::reminders {

namespace {

using device_push::skip_cause;
using device_push::waiting_push;

/// The number of newest messages that a check reads. It is more than a request
/// shows, because the rules leave out some.
constexpr std::uint32_t newest_checked = 20;

/// Runs the steps of `check_chat`.
class chat_checker {
public:
  chat_checker(node_call& call, const chat_reminder& of, check_terms terms)
      : call_(call), of_(of), uid_(of.uid()), terms_(terms) {
    res_.channel = of.channel();
    res_.reported_seq = of.reported_seq();
  }

  waiting<result<unread_chat>> run() {
    auto done = co_await check_receiver();
    if (done && may_receive_)
      done = co_await read_newest();
    if (done)
      done = co_await read_noted();
    if (done && !found_.empty())
      done = co_await check_messages();
    CO_TRY(done);
    res_.unread = std::max<message_seq>(res_.unread, res_.messages.size());
    co_return std::move(res_);
  }

private:
  struct candidate {
    stored_message stored;
    waiting_push push;
    bool is_noted = false;
  };

  waiting_push push_of(const noted_message& x) const {
    using device_push::push_message;
    return {.message = std::make_shared<push_message>(
              push_message{of_.channel(), x.seq, 0, {}, x.sent_ms}),
            .first_seq = x.seq,
            .marks_from_ms = x.marks_from_ms};
  }

  waiting<result<push_facts>> read_facts(std::vector<push_question::item> all);
  waiting<result<void>> check_receiver();
  waiting<result<void>> read_newest();
  waiting<result<void>> read_noted();
  waiting<result<void>> check_messages();
  waiting<result<void>> add_message(const candidate& x);
  waiting<void> add_candidate(stored_message x, const noted_message* noted);

  node_call& call_;
  const chat_reminder& of_;
  std::string uid_;
  check_terms terms_;
  push_facts facts_;
  bool may_receive_ = false;
  bool is_large_ = false;
  /// The noted messages that are unread, until they are in `found_`.
  std::vector<noted_message> noted_;
  std::map<message_seq, candidate> found_;
  unread_chat res_;
};

waiting<result<push_facts>>
chat_checker::read_facts(std::vector<push_question::item> all) {
  fetch_push_facts query;
  query.questions.push_back({uid_, of_.channel(), std::move(all)});
  CO_TRY(found, co_await call_.read(std::move(query)));
  if (found.front().error != errc::none)
    co_return found.front().error;
  co_return std::move(found.front());
}

/// Most chats have been read by now, and need no message from the disk.
waiting<result<void>> chat_checker::check_receiver() {
  std::vector<push_question::item> items;
  items.reserve(of_.noted().size());
  for (const auto& x : of_.noted())
    items.push_back({x.seq, {}});
  CO_TRY(facts, co_await read_facts(std::move(items)));
  facts_ = std::move(facts);
  res_.read_to = std::max(facts_.read_to, facts_.joined_after);
  res_.only_observes = facts_.only_observes;
  may_receive_ = facts_.may_read && !facts_.erased && !facts_.banned;
  for (const auto& x : of_.noted()) {
    auto push = push_of(x);
    auto why = device_push::objection_to_receiver(*push.message, facts_, {});
    if (!why && device_push::has_read(push, facts_))
      why = skip_cause::read;
    if (why)
      res_.skipped.emplace_back(std::move(push), *why);
    else if (of_.last_seq() == 0 || x.seq <= of_.last_seq())
      noted_.push_back(x);
  }
  co_return result<void>{};
}

waiting<result<void>> chat_checker::read_newest() {
  const conversation_view chat{of_.channel(), res_.read_to};
  auto range = deciding_range(uid_, chat, of_.last_seq(), newest_checked);
  range.first = res_.read_to + 1;
  if (range.last != 0 && range.last < range.first)
    co_return result<void>{};
  CO_TRY(page, co_await read_what_fits(call_, range, read_applied));
  res_.unread = reading_of(chat, page).unread;
  res_.labels = std::move(page.labels);
  if (!page.messages.empty() && !has_two_ends(of_.channel())) {
    CO_TRY(group, co_await read_member_facts(call_, of_.channel(), ""));
    is_large_ = group.member_count > terms_.members_max;
  }
  for (auto& x : page.messages) {
    const auto at = std::ranges::find(noted_, x.seq, &noted_message::seq);
    co_await add_candidate(std::move(x), at == noted_.end() ? nullptr : &*at);
    if (at != noted_.end())
      noted_.erase(at);
  }
  co_return result<void>{};
}

waiting<result<void>> chat_checker::read_noted() {
  for (const auto& x : noted_) {
    history_range range{of_.channel(), x.seq, x.seq, 1};
    range.with_deleted = true;
    CO_TRY(page, co_await read_applied(call_, range));
    if (page.messages.empty())
      res_.skipped.emplace_back(push_of(x), skip_cause::expired);
    else if (page.messages.front().deleted)
      res_.skipped.emplace_back(push_of(x), skip_cause::recalled);
    else
      co_await add_candidate(std::move(page.messages.front()), &x);
  }
  co_return result<void>{};
}

/// A noted message has passed the rules of the intake. Any other one must pass
/// them here.
waiting<void> chat_checker::add_candidate(stored_message x,
                                          const noted_message* noted) {
  if (noted == nullptr
      && (x.seq < of_.first_seq() || x.body.from_uid == uid_
          || !device_push::can_cause_push(of_.channel(), x.body)))
    co_return;
  auto found = device_push::arrival_of(of_.channel(), x);
  co_await terms_.replies->complete(call_, found, terms_.now_ms);
  found.push.mentioned = std::ranges::count(found.mentions, uid_) != 0;
  if (noted != nullptr) {
    auto message = *found.push.message;
    message.sent_ms = noted->sent_ms;
    found.push.message
      = std::make_shared<device_push::push_message>(std::move(message));
    found.push.marks_from_ms = noted->marks_from_ms;
  } else if ((is_large_ || found.is_quiet) && !found.push.mentioned) {
    co_return;
  }
  const auto seq = x.seq;
  found_.emplace(
    seq, candidate{std::move(x), std::move(found.push), noted != nullptr});
}

waiting<result<void>> chat_checker::check_messages() {
  std::vector<push_question::item> items;
  items.reserve(found_.size());
  for (const auto& [seq, x] : found_)
    items.push_back({seq, x.push.message->from_uid});
  CO_TRY(facts, co_await read_facts(std::move(items)));
  auto item = facts.items.begin();
  for (const auto& [seq, x] : found_) {
    const auto why
      = device_push::objection_to_push(x.push, facts, *item++, terms_.now_ms);
    if (why && x.is_noted)
      res_.skipped.emplace_back(x.push, *why);
    if (why)
      continue;
    CO_TRY(co_await add_message(x));
  }
  co_return result<void>{};
}

waiting<result<void>> chat_checker::add_message(const candidate& x) {
  const auto& body = x.stored.body;
  std::vector<stream_state> streams;
  if (search::has_streams(body)) {
    auto query = device_push::streams_query(of_.channel(), x.stored.seq,
                                            body.client_msg_no);
    CO_TRY(all, co_await call_.read_local(std::move(query)));
    streams = std::move(all.front());
    // The intake notes the message when its stream has ended.
    if (!x.is_noted && result_among(streams) == nullptr)
      co_return result<void>{};
  }
  auto& to = res_.messages.emplace_back();
  to.note = note_of(x.push);
  to.id = body.message_id;
  to.from_uid = body.from_uid;
  to.stored_ms = x.stored.time;
  to.is_from_back_end = body.is_from_back_end();
  to.take_content(body.payload, streams);
  co_return result<void>{};
}

channel_key profile_of_user(std::string uid) {
  return {channel_type::person, std::move(uid)};
}

} // namespace

waiting<result<unread_chat>> check_chat(node_call& call, chat_reminder x,
                                        check_terms terms) {
  call.renew_deadline();
  chat_checker checker{call, x, terms};
  co_return co_await checker.run();
}

waiting<result<unread_chat>> check_with_report(node_call& call, chat_reminder x,
                                               check_terms terms) {
  auto res = co_await check_chat(call, x, terms);
  auto part = res ? x.reported_part(res->read_to, terms.now_ms) : std::nullopt;
  if (!part)
    co_return res;
  CO_TRY(reported, co_await check_chat(call, *std::move(part), terms));
  for (const auto& one : reported.messages)
    res->reported_urgency
      = std::max(res->reported_urgency.value_or(0), one.note.urgency);
  co_return res;
}

waiting<result<void>> add_names(node_call& call, reminder& to) {
  std::vector<channel_key> named{profile_of_user(to.uid)};
  std::vector<std::string*> names{&to.name};
  std::vector<std::size_t> profile_of_chat;
  for (auto& chat : to.chats) {
    profile_of_chat.push_back(named.size());
    named.push_back(
      has_two_ends(chat.channel)
        ? profile_of_user(device_push::channel_id_for(chat.channel, to.uid))
        : chat.channel);
    names.push_back(&chat.name);
    const auto count = std::min(chat.messages.size(), reminder::messages_max);
    for (auto& x : std::span{chat.messages}.last(count)) {
      named.push_back(profile_of_user(x.from_uid));
      names.push_back(&x.from_name);
    }
  }
  call.renew_deadline();
  CO_TRY(profiles, co_await read_profiles(call, std::move(named)));
  for (std::size_t i = 0; i < names.size(); ++i)
    *names[i] = std::move(profiles[i].name);
  for (std::size_t i = 0; i < to.chats.size(); ++i)
    if (auto& chat = to.chats[i]; !has_two_ends(chat.channel))
      chat.extra = std::move(profiles[profile_of_chat[i]].extra);
  co_return result<void>{};
}

} // namespace jindou::actors::reminders
