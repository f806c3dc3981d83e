// What becomes of events whose handler threw.

#include "actors/basics/log.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/pools/user/responses.hpp"
#include "actors/pools/user/user.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/codec.hpp"

#include <caf/send.hpp>

namespace jindou::actors {

/// A handler threw. Messages get a second chance one by one, so that the bad
/// one is found and the others pass.
void user_state::on_failure(std::string_view why) {
  if (auto failed = std::exchange(sending_, nullptr)) {
    if (failed->alone && !failed->is_gone(0))
      set_aside(*failed, why);
    else if (failed->alone && failed->last)
      failed->answer_all_but(queue_.current());
    else if (!failed->alone)
      try_one_by_one(*failed);
  } else {
    log().error("[event-failed] a user actor failed to handle an event and "
                "continues with the next one: {}",
                why);
  }
  if (auto failed = std::exchange(login_, nullptr))
    refuse_login(*services_, *failed, errc::quarantined);
  // The queue goes on behind the event that failed.
  self_->send(user_actor{self_}, atom::idle::value);
}

void user_state::try_one_by_one(const sending& failed) {
  for (auto i = failed.frames.size(); i-- > 0;) {
    if (failed.is_gone(i))
      continue;
    auto one = std::make_unique<sending>();
    one->self = this;
    one->from = failed.from;
    one->more = failed.more;
    one->alone = true;
    one->last = retries_.empty();
    one->who = failed.who;
    one->frames = {failed.frames[i]};
    retries_.push_front(std::move(one));
  }
  services_->stats->add(
    counter::events_retried,
    static_cast<std::uint64_t>(std::ranges::distance(retries_)));
  if (retries_.empty())
    failed.answer_all_but(queue_.current());
}

void user_state::set_aside(const sending& failed, std::string_view why) {
  log().error(
    "[event-quarantined] a user actor failed twice on a SEND and quarantined "
    "it: {}. Use `quarantine ls` in jindou-shell to inspect it.",
    why);
  services_->stats->add(counter::events_quarantined);
  auto& frame = *failed.frames.front();
  quarantine_row row{"user " + uid_, event_type::on_send, std::string{why}, {}};
  (void)wire::encode(frame, wire::latest_version, row.body);
  services_->quarantine(std::move(row));
  submit_item item;
  item.flags = frame.flags;
  item.client_seq = frame.client_seq;
  item.client_msg_no = frame.client_msg_no;
  item.trace_no = trace_no_of(frame);
  item.verdict = errc::quarantined;
  item.message_id = services_->ids->next(services_->now_ms());
  services_->user_events->record(rejected_send_event(
    *failed.from->content.from, frame, item.message_id, item.verdict));
  acknowledge(*services_, *failed.from, {item});
  if (failed.last)
    failed.answer_all_but(queue_.current());
}

} // namespace jindou::actors
