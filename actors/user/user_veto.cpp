// The step in the processing of a SEND that asks the back end whether the
// message may be sent.

#include "actors/steady_ms.hpp"
#include "actors/user/user.hpp"
#include "messages/limits.hpp"

#include <caf/send.hpp>

namespace jindou::actors {

namespace {

std::vector<veto_question> questions_of(const sending& x,
                                        std::string_view uid) {
  std::vector<veto_question> res;
  for (std::size_t i = 0; i < x.items.size(); ++i)
    if (auto* f = x.frames[i]; x.items[i].verdict == errc::none)
      res.push_back(
        {{f->channel_type, std::string{f->channel_id}}, uid, &x.items[i]});
  return res;
}

/// Assigns the results from the back end, in order, to the messages that were
/// not rejected earlier. A message without a result is rejected with
/// `errc::unavailable`.
step pass_verdicts(sending& x, const std::vector<errc>& verdicts) {
  auto next = verdicts.begin();
  for (auto& item : x.items)
    if (item.verdict == errc::none)
      item.verdict = next == verdicts.end() ? errc::unavailable : *next++;
  return step::next();
}

} // namespace

/// Asks the back end whether the messages in `x` may be sent. The later events
/// of the user's clients wait in the queue until the back end responds, as they
/// do while the user's data is loaded.
step user_state::ask_back_end(sending& x) {
  if (x.verdicts) {
    // The back end may have banned the user in the meantime. If the check has
    // to fetch the user's flags, it sets `asked` and this handler runs again.
    if (!x.asked)
      pass_verdicts(x, *x.verdicts);
    return check_send_ban(x);
  }
  auto& self = *x.self;
  auto questions = questions_of(x, self.uid_);
  // If the back end is slow, the delays add up for the messages in the queue. A
  // message that has waited too long is rejected without asking. Accepting it
  // would let a high-rate sender bypass the back end's check.
  std::chrono::nanoseconds waited{steady_ns() - x.from->arrived_ns()};
  if (questions.empty() || waited > limits::request_deadline)
    return pass_verdicts(x, {});
  x.asked = false;
  x.verdicts = std::make_shared<std::vector<errc>>();
  self.awaited_ = ++self.last_request_;
  auto resume = [me = user_actor{self.self_}, request = self.awaited_,
                 to = x.verdicts](result<std::vector<errc>> got) {
    if (got)
      *to = *std::move(got);
    caf::anon_send(me, user_fetched{request, 0, errc::none, nullptr});
  };
  self.services_->veto(questions,
                       make_reply<std::vector<errc>>(std::move(resume)));
  return step::retry();
}

} // namespace jindou::actors
