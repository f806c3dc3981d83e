#include "actors/chat/push/service/push_services.hpp"

#include "actors/chat/push/service/push_content.hpp"

namespace jindou::actors::device_push {

namespace {

/// Adds `event` about the message `x` to the history of its receiver. An
/// update is left out, because it can be about an erased user.
void record_push(user_history& to, const chat_push& of, const waiting_push& x,
                 history_event event) {
  constexpr std::size_t shown_id_digits = 8;
  if (!to.is_on() || of.shown)
    return;
  const auto target = channel_id_for(of.channel, of.uid);
  const auto device = of.device.empty()
                        ? std::string{}
                        : std::string{to_string(of.provider)} + ' '
                            + of.device.substr(0, shown_id_digits);
  event.uid = of.uid;
  event.id = x.message->id;
  event.channel_type = of.channel.type;
  event.target = target;
  event.device_id = device;
  if (!x.message->is_reaction) {
    event.first_seq = static_cast<std::uint32_t>(x.first_seq);
    event.seq = static_cast<std::uint32_t>(x.message->seq);
  }
  to.record(event);
}

} // namespace

/// Most users may have no device, and the history must not name an erased one.
void push_services::note(const chat_push& of, const skipped_pushes& all) const {
  for (const auto& [x, why] : all) {
    stats->add(why);
    if (why == skip_cause::erased
        || (why == skip_cause::no_device && of.device.empty()))
      continue;
    history_event event;
    event.kind = history_kind::push_skipped;
    event.cause = skip_cause_names[static_cast<std::size_t>(why)];
    // A read message needs no check, which would have found an erasure.
    if (why == skip_cause::read)
      event.erasures_before = x.message->erasures_before;
    record_push(*history, of, x, event);
  }
}

void push_services::note(const chat_push& of, skip_cause why) const {
  skipped_pushes all;
  all.reserve(of.all.size());
  for (const auto& x : of.all)
    all.emplace_back(x, why);
  note(of, all);
}

void push_services::note(const chat_push& of, push_result result,
                         const providers::outcome& response,
                         std::uint64_t erasures_before) const {
  stats->add(of.provider, result, feeds.steady_ms());
  const auto is_sent = result == push_result::sent;
  feeds.note_attempt(is_sent ? ""
                             : std::string{to_string(of.provider)} + ": "
                                 + response.reason);
  history_event event;
  event.kind = is_sent ? history_kind::push_sent : history_kind::push_failed;
  event.cause = push_result_names[static_cast<std::size_t>(result)];
  event.code = static_cast<std::uint16_t>(response.status);
  event.erasures_before = erasures_before;
  if (!is_sent)
    event.label = response.reason;
  for (const auto& x : of.all)
    record_push(*history, of, x, event);
}

} // namespace jindou::actors::device_push
