#include "actors/http/webhooks/before_send_hook.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/webhooks/veto_judge.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"
#include "messages/wire/reason.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// By this much, the replacements of one call may exceed the payloads that were
/// sent. It is the size limit of one response to `msg.veto`.
constexpr std::size_t replacement_growth_max = 4 << 20;

struct before_send_services : before_send_parts {
  veto_judge judge{hook::before_send, config, stats};
};

channel_key stored_channel_of(const veto_question& x) {
  if (x.batch != nullptr)
    return x.batch->channel;
  return {x.channel.type,
          stored_channel_id(x.from_uid, x.channel.id, x.channel.type)};
}

/// Returns the batch with which a channel checks the sender of a message.
submit_batch sender_check_of(const veto_question& x) {
  auto res = x.batch != nullptr ? *x.batch : submit_batch{};
  res.channel = stored_channel_of(x);
  res.channel_id = x.channel.id;
  res.from_uid = x.from_uid;
  res.check_only = true;
  res.items.assign(1, {});
  res.items.front().flags = x.item->flags;
  return res;
}

/// Returns the body of a request without the payload.
http::json_object before_send_head_of(const veto_question& x) {
  // All transient messages to lists pass one channel, whose id says nothing.
  const auto id = x.batch != nullptr && x.batch->receivers
                    ? temp_channel_id(*x.batch->receivers)
                    : stored_channel_of(x).id;
  const auto truth = [](bool is) { return is ? "true" : "false"; };
  return http::json_object{}
    .text("from_uid", x.from_uid)
    .text("channel_id", without_command_suffix(id))
    .number("channel_type", x.channel.type)
    .text("client_msg_no", x.item->client_msg_no)
    .json("no_persist", truth(x.item->flags.no_persist))
    .json("sync_once", truth(x.item->flags.sync_once));
}

/// The messages of one call, until each has its result. The channels and the
/// HTTP client respond on their own threads.
class inquiry : public std::enable_shared_from_this<inquiry> {
public:
  inquiry(std::shared_ptr<before_send_services> services,
          reply_ptr<veto_verdicts> answer)
      : services_(std::move(services)),
        answer_(std::move(answer)),
        began_ms_(services_->steady_ms()) {
    // nop
  }

  void start(const std::vector<veto_question>& all) {
    std::map<channel_key, std::vector<std::size_t>> by_channel;
    for (const auto& x : all) {
      by_channel[stored_channel_of(x)].push_back(messages_.size());
      messages_.push_back({before_send_head_of(x), copy_of(x.item->payload)});
    }
    verdicts_.resize(all.size());
    checks_left_ = by_channel.size();
    if (all.empty())
      advance();
    for (auto& [channel, places] : by_channel) {
      auto check = sender_check_of(all[places.front()]);
      services_->deliver(std::make_shared<channel_delivery>(
        std::move(check), 1,
        std::bind_front(&inquiry::on_checked, shared_from_this(),
                        std::move(places))));
    }
  }

private:
  struct message {
    http::json_object head;
    std::shared_ptr<const std::string> payload;
  };

  /// The receivers of `/message/sendbatch` share one copy.
  std::shared_ptr<const std::string> copy_of(std::string_view payload) const {
    if (!messages_.empty() && *messages_.back().payload == payload)
      return messages_.back().payload;
    return std::make_shared<const std::string>(payload);
  }

  void on_checked(const std::vector<std::size_t>& places, channel_batch& x,
                  errc outcome) {
    const auto& item = std::get<submit_batch>(x).items.front();
    const std::lock_guard guard{mx_};
    for (const auto i : places)
      verdicts_[i] = {.error = outcome != errc::none ? outcome : item.verdict,
                      .cause = item.cause};
    if (--checks_left_ == 0)
      advance();
  }

  void on_response(std::size_t i, const response& x) {
    const std::lock_guard guard{mx_};
    verdicts_[i] = std::move(services_->judge.verdicts_of(x, 1).front());
    // With this reason, `/message/send` reports no failure of the node.
    if (const auto e = verdicts_[i].error;
        e == errc::unavailable || e == errc::too_large)
      verdicts_[i].reason = std::to_underlying(wire::reason::system_error);
    const auto sent = messages_[i].payload->size();
    if (const auto& other = verdicts_[i].payload; other && other->size() > sent)
      growth_ += other->size() - sent;
    --open_;
    advance();
  }

  void advance() {
    for (; next_ < messages_.size() && open_ < veto_requests_max; ++next_)
      if (verdicts_[next_].error == errc::none)
        ask(next_);
    if (open_ == 0)
      answer_->answer(std::move(verdicts_));
  }

  /// Beyond a limit, a message is rejected without asking, so that its sender
  /// tries again.
  void ask(std::size_t i) {
    const std::chrono::milliseconds waited{services_->steady_ms() - began_ms_};
    if (waited > limits::request_deadline || growth_ > replacement_growth_max) {
      verdicts_[i].error = errc::unavailable;
      return;
    }
    auto& [head, payload] = messages_[i];
    services_->post(
      hook::before_send,
      std::exchange(head, {}).base64("payload", *payload).end(),
      std::bind_front(&inquiry::on_response, shared_from_this(), i));
    ++open_;
  }

  std::shared_ptr<before_send_services> services_;
  reply_ptr<veto_verdicts> answer_;
  std::int64_t began_ms_;
  std::vector<message> messages_;

  std::mutex mx_;
  veto_verdicts verdicts_;
  std::size_t checks_left_ = 0;
  /// The first message that has not been looked at, and the number of requests
  /// without a response.
  std::size_t next_ = 0, open_ = 0;
  std::size_t growth_ = 0;
};

} // namespace

veto_fun make_before_send(before_send_parts of) {
  return
    [services = std::make_shared<before_send_services>(std::move(of))](
      const std::vector<veto_question>& all, reply_ptr<veto_verdicts> answer) {
      std::make_shared<inquiry>(services, std::move(answer))->start(all);
    };
}

} // namespace jindou::actors::webhooks
