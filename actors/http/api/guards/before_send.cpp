#include "actors/http/api/guards/before_send.hpp"

#include "actors/pools/user/veto.hpp"

#include <memory>
#include <string>
#include <utility>

namespace jindou::actors::http {

waiting<void> ask_before_send(http_call& call, std::vector<submit_batch>& all,
                              std::function<bool(std::string_view)> is_valid) {
  std::vector<veto_question> questions;
  questions.reserve(all.size());
  const auto is_open
    = [](const submit_batch& x) { return x.items[0].verdict == errc::none; };
  for (const auto& x : all)
    if (is_open(x))
      questions.push_back({.channel = {x.channel.type, x.channel_id},
                           .from_uid = x.from_uid,
                           .item = &x.items.front(),
                           .batch = &x});
  if (questions.empty())
    co_return;
  const auto replies = call.expect<veto_verdicts>();
  call.options.before_send(questions, replies.reply());
  auto got = co_await replies.one();
  call.renew_deadline();
  // Nothing was submitted, so the outcome of a late response is not unknown.
  const auto said = std::make_shared<const veto_verdicts>(
    got ? *std::move(got) : veto_verdicts(all.size(), {errc::unavailable}));
  auto next = said->begin();
  for (auto& x : all) {
    auto& item = x.items.front();
    if (!is_open(x) || !take_verdict(item, *next++))
      continue;
    // `frames` still holds the other texts of the item.
    x.plain = {said, nullptr, 0};
    if (!is_valid(item.payload))
      item.verdict = errc::forbidden_payload;
  }
}

} // namespace jindou::actors::http
