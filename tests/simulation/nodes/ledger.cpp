#include "tests/simulation/nodes/ledger.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/log/entries/record.hpp"
#include "tests/simulation/report.hpp"
#include "tests/support/newest_command.hpp"

#include <algorithm>
#include <bit>
#include <string>
#include <utility>
#include <variant>

namespace jindou::sim::nodes {

namespace {

/// The test hides the serial number of each channel change in the channel's
/// flags, to tell later which change a replica has. It takes the unused bits
/// above the real flags, and real flags that have no effect here.
constexpr std::uint32_t serial_bits
  = ~((command::channel_flags::chat_send_ban << 1) - 1)
    | command::channel_flags::large | command::channel_flags::send_ban
    | command::channel_flags::allow_stranger
    | command::channel_flags::muted_by_moderator
    | command::channel_flags::banned_by_moderator;
constexpr std::uint32_t serial_max = (1U << std::popcount(serial_bits)) - 1;

constexpr std::uint32_t serial_in(std::uint32_t flags) {
  std::uint32_t res = 0;
  for (auto bit = 1U << 31; bit != 0; bit >>= 1)
    if ((serial_bits & bit) != 0)
      res = (res << 1) | ((flags & bit) != 0 ? 1 : 0);
  return res;
}

constexpr std::uint32_t flags_with(std::size_t serial) {
  std::uint32_t res = 0;
  for (auto bit = 1U; bit != 0; bit <<= 1)
    if ((serial_bits & bit) != 0)
      res |= (std::exchange(serial, serial >> 1) & 1) != 0 ? bit : 0;
  return res;
}

static_assert(serial_in(flags_with(1'234)) == 1'234);
static_assert(serial_in(command::channel_flags::after_put(~0U, 0)) == 0,
              "a flag that a put keeps would change the serial number");

} // namespace

ledger::ledger(timeline& time, group_id group)
    : time_(time), channel_{channel_type::group, std::to_string(group)} {
  // nop
}

slot_id ledger::slot() const {
  return slot_of(hash_of_channel(channel_.type, channel_.id));
}

// -- clients ------------------------------------------------------------------

std::size_t ledger::compose() {
  messages_.push_back({last_acknowledged_});
  return messages_.size() - 1;
}

/// Builds test messages that are nearly equal: messages with nearby numbers
/// differ only in their sender, their payload or their client message number.
/// This checks that duplicate detection compares all three.
std::size_t ledger::send(node_id at, std::size_t message, byte_vector& block) {
  auto number = std::to_string(message / 4);
  auto attempt = std::to_string(attempts_.size());
  command::append_message x;
  x.channel_type = channel_.type;
  x.channel_id = channel_.id;
  x.from_uid = (message & 1) != 0 ? "ann" : "bob";
  const auto payload = ((message & 2) != 0 ? "hello" : "good bye")
                       + std::string(time_.plan.padding, ' ');
  x.payload = payload;
  x.client_msg_no = number;
  x.topic = attempt;
  command::encode(x, block);
  attempts_.push_back({at, message});
  return attempts_.size() - 1;
}

std::size_t ledger::change(node_id at, bool effective, byte_vector& block) {
  require(changes_.size() <= serial_max,
          "the serial number of a change fits into the flags");
  auto flags = flags_with(changes_.size());
  changes_.push_back(attempts_.size());
  command::encode(command::channel_put{channel_, flags, !effective}, block);
  attempts_.push_back({at});
  return attempts_.size() - 1;
}

std::size_t ledger::revise(node_id at, byte_vector& block) {
  auto& chance = time_.chance;
  auto attempt = attempts_.size();
  attempts_.push_back({.at = at, .is_trim = chance.percent(20)});
  // Mostly one of the newest messages, whose SENDs may still be retried.
  auto last = history_.size() - 1;
  auto seq
    = chance.between(chance.percent(80) && last > 3 ? last - 3 : 1, last);
  const auto& x = history_[seq];
  command::encode(attempts_.back().is_trim
                    ? revisions_.trim(applied_)
                    : revisions_.revise({seq, x.id, x.entry}, attempt),
                  block);
  return attempt;
}

std::size_t ledger::newest_command(node_id at, byte_vector& block) {
  append_text(block,
              as_text(test::newest_command(std::to_string(attempts_.size()))));
  attempts_.push_back({at});
  return attempts_.size() - 1;
}

void ledger::acknowledged(std::size_t attempt,
                          const command::applied& response) {
  require(attempts_[attempt].is_trim || attempts_[attempt].result == response,
          "V1: an answer says what became of that very record");
  last_acknowledged_ = std::max(last_acknowledged_, response.seq);
}

void ledger::refused(std::size_t attempt) {
  require(!attempts_[attempt].result, "V6: what has shown up is not refused");
  attempts_[attempt].refused = true;
}

void ledger::visible(std::size_t attempt) {
  view_required_ = std::max(view_required_, attempts_[attempt].view);
}

// -- replicas -----------------------------------------------------------------

void ledger::applied(byte_span record, const command::applied& result) {
  auto head = record::peek(record);
  time_.mark("no-op for an expired proposal",
             head.kind == record::kind::noop && head.proposal != 0);
  applied_ = head.index;
  level_ = level_in(record).value_or(level_);
  if (head.kind != record::kind::command || result.error == errc::unknown)
    return;
  require(command::traits_of(command::op{head.op}).level <= level_,
          "I14: a command enters the log only after the entry of its level");
  if (command::op{head.op} == test::newest_op) {
    time_.mark("command of the newest level applied");
    carried_out(std::stoul(std::string{as_text(record::body_of(record))}),
                result);
    return;
  }
  if (auto list = member_list_in(record))
    return listed(*list, result.error);
  auto what = command::decode(record);
  require(
    what
      && (result.error == errc::none
          || command::op_of(*what) == command::message_edit::declared.code),
    "V7: the log has what was proposed");
  if (auto message = std::get_if<command::append_message>(&*what)) {
    auto& x = carried_out(std::stoul(std::string{message->topic}), result);
    stored(messages_[x.message], result, head);
  } else if (auto put = std::get_if<command::channel_put>(&*what)) {
    if (result.changed != 0)
      view_ = head.index;
    carried_out(changes_.at(serial_in(put->flags)), result).view = view_;
  } else {
    revised(head.index, *what, result);
  }
}

void ledger::revised(log_index index, const command::any& what,
                     const command::applied& result) {
  if (const auto* edit = std::get_if<command::message_edit>(&what)) {
    carried_out(edit->time, result);
    revisions_.applied(index, *edit, result);
  } else if (const auto* x = std::get_if<command::messages_delete>(&what)) {
    carried_out(x->messages.at(0).time, result);
    revisions_.applied(index, *x, result);
  } else if (const auto* trim = std::get_if<command::log_trim>(&what)) {
    revisions_.applied(*trim);
  }
}

/// Checks the result of an entry that stores a member list. At the first level,
/// it must be that of release 0.2.0, which stores any value.
void ledger::listed(const member_list& x, errc error) {
  auto is_next = x.version == list_version_ + 1;
  time_.mark("member list conflict", !is_next);
  require((error == errc::none) == (is_next || level_ == first_feature_level),
          "V8: the level of the group decides whether a list is stored");
  if (error == errc::none)
    list_version_ = x.version;
}

ledger::attempt_row& ledger::carried_out(std::size_t attempt,
                                         const command::applied& result) {
  auto& x = attempts_.at(attempt);
  require(!x.refused, "V6: what was refused never shows up");
  require(!x.result, "V4: a proposal is carried out once");
  require(std::exchange(last_attempt_[x.at], attempt) < attempt,
          "V3: proposals of a node are carried out in their order");
  x.result = result;
  return x;
}

void ledger::stored(message_row& x, const command::applied& result,
                    const record::head& head) {
  time_.mark("revised message sent again",
             result.duplicate && revisions_.is_revised(result.seq));
  time_.mark("duplicate found", result.duplicate);
  require(result.seq > x.behind,
          "V5: a message stands behind what was acknowledged before");
  if (result.duplicate)
    return require(result.seq == x.seq
                     && result.message_id == history_[x.seq].id,
                   "V4: a duplicate gets the seq and id of the first");
  require(result.seq == history_.size(), "V2: seqs are 1, 2, 3, ...");
  require(result.message_id > history_.back().id, "V2: ids rise with seq");
  require(x.seq == 0 || result.seq - x.seq > time_.plan.window,
          "V4: a message is stored once within the window");
  time_.mark("repeat beyond the window", x.seq != 0);
  x.seq = result.seq;
  history_.push_back({result.message_id, head.crc, head.index});
}

storage::result<log_index> ledger::view_of(storage::state& x) const {
  auto found = x.channels().find(channel_.type, channel_.id);
  if (!found)
    return found.error();
  auto change = *found == nullptr ? 0 : serial_in((*found)->row.flags);
  return attempts_.at(changes_.at(change)).view;
}

storage::result<void> ledger::read(storage::state& x, message_seq first,
                                   message_seq last) const {
  auto found = x.channels().find(channel_.type, channel_.id);
  if (!found)
    return found.error();
  auto end = *found == nullptr ? 0 : (*found)->head.last_seq;
  require(end >= last, "V1: no acknowledged message is missing");
  require(end < history_.size(), "V7: history is the same on every node");
  for (auto seq = std::max<message_seq>(first, 1); seq <= end; ++seq)
    if (auto done = read_one(x, **found, seq); !done)
      return done;
  return {};
}

storage::result<void> ledger::read_one(storage::state& x, storage::channel& of,
                                       message_seq seq) const {
  const auto& wanted = history_[seq];
  if (revisions_.is_revised(seq))
    return revisions_.read(x, of, {seq, wanted.id, wanted.entry});
  auto at = x.channels().locate(of, seq);
  if (!at)
    return at.error();
  auto row = x.channels().record_at(*at);
  if (!row)
    return row.error();
  auto head = record::read(*row);
  require(head && head->crc == wanted.crc,
          "V7: history is the same on every node");
  return {};
}

} // namespace jindou::sim::nodes
