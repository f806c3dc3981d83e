#include "actors/chat/reminders/service/reminder_services.hpp"

#include "actors/chat/push/service/push_content.hpp"

namespace jindou::actors::reminders {

namespace {

history_event skipped_event(std::string_view cause) {
  history_event res;
  res.kind = history_kind::reminder_skipped;
  res.cause = cause;
  return res;
}

} // namespace

void reminder_services::record(std::string_view uid, const channel_key& channel,
                               noted_range about, history_event event) const {
  if (!history->is_on())
    return;
  const auto target = device_push::channel_id_for(channel, uid);
  event.uid = uid;
  event.id = about.id;
  event.channel_type = channel.type;
  event.target = target;
  event.first_seq = static_cast<std::uint32_t>(about.first);
  event.seq = static_cast<std::uint32_t>(about.last);
  history->record(event);
}

/// The history must not name an erased user.
void reminder_services::note_skipped(std::string_view uid,
                                     const device_push::skipped_pushes& all,
                                     std::uint64_t erasures_before) const {
  for (const auto& [x, why] : all) {
    stats->add(why);
    auto event = skipped_event(
      device_push::skip_cause_names[static_cast<std::size_t>(why)]);
    event.erasures_before = erasures_before;
    if (why != device_push::skip_cause::erased)
      record(uid, x.message->channel,
             {x.first_seq, x.message->seq, x.message->id}, event);
  }
}

void reminder_services::note_withheld(std::string_view uid,
                                      const channel_key& channel,
                                      noted_range about) const {
  ++totals->withheld;
  record(uid, channel, about, skipped_event(withheld_cause));
}

} // namespace jindou::actors::reminders
