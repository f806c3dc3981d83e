#include "actors/chat/push/inspection/push_story.hpp"

#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/request.hpp"
#include "messages/system/numbers.hpp"

#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

constexpr std::pair<std::string_view, std::string_view> push_sentences[]{
  {"sent", "The provider has accepted the push."},
  {"removed", "The provider no longer knows the device, so the node removes "
              "its registration."},
  {"rested", "The provider has rejected the device, so it gets no push for an "
             "hour. Check the options in [push]."},
  {"retried", "The attempt has failed, and the node tries again."},
  {"dropped", "The provider has rejected the push."},
  {"no_device", "The user has no registration that can get a push."},
  {"provider_off", "The user has devices, but their providers are off."},
  {"read", "The user had read the message."},
  {"recalled", "The message was recalled."},
  {"expired", "The message had expired or was removed."},
  {"too_old", "The message was older than an hour."},
  {"not_member", "The user may not read the message."},
  {"observer", "The user only observes the group, and its alert_observers is "
               "off."},
  {"quiet_press", "In a group above ten members, a valid press notifies only "
                  "the sender of the card."},
  {"banned", "The user is banned."},
  {"blocked", "The user has blocked the sender."},
  {"muted", "The user has muted the chat, and is not mentioned by uid."},
  {"resting", "The device gets no push for an hour after a rejection."},
  {"overflow", "Too many pushes were waiting, so the node dropped this one."},
  {"unavailable", "The node could not read its store."},
  {"own_message", "The user has sent the message."},
  {"not_pushable",
   "Only a message with redDot in a chat causes a push. "
   "Commands, imports and the system lines of groups cause none."},
  {"large_group", "The group has more than push.members-max members, and the "
                  "user is not mentioned by uid. A mention of all by the "
                  "owner or an administrator causes a push there, at a "
                  "limited rate. So does a post in a read-only group."},
  {"no_record", "The push still waits, perhaps for the end of a stream, or no "
                "node remembers it."},
};

/// One row of `events`.
struct push_row {
  std::string cell(std::string_view name) const {
    return cell_in(*of, *cells, name);
  }

  std::uint64_t number(std::string_view name) const {
    return parse_number<std::uint64_t>(cell(name)).value_or(0);
  }

  std::string note() const {
    std::string res = "Push of message " + cell("seq");
    if (const auto device = cell("device"); !device.empty())
      res += " to " + device;
    res += ", node " + cell("node") + ": " + push_sentence_of(cell("cause"));
    if (const auto reason = cell("reason"); !reason.empty())
      res += " (" + reason + ')';
    return res;
  }

  const table* of;
  const std::vector<std::string>* cells;
};

/// Returns the rows about `seq` itself. Without any, it returns those of the
/// pushes that have replaced its push.
std::vector<push_row> push_rows_about(const table& events,
                                      const std::string& channel,
                                      std::uint64_t seq) {
  std::vector<push_row> own;
  std::vector<push_row> later;
  for (const auto& cells : events.rows) {
    const push_row x{&events, &cells};
    if (x.cell("channel") == channel && x.number("first_seq") <= seq
        && seq <= x.number("seq"))
      (x.number("seq") == seq ? own : later).push_back(x);
  }
  return own.empty() ? later : own;
}

} // namespace

std::string push_sentence_of(std::string_view cause) {
  for (const auto& [word, sentence] : push_sentences)
    if (word == cause)
      return std::string{sentence};
  return std::string{cause};
}

void add_push_answer(table& to, std::string_view answer,
                     std::string_view cause) {
  to.facts.push_back({"push", std::string{answer}});
  to.facts.push_back({"push_cause", std::string{cause}});
  to.notes.push_back("Push: " + push_sentence_of(cause));
}

bool add_push_story(table& to, const table& events, const std::string& channel,
                    std::uint64_t seq) {
  const auto rows = push_rows_about(events, channel, seq);
  if (rows.empty())
    return false;
  // One device that got the push counts more than a later failure of another.
  auto best = rows.front();
  for (auto i = rows.size(); i > 0; --i) {
    const auto* x = &rows[i - 1];
    to.notes.push_back(x->note());
    if (x->cell("event") == "push_sent")
      best = *x;
  }
  const auto event = best.cell("event");
  to.facts.push_back({"push", event.substr(event.find('_') + 1)});
  to.facts.push_back({"push_cause", best.cell("cause")});
  to.facts.push_back({"push_at", best.cell("at"), kind::time});
  if (best.number("seq") != seq)
    to.facts.push_back({"push_replaced_by", best.cell("seq")});
  return true;
}

} // namespace jindou::actors::inspection
