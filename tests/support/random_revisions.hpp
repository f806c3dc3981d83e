#pragma once

#include "messages/chat/history/revision.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/threads/quote_rules.hpp"
#include "tests/support/twin_driver.hpp"

#include <optional>
#include <string>
#include <utility>

namespace jindou::test {

/// Returns a message as a proposer would read it, even if it is hidden, expired
/// or deleted. Its payload can be outdated.
inline std::optional<stored_message>
message_facts_of(storage::state& in, storage::channel& of, message_seq seq) {
  storage::revision_row x;
  x.seq = seq;
  x.record = *storage::facts_record(in, of, seq);
  return storage::message_of(std::move(x));
}

inline command::any random_drop(random_commands& random) {
  if (random.below(3) == 0)
    return command::user_drop{random.uid()};
  const auto kind = random.below(4);
  if (kind == 0)
    return command::sender_drop{random.channel(), random.uid()};
  if (kind == 2)
    return command::allowed_drop{random.channel(), random.uid()};
  return command::control_drop{random.uid()};
}

/// Returns a new poll, a vote or a close.
inline command::any random_poll(storage::state& in, random_commands& random,
                                const channel_key& channel, message_seq seq) {
  const auto kind = random.below(8);
  if (kind == 0)
    return command::poll_close{channel, seq};
  const auto* of = *in.channels().find(channel.type, channel.id);
  if (kind > 2 || of == nullptr)
    return command::vote_put{channel, seq, random.uid(),
                             static_cast<std::uint16_t>(random.below(4))};
  command::append_message x;
  x.message_id = in.mark().last_id + 1;
  x.chan_no = of->row.chan_no;
  x.channel_type = channel.type;
  x.from_uid = "asker";
  x.payload = R"({"type":1,"content":"?","poll":{"options":["a","b"],)"
              R"("closes_at":4000000000}})";
  return x;
}

/// Returns a reaction, a vote, a pin, an inbox mark or an activation.
inline command::any random_reaction(storage::state& in,
                                    random_commands& random) {
  const auto* of = *in.channels().find(
    static_cast<storage::chan_t>(1 + random.below(in.mark().next_chan)));
  const auto channel = of != nullptr ? of->row.key : random.channel();
  const auto last = of != nullptr ? of->head.last_seq : 0;
  const auto seq = last - std::min<message_seq>(last, random.below(3));
  if (random.below(5) == 0)
    return command::pin_put{channel, seq, seq, random.uid(),
                            random.below(4) != 0};
  if (random.below(5) == 0)
    return command::inbox_marks_put{random.uid(), channel, seq,
                                    random.below(2) == 0, random.below(2) == 0};
  if (random.below(8) == 0)
    return command::activation_put{random.uid(), channel, random.below(4) != 0};
  if (random.below(4) == 0)
    return random_poll(in, random, channel, seq);
  if (random.below(6) == 0)
    return command::reaction_drop{channel, seq, random.uid()};
  return command::reaction_put{channel, seq, seq, random.uid(),
                               std::string(random.below(3), 'e')};
}

/// Returns a reply or a press. Some name a wrong or missing parent.
/// Shape: its payload is valid until the next call.
inline command::any random_reply(storage::state& in, random_commands& random) {
  static thread_local std::string payload;
  auto* of = *in.channels().find(
    static_cast<storage::chan_t>(1 + random.below(in.mark().next_chan)));
  if (of == nullptr || of->head.last_seq == 0)
    return random_drop(random);
  const auto seq = 1 + random.below(of->head.last_seq);
  const auto parent = message_facts_of(in, *of, seq);
  command::append_message x;
  x.message_id = in.mark().last_id + 1;
  x.chan_no = of->row.chan_no;
  x.channel_type = of->row.key.type;
  x.from_uid = "replier";
  x.flags = command::append_flags::has_reply;
  x.reply = {static_cast<std::uint32_t>(seq),
             parent && random.below(8) != 0 ? parent->body.message_id : 1,
             random.below(3)};
  payload = R"({"reply":{"from_name":"Ann","message_seq":)"
            + std::to_string(seq) + R"(,"message_id":)"
            + std::to_string(x.reply.parent_id) + "}}";
  x.payload = payload;
  return x;
}

/// Returns the command for a stale quote, or one that notes any quote.
inline command::any random_quote(storage::state& in, random_commands& random) {
  const auto stale = storage::view_of(fetch_stale_quotes{}, in)->rows;
  if (stale.empty())
    return command::quote_put{random.channel(), random.below(40),
                              random.below(80)};
  const auto& x = stale[random.below(stale.size())];
  auto* of = *in.channels().find(x.channel.type, x.channel.id);
  const auto reply = message_facts_of(in, *of, x.seq);
  return quote_drop_of(x, reply ? &*reply : nullptr);
}

/// Returns one of the commands above feature level 1 for the messages in `in`.
/// It prefers the newest messages, so that edits, retries and deletions meet.
inline command::any random_revision(storage::state& in,
                                    random_commands& random) {
  auto* of = *in.channels().find(
    static_cast<storage::chan_t>(1 + random.below(in.mark().next_chan)));
  if (of == nullptr || of->head.last_seq == 0 || random.below(8) == 0)
    return random_drop(random);
  auto last = of->head.last_seq;
  auto seq
    = random.below(2) == 0 ? last - (last - 1) % 16 : 1 + random.below(last);
  auto x = message_facts_of(in, *of, seq);
  if (!x)
    return random_drop(random);
  if (random.below(6) == 0) {
    command::messages_delete res{of->row.key, {deletion_of(*x)}};
    if (random.below(2) == 0)
      res.messages.emplace_back(deletion_of(*x)).from_uid.clear();
    return res;
  }
  auto old = *in.rows().find<storage::revision_row>(of->row.chan_no, seq);
  auto version = random.below(4) != 0 && old ? old->version : random.below(2);
  auto id = "r" + std::to_string(version % 4);
  const std::string payload(random.below(2) * 9'000, 'e');
  const auto mentions = payload.empty() ? random.uid() + '\0' : "";
  return *edit_of(of->row.key, *x, {payload, version, id, mentions});
}

/// Returns a command that hides, removes or expires messages, or that trims
/// the log.
inline command::any random_retention(storage::state& x,
                                     random_commands& random) {
  auto no = static_cast<storage::chan_t>(1 + random.below(x.mark().next_chan));
  auto* in = *x.channels().find(no);
  if (in == nullptr || random.below(5) == 0)
    return command::log_trim{x.mark().applied / 2};
  auto seq = 1 + random.below(in->head.last_seq + 1);
  if (random.below(3) == 0)
    return command::messages_hide{
      in->row.key, static_cast<std::uint32_t>(1 + (seq / 2)), ""};
  if (random.below(2) == 0)
    return command::messages_remove{no, in->row.hidden_to, {}};
  // Retention names the real id, which matters for imported messages.
  const message_id id = seq <= in->row.moved_to ? 9 - seq : 0;
  return command::message_expire{no, seq, 1, id, ""};
}

} // namespace jindou::test
