// The handler of the OnSend chain that asks the back end.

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

/// What was in question and has no verdict is refused.
step pass_verdicts(sending& x, const std::vector<errc>& verdicts) {
  auto next = verdicts.begin();
  for (auto& item : x.items)
    if (item.verdict == errc::none)
      item.verdict = next == verdicts.end() ? errc::unavailable : *next++;
  return step::next();
}

} // namespace

/// The queue of the user stands until the answer comes, as for a view.
step user_state::ask_back_end(sending& x) {
  if (x.verdicts)
    return pass_verdicts(x, *x.verdicts);
  auto& self = *x.self;
  auto questions = questions_of(x, self.uid_);
  // The times of slow answers add up in a queue. What has waited too long is
  // refused, not let through: that would reward a flood.
  std::chrono::nanoseconds waited{steady_ns() - x.from->arrived_ns()};
  if (questions.empty() || waited > limits::request_deadline)
    return pass_verdicts(x, {});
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
