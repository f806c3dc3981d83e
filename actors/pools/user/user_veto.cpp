// The step in the processing of a SEND that asks the back end whether the
// message may be sent.

#include "actors/basics/steady_ms.hpp"
#include "actors/pools/user/user.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"

#include <caf/send.hpp>

namespace jindou::actors {

namespace {

std::vector<veto_question> questions_of(const sending& x,
                                        std::string_view uid) {
  std::vector<veto_question> res;
  for (std::size_t i = 0; i < x.items.size(); ++i)
    if (auto* f = x.frames[i]; x.items[i].verdict == errc::none)
      res.push_back({{f->channel_type, std::string{f->channel_id}},
                     uid,
                     &x.items[i],
                     x.who.get()});
  return res;
}

/// Assigns the results from the back end, in order, to the messages that were
/// not rejected earlier. A message without a result is rejected with
/// `errc::unavailable`. Returns true if a payload was replaced.
bool pass_verdicts(sending& x, const veto_verdicts& verdicts) {
  auto next = verdicts.begin();
  auto replaced = false;
  for (auto& item : x.items) {
    if (item.verdict != errc::none)
      continue;
    if (next == verdicts.end()) {
      item.verdict = errc::unavailable;
      continue;
    }
    replaced |= take_verdict(item, *next++);
  }
  if (replaced)
    own_payloads(x);
  return replaced;
}

} // namespace

void replace_payload(submit_item& item, std::string_view payload) {
  if (!item.flags.no_persist && !item.replaced) {
    item.replaced = true;
    item.sent_checksum = command::payload_checksum(item.payload);
  }
  item.payload = payload;
  item.reading = nullptr;
}

bool take_verdict(submit_item& item, const veto_verdict& said) {
  item.verdict = said.error;
  item.cause = said.cause;
  item.veto_reason = said.reason;
  if (!said.payload || *said.payload == item.payload)
    return false;
  replace_payload(item, *said.payload);
  return true;
}

void own_payloads(sending& x) {
  std::size_t bytes = 0;
  for (const auto& item : x.items)
    bytes += item.payload.size();
  auto block = std::make_shared<byte_vector>();
  block->reserve(bytes); // The views into the block must stay valid.
  for (auto& item : x.items) {
    const auto begin = block->size();
    jindou::append_text(*block, item.payload);
    item.payload = as_text(byte_span{*block}.subspan(begin));
  }
  x.plain = std::move(block);
}

/// Asks the back end whether the messages in `x` may be sent. The later events
/// of the user's clients wait in the queue until the back end responds, as they
/// do while the user's data is loaded. The chain has this handler once for each
/// form of the veto that is on.
step user_state::ask_back_end(sending& x) {
  auto& self = *x.self;
  if (x.verdicts && x.verdicts_at == x.at) {
    // The back end may have banned the user in the meantime. If the check has
    // to fetch the user's flags, it sets `asked` and this handler runs again.
    if (!x.asked && pass_verdicts(x, *x.verdicts))
      check_limits(x);
    return check_send_ban(x);
  }
  auto questions = questions_of(x, self.uid_);
  // If the back end is slow, the delays add up for the messages in the queue. A
  // message that has waited too long is rejected without asking. Accepting it
  // would let a high-rate sender bypass the back end's check.
  std::chrono::nanoseconds waited{steady_ns() - x.from->arrived_ns()};
  if (questions.empty() || waited > limits::request_deadline) {
    pass_verdicts(x, {});
    return step::next();
  }
  const auto& services = *self.services_;
  const auto& ask
    = services.veto && !x.verdicts ? services.veto : services.before_send;
  x.asked = false;
  x.verdicts = std::make_shared<veto_verdicts>();
  x.verdicts_at = x.at;
  self.awaited_ = ++self.last_request_;
  auto resume = [me = user_actor{self.self_}, request = self.awaited_,
                 to = x.verdicts](result<veto_verdicts> got) {
    if (got)
      *to = *std::move(got);
    caf::anon_send(me, user_fetched{request, 0, errc::none, nullptr});
  };
  ask(questions, make_reply<veto_verdicts>(std::move(resume)));
  return step::retry();
}

} // namespace jindou::actors
