#include "actors/inspection/alerts/alert_feed.hpp"

#include "actors/inspection/alerts/advice.hpp"
#include "messages/wire/json/json_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

/// The robots of DingTalk and WeCom accept 20 messages per minute.
constexpr std::int64_t alert_pause_ms = 3'000;
constexpr std::int64_t alert_retry_ms_max = 60'000;

bool has_alert(const std::vector<alert>& all, const alert& x) {
  return std::ranges::any_of(all, [&x](const alert& other) {
    return other.rule == x.rule && other.what == x.what;
  });
}

/// Returns at most `most` alerts of `all` that are not in `others`.
std::vector<alert> alerts_without(const std::vector<alert>& all,
                                  const std::vector<alert>& others,
                                  std::size_t most) {
  std::vector<alert> res;
  for (const auto& x : all)
    if (res.size() < most && !has_alert(others, x))
      res.push_back(x);
  return res;
}

std::string text_of_news(const alert_news& x, const alert_origin& from) {
  auto res = fmt::format("jindou node {} on {}{}", from.node, from.host,
                         x.started ? " has started." : ":");
  for (const auto& one : x.begun)
    res += fmt::format("\nALERT {} ({}): {}. {}", one.rule, one.what, one.text,
                       advice_for(one.rule));
  for (const auto& one : x.ended)
    res += fmt::format("\nEnded: {} ({})", one.rule, one.what);
  return res;
}

std::string json_of_alert(const alert& x) {
  return wire::json_object{}
    .text("alert", x.rule)
    .text("what", x.what)
    .text("why", x.text)
    .number("since_ms", x.since_ms)
    .end();
}

} // namespace

std::optional<alert_news> alert_feed::next(const std::vector<alert>& active,
                                           std::int64_t now_ms) {
  if (sent_ || now_ms < next_ms_)
    return std::nullopt;
  alert_news res{started_, alerts_without(active, known_, changes_max)};
  res.ended = alerts_without(known_, active, changes_max - res.begun.size());
  if (res.started || !res.begun.empty() || !res.ended.empty())
    sent_ = std::move(res);
  return sent_;
}

void alert_feed::accepted(std::int64_t now_ms) {
  if (!sent_)
    return;
  known_ = alerts_without(known_, sent_->ended, known_.size());
  known_.insert(known_.end(), sent_->begun.begin(), sent_->begun.end());
  sent_.reset();
  started_ = false;
  retry_ms_ = 0;
  next_ms_ = now_ms + alert_pause_ms;
}

void alert_feed::failed(std::int64_t now_ms) {
  sent_.reset();
  retry_ms_ = std::clamp(2 * retry_ms_, alert_pause_ms, alert_retry_ms_max);
  next_ms_ = now_ms + retry_ms_;
}

std::string alert_body(const alert_news& x, const alert_origin& from,
                       std::string_view format) {
  const auto text = text_of_news(x, from);
  wire::json_object res;
  if (format == "dingtalk")
    res.text("msgtype", "text")
      .json("text", wire::json_object{}.text("content", text).end());
  else if (format == "feishu")
    res.text("msg_type", "text")
      .json("content", wire::json_object{}.text("text", text).end());
  else
    res.text("text", text);
  if (format == "json")
    res.number("node", from.node)
      .text("host", from.host)
      .json("started", x.started ? "true" : "false")
      .array("begun", x.begun, json_of_alert)
      .array("ended", x.ended, json_of_alert);
  return res.end();
}

} // namespace jindou::actors::inspection
