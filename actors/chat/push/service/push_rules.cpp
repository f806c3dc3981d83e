#include "actors/chat/push/service/push_rules.hpp"

#include "actors/chat/conversations/badge_walk.hpp"
#include "actors/chat/push/service/receivers/push_mentions.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <map>

namespace jindou::actors::device_push {

namespace {

/// What `thin_out` keeps of one channel, from the newest message backwards.
struct kept_arrivals {
  /// The newest message can be recalled, and its sender can be blocked.
  static constexpr std::size_t newest = 2, senders_max = 4;

  bool needs(const arrival& x) const {
    return count < newest || !x.mentions.empty() || x.is_group_reply
           || x.push.is_mention()
           || (senders.size() < senders_max
               && std::ranges::count(senders, x.push.message->from_uid) == 0);
  }

  std::size_t count = 0;
  std::vector<std::string_view> senders = {};
  arrival* oldest = nullptr;
};

int rank_in_chat(const waiting_push& x) {
  return x.message->is_reaction ? -1 : x.urgency();
}

bool is_group_line(const command::append_message& x) {
  if (!x.from_uid.empty() && x.from_uid != well_known::system_uid)
    return false;
  const std::array<std::string, 1> keys{"type"};
  const auto fields = search::read_fields(x.payload, keys);
  return fields && fields->type == group_line_type;
}

} // namespace

bool can_cause_push(const channel_key& channel, std::uint16_t flags) {
  using namespace command::append_flags;
  constexpr auto never = no_persist | sync_once | imported | no_fan_out;
  return (flags & red_dot) != 0 && (flags & never) == 0
         && !is_command_channel(channel.id)
         && channel.type != channel_type::live
         && channel.type != channel_type::data
         && channel.type != channel_type::temp;
}

bool can_cause_push(const channel_key& channel,
                    const command::append_message& x) {
  return can_cause_push(channel, x.flags) && !is_status_line(x)
         && (has_two_ends(channel) || !is_group_line(x));
}

push_message push_message_of(const channel_key& channel,
                             const stored_message& x) {
  push_message res{channel, x.seq, x.body.message_id,
                   std::string{x.body.from_uid},
                   static_cast<std::int64_t>(x.time)};
  res.is_from_back_end = x.body.is_from_back_end();
  if (x.body.expire != 0)
    res.expires_ms = res.sent_ms + (std::int64_t{x.body.expire} * 1'000);
  return res;
}

arrival arrival_of(const channel_key& channel, const stored_message& x,
                   std::uint64_t erasures_before) {
  // Between two users, a reply is no more urgent than any other message.
  auto mentions = push_mentions_in(x.body.payload, !has_two_ends(channel));
  auto message = push_message_of(channel, x);
  message.erasures_before = erasures_before;
  message.mentions_all = mentions.all && !has_two_ends(channel);
  if (search::has_streams(x.body))
    message.streamed_as = x.body.client_msg_no;
  return {
    .push = {.message = std::make_shared<push_message>(std::move(message)),
             .first_seq = x.seq},
    .mentions = std::move(mentions.uids),
    .is_group_reply = x.body.reply.parent_seq != 0 && !has_two_ends(channel),
    .is_press = x.body.reply.choice != 0 && !has_two_ends(channel)};
}

void thin_out(std::vector<arrival>& all) {
  std::map<channel_key, kept_arrivals> channels;
  for (auto i = all.size(); i > 0; --i) {
    auto* x = &all[i - 1];
    // It can be quiet, and then replaces no message for the other members.
    if (x->is_press)
      continue;
    auto& kept = channels[x->push.message->channel];
    if (!kept.needs(*x)) {
      kept.oldest->push.first_seq = x->push.first_seq;
      x->push.message = nullptr;
      continue;
    }
    ++kept.count;
    kept.oldest = x;
    if (std::ranges::count(kept.senders, x->push.message->from_uid) == 0)
      kept.senders.emplace_back(x->push.message->from_uid);
  }
  std::erase_if(all, [](const arrival& x) { return !x.push.message; });
}

std::vector<std::string_view> receivers_of(const arrival& x) {
  const auto& message = *x.push.message;
  const auto& channel = message.channel;
  std::vector<std::string_view> res;
  if (x.is_large || x.is_quiet)
    res.assign(x.mentions.begin(), x.mentions.end());
  if (x.members)
    for (const auto& one : *x.members)
      res.emplace_back(one.uid);
  const auto add = [&res](std::string_view uid) {
    if (!uid.empty() && std::ranges::count(res, uid) == 0)
      res.push_back(uid);
  };
  add(visitor_in(channel.type, channel.id));
  if (const auto ends = split_channel_id(channel.id);
      ends && has_two_ends(channel)) {
    add(ends->first);
    add(ends->second);
  }
  std::erase(res, message.from_uid);
  return res;
}

std::optional<skip_cause> objection_to_receiver(const push_message& x,
                                                const push_facts& facts,
                                                const push_facts::item& item) {
  if (facts.erased)
    return skip_cause::erased;
  if (facts.banned)
    return skip_cause::banned;
  if (facts.only_observes)
    return skip_cause::observer;
  if (!facts.may_read || x.seq <= facts.joined_after)
    return skip_cause::not_member;
  if (item.blocked)
    return skip_cause::blocked;
  return std::nullopt;
}

bool has_read(message_seq seq, std::int64_t marks_from_ms,
              const push_facts& facts) {
  return seq <= (facts.marked_ms >= marks_from_ms ? facts.read_to
                                                  : facts.deleted_to);
}

std::optional<skip_cause> objection_to_push(const waiting_push& x,
                                            const push_facts& facts,
                                            const push_facts::item& item,
                                            std::int64_t wall_ms) {
  const auto& message = *x.message;
  if (const auto res = objection_to_receiver(message, facts, item))
    return res;
  if (message.is_reaction && item.emoji.empty())
    return skip_cause::recalled;
  if (!message.is_reaction && has_read(x, facts))
    return skip_cause::read;
  if (facts.muted && !x.mentioned)
    return skip_cause::muted;
  if (wall_ms >= message.expires_ms)
    return skip_cause::expired;
  return std::nullopt;
}

push_decision decide(chat_push& x, const push_facts& facts, push_time now) {
  push_decision res;
  auto is_due = false;
  auto all = std::exchange(x.all, {});
  for (std::size_t i = 0; i < all.size(); ++i) {
    // The feed can have seen the new receiver already at an earlier message.
    if (all[i].message->is_announced() && all[i].message->sent_ms < x.rung_ms)
      continue;
    const auto& item = facts.items[i];
    auto why = objection_to_push(all[i], facts, item, now.wall_ms);
    if (!why && now.wall_ms - all[i].message->sent_ms > push_age_ms_max)
      why = skip_cause::too_old;
    if (why) {
      res.skipped.emplace_back(std::move(all[i]), *why);
      continue;
    }
    is_due = is_due || all[i].due_ms <= now.steady_ms;
    if (!res.chosen
        || rank_in_chat(all[i]) >= rank_in_chat(x.all[*res.chosen])) {
      res.chosen = x.all.size();
      res.emoji = item.emoji;
    }
    x.all.push_back(std::move(all[i]));
  }
  if (!is_due)
    res.chosen.reset();
  return res;
}

skipped_pushes take_read(chat_push& x, message_seq read_to) {
  skipped_pushes res;
  std::erase_if(x.all, [&](const waiting_push& one) {
    if (!one.is_covered_by(read_to))
      return false;
    res.emplace_back(one, skip_cause::read);
    return true;
  });
  return res;
}

waiting_push take_chosen(std::vector<waiting_push>& all, std::size_t chosen) {
  auto res = all[chosen];
  res.due_ms = 0;
  std::vector<waiting_push> later;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].message->is_reaction)
      continue;
    if (i > chosen)
      later.push_back(std::move(all[i]));
    else
      res.first_seq = std::min(res.first_seq, all[i].first_seq);
  }
  all = std::move(later);
  return res;
}

std::vector<channel_key> counted_among(std::vector<badge_chat> all) {
  constexpr std::size_t newest = badge_chats_max;
  if (all.size() > newest) {
    std::nth_element(
      all.begin(), all.begin() + newest, all.end(),
      [](const auto& x, const auto& y) { return x.last_id > y.last_id; });
    all.resize(newest);
  }
  std::vector<channel_key> res;
  for (auto& x : all)
    if (x.counts)
      res.push_back(std::move(x.channel));
  std::ranges::sort(res);
  return res;
}

} // namespace jindou::actors::device_push
